import type { TargetOptions, TargetServer } from './target-server.ts'

/** The resources that an attack can use. */
export interface AttackContext {
  /** The server under attack. A bystander class plays on it throughout. */
  target: TargetServer
  /**
   * Starts a separate server, for attacks that lock this machine out or may crash the process. It stops when the attack
   * ends.
   */
  startServer(options?: TargetOptions): Promise<TargetServer>
  /** The number of frames to fuzz. */
  frames: number
  /** Chooses the size of a load. A test needs less than a measurement of speed does. */
  loadSize(sizes: { test: number; measured: number }): number
  /** Like `assertBlocked`, for a limit on time. Only `npm run attack` checks it, because it depends on the machine. */
  assertFast(isFast: boolean, failureMessage: string): void
}

/** One attack on the server. */
export interface Attack {
  /** A short description of the attempt. */
  description: string
  /** Resolves to a summary if the attack was blocked. Any error means that the attack succeeded. */
  run(context: AttackContext): Promise<string>
  /** Too slow for the integration tier. */
  isSlow?: true
  /** Sends many requests. The integration tier runs such attacks in a file of their own. */
  isHeavy?: true
  /** The integration tier runs the attack against servers with shorter timeouts. */
  waitsForTimeouts?: true
  needsBrowser?: true
}

/** Throws `failureMessage` unless the attack was blocked. */
export function assertBlocked(isBlocked: boolean, failureMessage: string): asserts isBlocked {
  if (!isBlocked) throw new Error(failureMessage)
}
