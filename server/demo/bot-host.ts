// Runs one set-up of bots after the other for a page, and decides what each run takes over from the one before.
//
// A change of belief, believer or parameter keeps the seed and repeats the faults, so that it is the only difference.
// There are two exceptions. A new misconception under planned faults to which the user has added nothing gets a seed
// with which it does harm. An outage always has its own seed, and runs its plan afresh: its cure may let another node
// lead, which a repeated fault would miss.

import { loadMission } from '#platform'
import { fitPlan } from '#shared/chaos/fit-plan.ts'
import { isManualFault } from '#shared/chaos/manual-faults.ts'
import {
  behaveAlike,
  completeBotSetup,
  haveSameFaults,
  outageOf,
  outageVersionOf,
} from '#shared/classroom/bot-setup.ts'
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
import { compareRuns, findViolation, withFinding } from './compare-runs.ts'
import { FIRST_SEED, findViolatingSeed } from './seed-search.ts'
import { Views } from './views.ts'

/** How often a run is compared with an earlier one. */
const COMPARE_INTERVAL_MS = 200

/** Returns whether an input is the user's, and not a step of the plan that the run began with. */
const isByHand = (input: Input): boolean =>
  input.kind === 'fault' ? isManualFault(input.id) : input.kind !== 'halt' || input.step === undefined

function differsOnlyInBehaviour(before: BotSetup, after: BotSetup): boolean {
  const mission = missionOf(after)
  return (
    before.missionId === after.missionId &&
    haveSameFaults(mission, before, after) &&
    !behaveAlike(mission, before, after)
  )
}

/** Moves a set-up's plan to its mission. A plan that does not fit is left out, and the page's list says why. */
function withFittingPlan(setup: BotSetup): BotSetup {
  if (typeof setup.faults === 'string' || !('plan' in setup.faults)) return setup
  const mission = missionOf(setup)
  const { nodes, position } = completeBotSetup(mission, setup)
  const result = fitPlan(setup.faults.plan, { mission, nodes, position })
  return { ...setup, faults: result.ok ? { plan: result.plan } : 'none' }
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
  async start(chosenSetup: BotSetup, clusterName: string): Promise<void> {
    this.#search.abort()
    const { signal } = (this.#search = new AbortController())
    const run = await this.#requests.run(async () => {
      await loadMission(chosenSetup.missionId)
      const setup = withFittingPlan(chosenSetup)
      return this.#replaceRun({ setup, clusterName, clock: this.#clock, ...this.#carryOver(setup) })
    })
    const { setup, repeated } = run.options
    const invariants = missionOf(setup).protocol.misconceptions[setup.rules ?? '']?.violates ?? []
    if (invariants.length === 0 || setup.faults === 'none' || outageOf(setup) !== undefined || repeated.length > 0)
      return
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

  #carryOver(setup: BotSetup): Pick<BotRunOptions, 'seed' | 'repeated' | 'earlier' | 'earlierFindings'> {
    const fresh = { seed: outageOf(setup)?.seed ?? FIRST_SEED, repeated: [], earlier: null, earlierFindings: [] }
    const before = this.#current?.run
    if (before === undefined || !differsOnlyInBehaviour(before.options.setup, setup)) return fresh
    const { options, cluster, faultInputs, finding } = before
    if (finding !== null) {
      const version = outageVersionOf(cluster.mission, options.setup)
      const latest = version && { version, value: finding, untilMs: cluster.nowMs }
      const earlierFindings = latest ? withFinding(options.earlierFindings, latest) : options.earlierFindings
      return { ...fresh, repeated: faultInputs.filter(isByHand), earlierFindings }
    }
    const hasNewMisconception =
      setup.rules !== undefined && (setup.rules !== options.setup.rules || setup.believer !== options.setup.believer)
    if (hasNewMisconception && !faultInputs.some(isByHand)) return fresh
    // A run without a violation passes on the earlier one, because arrow keys start a brief run for each belief.
    const earlier = findViolation(cluster.facts, options.setup) ?? options.earlier
    return { ...fresh, seed: options.seed, repeated: faultInputs, earlier }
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
    const isCompared = options.earlier !== null || run.finding !== null
    this.#stopComparing = isCompared ? this.#clock.every(COMPARE_INTERVAL_MS, () => this.#sendStatus(false)) : null
    if (this.#page !== null) views.connect(this.#page.options, this.#page.port)
    return run
  }

  /** Sends the status, if it has changed. */
  #sendStatus(isViolationMissing: boolean): void {
    const { options, soleBeliever, cluster, finding } = this.run
    const repeatedCount = options.repeated.filter(({ kind }) => kind === 'fault' || kind === 'catch').length
    const comparison = options.earlier && compareRuns(options.earlier, cluster.facts, cluster.nowMs)
    const findings = finding === null ? null : { value: finding, earlier: options.earlierFindings }
    const status = { setup: options.setup, soleBeliever, repeatedCount, isViolationMissing, comparison, findings }
    const text = JSON.stringify(status)
    if (text !== this.#sentStatus) this.#onStatus(status)
    this.#sentStatus = text
  }
}
