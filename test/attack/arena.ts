import type { Attack } from './attack.ts'
import { Others } from './others.ts'
import type { BystanderStats } from './others.ts'
import { Victim } from './victim.ts'

/** The result of an attack. */
export interface Outcome {
  held: boolean
  happened: string
  /** Statistics of the class that played during the attack. */
  others: BystanderStats
}

/**
 * Longest acceptable response time for the bystanders. A page drops its connection after a little over twice as long.
 */
const WAIT_MS_MAX = 2_500

/** A server with a bystander class, against which attacks run one at a time. */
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
   * Runs an attack. It counts as blocked only if it throws nothing, the server still responds, and the bystanders are
   * unaffected. An error in the attack becomes the outcome's `summary`.
   */
  async face(attack: Attack, frames: number): Promise<Outcome> {
    const more: Victim[] = []
    const another = async (folder?: string, heapMb?: number): Promise<Victim> => {
      const one = await Victim.start(folder, heapMb)
      more.push(one)
      return one
    }
    try {
      await this.#others.collectStats()
      let happened = ''
      let held = true
      try {
        happened = await attack.run({ victim: this.#victim, another, frames })
        await this.#victim.health()
      } catch (error) {
        held = false
        happened = error instanceof Error ? error.message : String(error)
      }
      const others = await this.#others.collectStats()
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

  /** Replaces the server, whose state is unknown after a successful attack. */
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
