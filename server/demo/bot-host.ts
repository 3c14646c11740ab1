// Runs one set-up of bots after the other for a page, and decides what each run takes over from the one before.
//
// A change of belief or believer keeps the seed and repeats the faults, so that it is the only difference. The
// exception is a misconception under planned faults to which the user has added nothing: it gets a seed with which it
// does harm.

import { loadMission } from '#platform'
import { isManualFault } from '#shared/chaos/manual-faults.ts'
import { completeBotSetup } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { BotRunStatus } from '#shared/wire/bots.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import type { CancelTimer, Clock } from '../infra/clock.ts'
import { SerialQueue } from '../infra/serial-queue.ts'
import { runInSlices } from '../infra/time-slices.ts'
import { BotRun, missionOf } from './bot-run.ts'
import type { BotRunOptions } from './bot-run.ts'
import { compareRuns, findViolation } from './compare-runs.ts'
import { FIRST_SEED, findViolatingSeed } from './seed-search.ts'
import { Views } from './views.ts'

/** How often a run is compared with an earlier one. */
const COMPARE_INTERVAL_MS = 200

/** Returns whether an input is the user's, and not a step of the plan that the run began with. */
const isByHand = (input: Input): boolean =>
  input.kind === 'fault' ? isManualFault(input.id) : input.kind !== 'halt' || input.step === undefined

function differsOnlyInBelief(before: BotSetup, after: BotSetup): boolean {
  const a = completeBotSetup(missionOf(before), before)
  const b = completeBotSetup(missionOf(after), after)
  const hasOtherBelief = a.rules !== b.rules || (a.rules !== undefined && a.believer !== b.believer)
  return hasOtherBelief && (['missionId', 'faults', 'nodes', 'position'] as const).every(key => a[key] === b[key])
}

export class BotHost {
  readonly #clock: Clock
  readonly #onStatus: (status: BotRunStatus) => void
  /** Keeps the page's requests in order while one of them waits, such as for its mission. */
  readonly #requests = new SerialQueue()
  #current: { run: BotRun; views: Views } | null = null
  #page: { options: JoinOptions; port: MessagePort } | null = null
  #search = new AbortController()
  #stopComparing: CancelTimer | null = null
  #sentStatus = ''

  constructor(clock: Clock, onStatus: (status: BotRunStatus) => void) {
    this.#clock = clock
    this.#onStatus = onStatus
  }

  /** Throws before the first `start`. */
  get run(): BotRun {
    return this.#current?.run ?? fail('no run has started')
  }

  /**
   * Replaces the run with one of a valid set-up. The run starts at once, and the seeds are tried beside it. If only a
   * later seed shows a violation, the run starts again with that. Resolves once the seed is final.
   */
  async start(setup: BotSetup, clusterName: string): Promise<void> {
    this.#search.abort()
    const { signal } = (this.#search = new AbortController())
    const run = await this.#requests.run(async () => {
      await loadMission(setup.missionId)
      return this.#replaceRun({ setup, clusterName, clock: this.#clock, ...this.#carryOver(setup) })
    })
    const invariants = missionOf(setup).protocol.misconceptions[setup.rules ?? '']?.violates ?? []
    if (invariants.length === 0 || setup.faults === 'none' || run.options.repeated.length > 0) return
    try {
      const seed = await runInSlices(findViolatingSeed(setup, invariants), signal)
      await this.#requests.run(async () => {
        if (signal.aborted) return
        const isUntouched = run.session.round?.running === true && !run.faultInputs.some(isByHand)
        if (seed === null) this.#sendStatus(true)
        else if (seed !== run.options.seed && isUntouched) await this.#replaceRun({ ...run.options, seed })
      })
    } catch (error) {
      if (error !== signal.reason) throw error
    }
  }

  /** Connects the page to this run and all later ones. */
  join(options: JoinOptions, port: MessagePort): void {
    this.#page = { options, port }
    this.#current?.views.connect(options, port)
  }

  /** Ends the run unless it is over, and returns the text of its recording. */
  end(): Promise<string> {
    return this.#requests.run(() => this.run.end())
  }

  #carryOver(setup: BotSetup): Pick<BotRunOptions, 'seed' | 'repeated' | 'earlier'> {
    const before = this.#current?.run
    const isRepeat =
      before !== undefined &&
      differsOnlyInBelief(before.options.setup, setup) &&
      (setup.rules === undefined || before.faultInputs.some(isByHand))
    if (!isRepeat) return { seed: FIRST_SEED, repeated: [], earlier: null }
    const { options, cluster, faultInputs } = before
    // A run without a violation passes on the earlier one, because arrow keys start a brief run for each belief.
    const earlier = findViolation(cluster.facts, options.setup.rules !== undefined) ?? options.earlier
    return { seed: options.seed, repeated: faultInputs, earlier }
  }

  async #replaceRun(options: BotRunOptions): Promise<BotRun> {
    const before = this.#current
    const speed = before?.run.speed ?? 1
    this.#stopComparing?.()
    before?.views.close()
    await before?.run.session.dispose()
    const run = new BotRun(options)
    await run.start(speed)
    const views = new Views(run.session)
    this.#current = { run, views }
    this.#sendStatus(false)
    this.#stopComparing = options.earlier && this.#clock.every(COMPARE_INTERVAL_MS, () => this.#sendStatus(false))
    if (this.#page !== null) views.connect(this.#page.options, this.#page.port)
    return run
  }

  /** Sends the status, if it has changed. */
  #sendStatus(isViolationMissing: boolean): void {
    const { options, soleBeliever, cluster } = this.run
    const repeatedCount = options.repeated.filter(({ kind }) => kind === 'fault' || kind === 'catch').length
    const comparison = options.earlier && compareRuns(options.earlier, cluster.facts, cluster.nowMs)
    const status = { setup: options.setup, soleBeliever, repeatedCount, isViolationMissing, comparison }
    const text = JSON.stringify(status)
    if (text !== this.#sentStatus) this.#onStatus(status)
    this.#sentStatus = text
  }
}
