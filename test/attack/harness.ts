import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryFolder } from '../helpers/cleanup.ts'
import { assertBlocked } from './attack.ts'
import type { Attack, AttackContext } from './attack.ts'
import { Bystanders } from './bystanders.ts'
import type { BystanderStats } from './bystanders.ts'
import { TargetServer } from './target-server.ts'
import type { TargetOptions } from './target-server.ts'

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

export interface HarnessOptions {
  /** The number of frames to fuzz. */
  frames: number
  /** Whether loads have their full size, and limits on time are checked. */
  measuresSpeed: boolean
  /** Environment variables of every server. */
  settings?: NodeJS.ProcessEnv
}

/** A server with a bystander class, against which attacks run one at a time. */
export class AttackHarness {
  readonly #options: HarnessOptions
  /** Holds the data directory of each server. A server outlives the test during which it starts. */
  readonly #folder = temporaryFolder('attack')
  #running: { target: TargetServer; bystanders: Bystanders } | null = null

  constructor(options: HarnessOptions) {
    this.#options = options
  }

  /**
   * Runs an attack. It counts as blocked only if it throws nothing, the server still responds, and the bystanders are
   * unaffected. An error in the attack becomes the outcome's `summary`.
   */
  async run(attack: Attack): Promise<AttackOutcome> {
    const { frames, measuresSpeed } = this.#options
    const { target, bystanders } = (this.#running ??= await this.#open())
    const extraServers: TargetServer[] = []
    const context: AttackContext = {
      target,
      frames,
      startServer: async options => {
        const server = await this.#startServer(options)
        extraServers.push(server)
        return server
      },
      loadSize: sizes => (measuresSpeed ? sizes.measured : sizes.test),
      assertFast: (isFast, failureMessage) => assertBlocked(isFast || !measuresSpeed, failureMessage),
    }
    await bystanders.collectStats()
    let stats: BystanderStats | undefined
    let isBlocked = false
    try {
      const summary = await attack.run(context)
      target.assertAlive()
      await bystanders.waitUntilServed()
      stats = await bystanders.collectStats()
      const { disconnected, latencyMsMax } = stats
      assertBlocked(disconnected === 0, `${disconnected} pages of another class lost their connection`)
      context.assertFast(
        latencyMsMax <= BYSTANDER_LATENCY_MS_MAX,
        `another class waited ${latencyMsMax.toFixed(0)} ms for an answer`,
      )
      isBlocked = true
      return { isBlocked, summary, bystanders: stats }
    } catch (error) {
      const summary = error instanceof Error ? error.message : String(error)
      return { isBlocked, summary, bystanders: stats ?? (await bystanders.collectStats()) }
    } finally {
      for (const server of extraServers) await server.end()
      // After a successful attack, the server's state is unknown.
      if (!isBlocked || target.openedClassCount >= CLASSES_PER_SERVER) await this.close()
    }
  }

  async #startServer(options: TargetOptions = {}): Promise<TargetServer> {
    const server = await TargetServer.start({
      ...options,
      folder: options.folder ?? mkdtempSync(join(this.#folder, 'data-')),
      settings: { ...this.#options.settings, ...options.settings },
    })
    if (this.#options.measuresSpeed) server.measureStalls()
    return server
  }

  async #open(): Promise<{ target: TargetServer; bystanders: Bystanders }> {
    const target = await this.#startServer()
    return { target, bystanders: await Bystanders.join(target.url, this.#options.measuresSpeed) }
  }

  /** Stops the server and its bystanders. The next attack starts new ones. */
  async close(): Promise<void> {
    this.#running?.bystanders.leave()
    await this.#running?.target.end()
    this.#running = null
  }
}
