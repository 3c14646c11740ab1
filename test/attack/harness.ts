import type { Attack } from './attack.ts'
import { Bystanders } from './bystanders.ts'
import type { BystanderStats } from './bystanders.ts'
import { TargetServer } from './target-server.ts'

/** The result of an attack. */
export interface AttackOutcome {
  isBlocked: boolean
  summary: string
  /** Statistics of the class that played during the attack. */
  bystanders: BystanderStats
}

/**
 * Longest acceptable response time for the bystanders. A page drops its connection after a little over twice as long.
 */
const BYSTANDER_LATENCY_MS_MAX = 2_500
/**
 * Number of classes after which the server is replaced. All attacks come from one address, which may open 60 classes in
 * five minutes, so this leaves 20 for any attack.
 */
const CLASSES_PER_SERVER = 40

/** A server with a bystander class, against which attacks run one at a time. */
export class AttackHarness {
  #target: TargetServer
  #bystanders: Bystanders
  private constructor(target: TargetServer, bystanders: Bystanders) {
    this.#target = target
    this.#bystanders = bystanders
  }

  static async open(): Promise<AttackHarness> {
    const target = await TargetServer.start()
    return new AttackHarness(target, await Bystanders.join(target.url))
  }

  /**
   * Runs an attack. It counts as blocked only if it throws nothing, the server still responds, and the bystanders are
   * unaffected. An error in the attack becomes the outcome's `summary`.
   */
  async run(attack: Attack, frames: number): Promise<AttackOutcome> {
    if (this.#target.openedClassCount >= CLASSES_PER_SERVER) await this.#restart()
    const extraServers: TargetServer[] = []
    const startServer = async (folder?: string, heapMb?: number): Promise<TargetServer> => {
      const server = await TargetServer.start(folder, heapMb)
      extraServers.push(server)
      return server
    }
    try {
      await this.#bystanders.collectStats()
      let summary = ''
      let isBlocked = true
      try {
        summary = await attack.run({ target: this.#target, startServer, frames })
        await this.#target.health()
      } catch (error) {
        isBlocked = false
        summary = error instanceof Error ? error.message : String(error)
      }
      const bystanders = await this.#bystanders.collectStats()
      if (isBlocked && bystanders.disconnected > 0)
        return {
          isBlocked: false,
          summary: `${bystanders.disconnected} pages of another class lost their line`,
          bystanders,
        }
      if (isBlocked && bystanders.latencyMsMax > BYSTANDER_LATENCY_MS_MAX)
        return {
          isBlocked: false,
          summary: `another class waited ${bystanders.latencyMsMax.toFixed(0)} ms for an answer`,
          bystanders,
        }
      if (!isBlocked) await this.#restart()
      return { isBlocked, summary, bystanders }
    } finally {
      for (const server of extraServers) await server.stop()
    }
  }

  /** Replaces the server and its bystanders. After a successful attack, the old server's state is unknown. */
  async #restart(): Promise<void> {
    await this.close()
    this.#target = await TargetServer.start()
    this.#bystanders = await Bystanders.join(this.#target.url)
  }

  async close(): Promise<void> {
    this.#bystanders.leave()
    await this.#target.stop()
  }
}
