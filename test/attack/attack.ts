import type { Victim } from './victim.ts'

/** What an attack may use. */
interface Field {
  /** The server under attack. A class plays there all the while. */
  victim: Victim
  /**
   * One more server, for what locks this machine out or may stop the program. It ends with the attack. `folder`: the
   * data that it takes up; absent: none. `heapMb`: a heap that is smaller than usual.
   */
  another(folder?: string, heapMb?: number): Promise<Victim>
  /** How many frames to make up. */
  frames: number
}

/** One row of the table. */
export interface Attack {
  /** What is tried, in a few words. */
  tried: string
  /**
   * Resolves to what happened, in words. Throws what got through; any other error counts as a success of the attack
   * too.
   */
  run(field: Field): Promise<string>
  /** It takes too long for `npm test`. */
  long?: true
  /** It needs a browser. */
  browser?: true
}

/** Says what got through unless the defence held. */
export function foiled(held: boolean, gotThrough: string): asserts held {
  if (!held) throw new Error(gotThrough)
}
