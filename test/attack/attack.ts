import type { TargetServer } from './target-server.ts'

/** The resources that an attack can use. */
interface AttackContext {
  /** The server under attack. A bystander class plays on it throughout. */
  target: TargetServer
  /**
   * Starts a separate server, for attacks that lock this machine out or may crash the process. It stops when the attack
   * ends. `folder` is an existing data directory, and `heapMb` a reduced heap limit.
   */
  startServer(folder?: string, heapMb?: number): Promise<TargetServer>
  /** The number of frames to fuzz. */
  frames: number
}

/** One attack on the server. */
export interface Attack {
  /** A short description of the attempt. */
  description: string
  /** Resolves to a summary if the attack was blocked. Any error means that the attack succeeded. */
  run(context: AttackContext): Promise<string>
  /** Too slow for `npm test`. */
  isSlow?: true
  needsBrowser?: true
}

/** Throws `failureMessage` unless the attack was blocked. */
export function assertBlocked(isBlocked: boolean, failureMessage: string): asserts isBlocked {
  if (!isBlocked) throw new Error(failureMessage)
}
