import type { Attack } from './attack.ts'
import { Others } from './others.ts'
import type { Told } from './others.ts'
import { Victim } from './victim.ts'

/** What became of an attack. */
export interface Outcome {
  held: boolean
  happened: string
  /** Of the class that played meanwhile. */
  others: Told
}

/**
 * An answer may take this long for the others, in ms: after a little more than twice as long a page takes its line for
 * broken.
 */
const WAIT_MS_MAX = 2_500

/** A server with a class that plays, for one attack after the other. */
export class Arena {
  #victim: Victim
  #others: Others
  private constructor(victim: Victim, others: Others) {
    this.#victim = victim
    this.#others = others
  }

  static async open(): Promise<Arena> {
    const victim = await Victim.start()
    return new Arena(victim, await Others.join(victim.url))
  }

  /**
   * Carries an attack out. It succeeds when anything got through, when the server stands still, and when the others
   * suffered. Never rejects.
   */
  async face(attack: Attack, frames: number): Promise<Outcome> {
    const more: Victim[] = []
    const another = async (folder?: string, heapMb?: number): Promise<Victim> => {
      const one = await Victim.start(folder, heapMb)
      more.push(one)
      return one
    }
    try {
      await this.#others.tell()
      let happened = ''
      let held = true
      try {
        happened = await attack.run({ victim: this.#victim, another, frames })
        await this.#victim.health()
      } catch (error) {
        held = false
        happened = error instanceof Error ? error.message : String(error)
      }
      const others = await this.#others.tell()
      if (held && others.lost > 0)
        return { held: false, happened: `${others.lost} pages of another class lost their line`, others }
      if (held && others.waitedMs > WAIT_MS_MAX)
        return { held: false, happened: `another class waited ${others.waitedMs.toFixed(0)} ms for an answer`, others }
      if (!held) await this.#renew()
      return { held, happened, others }
    } finally {
      for (const one of more) await one.stop()
    }
  }

  /** After an attack that got through nobody knows what the server is worth. */
  async #renew(): Promise<void> {
    await this.close()
    this.#victim = await Victim.start()
    this.#others = await Others.join(this.#victim.url)
  }

  async close(): Promise<void> {
    this.#others.leave()
    await this.#victim.stop()
  }
}
