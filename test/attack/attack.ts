import type { Victim } from './victim.ts'

/** The resources that an attack can use. */
interface Field {
  /** The server under attack. A bystander class plays on it throughout. */
  victim: Victim
  /**
   * Starts a separate server, for attacks that lock this machine out or may crash the process. It stops when the attack
   * ends. `folder` is an existing data directory, and `heapMb` a reduced heap limit.
   */
  another(folder?: string, heapMb?: number): Promise<Victim>
  /** The number of frames to fuzz. */
  frames: number
}

/** One attack on the server. */
export interface Attack {
  /** A short description of the attempt. */
  tried: string
  /** Resolves to a summary if the attack was blocked. Any error means that the attack succeeded. */
  run(field: Field): Promise<string>
  /** Too slow for `npm test`. */
  long?: true
  browser?: true
}

/** Throws `failureMessage` unless the attack was blocked. */
export function foiled(held: boolean, gotThrough: string): asserts held {
  if (!held) throw new Error(gotThrough)
}
