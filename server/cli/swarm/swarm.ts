import { pMapIterable } from 'p-map'
import type { Piscina } from 'piscina'
import { SHRINK_RUNS_MAX } from '../shrink/shrink.ts'
import { createWorkerPool, playOnWorker } from './jobs.ts'
import { shrinkAndSaveFirstFailure } from './first-failure.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { SwarmTotals, failedRun } from './tally.ts'
import type { RunSummary } from './tally.ts'
import { formatCount, formatInteger } from '../print.ts'
import type { SimRequest } from '../sim-request.ts'
import { formatAllRulesReport, formatSwarmReport, swarmJson } from './swarm-report.ts'
import type { SwarmResult } from './swarm-report.ts'
import { headlessOptionsForRules } from '../sim-request.ts'
import type { PlayJob } from './worker.ts'

/** The interval between redraws of the progress line on a terminal. */
export const TERMINAL_REDRAW_INTERVAL_MS = 200

/**
 * The destination of progress output. `everyMs` is the minimum interval between updates, and `write` writes to stderr.
 */
export interface ProgressTarget {
  isTerminal: boolean
  width: number
  everyMs: number
  write(text: string): void
}

/** Reports progress. On a terminal it redraws one line; otherwise it prints a new line periodically. */
export class ProgressReporter {
  readonly #target: ProgressTarget | null
  readonly #seeds: number
  readonly #startMs: number
  readonly #nowMs: () => number
  #lastMs: number
  #drawn = false

  /** A null `target` disables the output. `nowMs` must be a monotonic clock. */
  constructor(target: ProgressTarget | null, seeds: number, nowMs = () => performance.now()) {
    this.#target = target
    this.#seeds = seeds
    this.#nowMs = nowMs
    this.#startMs = nowMs()
    this.#lastMs = this.#startMs
  }

  show(totals: SwarmTotals): void {
    const nowMs = this.#nowMs()
    if (this.#target === null || nowMs - this.#lastMs < this.#target.everyMs) return
    this.#lastMs = nowMs
    const line = progressLine(totals, this.#seeds, nowMs - this.#startMs)
    this.#target.write(
      this.#target.isTerminal ? `\r\x1b[K${line.slice(0, Math.max(20, this.#target.width - 1))}` : `${line}\n`,
    )
    this.#drawn = this.#target.isTerminal
  }

  /** Erases the progress line from the terminal. */
  clear(): void {
    if (this.#drawn) this.#target?.write('\r\x1b[K')
    this.#drawn = false
  }
}

/** Formats a progress line, e.g. `eager: 3,200 of 10,000 seeds, 163 a second, quorum-to-lead 12, 42 s left`. */
export function progressLine(totals: SwarmTotals, seeds: number, elapsedMs: number): string {
  const perSecond = elapsedMs === 0 ? 0 : totals.seeds / (elapsedMs / 1_000)
  const violated = [...totals.invariants]
    .filter(([, total]) => total.violations > 0)
    .map(([id, total]) => `${id} ${formatInteger(total.violations)}`)
  return [
    `${totals.rules}: ${formatInteger(totals.seeds)} of ${formatCount(seeds, 'seed')}`,
    `${formatInteger(Math.round(perSecond))} a second`,
    ...(violated.length === 0 ? ['no violation'] : violated),
    ...(totals.errors.length === 0 ? [] : [`${formatInteger(totals.errors.length)} could not be played`]),
    ...(perSecond === 0 ? [] : [`${formatInteger(Math.ceil((seeds - totals.seeds) / perSecond))} s left`]),
  ].join(', ')
}

/** Exit status after Ctrl-C: 128 plus the signal number, by shell convention. */
const INTERRUPTED_STATUS = 130

/**
 * Signals within this interval count as one key press. The terminal sends SIGINT both to this process and to its
 * parent, which forwards it.
 */
const SAME_PRESS_MS = 500

/** Handles Ctrl-C. The first press requests a graceful stop, and the second exits immediately. */
class CtrlCHandler {
  /** Becomes 1 at the first press. Worker threads can read it. */
  readonly stopFlag = new Uint8Array(new SharedArrayBuffer(1))
  #firstMs: number | null = null
  readonly #onSignal: () => void

  constructor(onFirst: () => void) {
    this.#onSignal = () => {
      const nowMs = performance.now()
      if (this.#firstMs === null) {
        this.#firstMs = nowMs
        Atomics.store(this.stopFlag, 0, 1)
        onFirst()
      } else if (nowMs - this.#firstMs > SAME_PRESS_MS) process.exit(INTERRUPTED_STATUS)
    }
    process.on('SIGINT', this.#onSignal)
  }

  get happened(): boolean {
    return this.#firstMs !== null
  }

  close(): void {
    process.off('SIGINT', this.#onSignal)
  }
}

/**
 * Maximum number of seeds in one job. A batch takes a few tenths of a second, so that all workers finish at about the
 * same time and a stop takes effect quickly.
 */
const BATCH_SEEDS = 8

/**
 * Once `stopped` returns true, no more batches start, but those in progress finish. `progress` is called after each
 * batch, in seed order.
 */
export interface PlaySeedsOptions {
  stopped?: () => boolean
  progress?: (totals: SwarmTotals) => void
}

/**
 * Runs `seeds` consecutive seeds, starting at `options.seed`, on all workers of the pool. The totals do not depend on
 * the number of workers. After a stop, they cover a contiguous prefix of the seeds.
 */
export async function playSeeds(
  pool: Piscina,
  mission: Mission,
  options: HeadlessOptions,
  seeds: number,
  { stopped = () => false, progress = () => {} }: PlaySeedsOptions = {},
): Promise<SwarmTotals> {
  const totals = new SwarmTotals(mission, options.rules)
  const batch = Math.max(1, Math.min(BATCH_SEEDS, Math.ceil(seeds / pool.maxThreads)))
  function* batches(): Generator<PlayJob> {
    for (let from = 0; from < seeds && !stopped(); from += batch) {
      const plan = { ...options, seed: options.seed + from }
      yield { missionId: mission.id, plan, seeds: Math.min(batch, seeds - from) }
    }
  }
  const limits = { concurrency: pool.maxThreads, backpressure: Infinity }
  for await (const summaries of pMapIterable(batches(), job => playBatch(pool, job), limits)) {
    for (const summary of summaries) totals.add(options.seed + totals.seeds, summary)
    progress(totals)
  }
  return totals
}

/** Runs one batch. If the job fails, every seed in it is reported as an error. */
async function playBatch(pool: Piscina, job: PlayJob): Promise<readonly RunSummary[]> {
  try {
    return await playOnWorker(pool, job)
  } catch (error) {
    return Array.from({ length: job.seeds }, () => failedRun(error))
  }
}

/** Maximum number of simulation runs spent on shrinking a failure after Ctrl-C. Together they take a second or two. */
const SHRINK_RUNS_AFTER_STOP = 60

export type SwarmStatus = 0 | 1 | typeof INTERRUPTED_STATUS

/**
 * Runs many seeds on worker threads, and reports how often each invariant was violated and how the metrics are
 * distributed. The first failure is shrunk and written as a recording.
 */
export async function runSwarm(request: SimRequest): Promise<{ lines: string[]; status: SwarmStatus }> {
  const pool = createWorkerPool(request.jobs)
  const interrupt = new CtrlCHandler(() => {
    if (!request.quiet)
      process.stderr.write(
        `${process.stderr.isTTY ? '\n' : ''}Stopping: the running seeds will finish first. Press Ctrl-C again to exit at once.\n`,
      )
  })
  try {
    const results: SwarmResult[] = []
    for (const rules of request.rules) {
      if (!interrupt.happened) results.push(await runRuleSet(pool, request, rules, interrupt))
    }
    const [only] = results
    const lines =
      request.json || only === undefined
        ? [swarmJson(request, results)]
        : request.rules.length > 1
          ? formatAllRulesReport(request, results)
          : formatSwarmReport(request, only)
    return {
      lines,
      status: interrupt.happened
        ? INTERRUPTED_STATUS
        : results.every(result => isExpectedOutcome(request, result))
          ? 0
          : 1,
    }
  } finally {
    interrupt.close()
    await pool.destroy()
  }
}

async function runRuleSet(
  pool: Piscina,
  request: SimRequest,
  rules: string,
  interrupt: CtrlCHandler,
): Promise<SwarmResult> {
  const { mission, seeds } = request
  const progress = new ProgressReporter(request.json || request.quiet ? null : stderrTarget(request.progressMs), seeds)
  const startMs = performance.now()
  const totals = await playSeeds(pool, mission, headlessOptionsForRules(request, rules), seeds, {
    stopped: () => interrupt.happened,
    progress: partialTotals => progress.show(partialTotals),
  })
  const elapsedMs = performance.now() - startMs
  progress.clear()
  const failureReport = await shrinkAndSaveFirstFailure(
    pool,
    request,
    totals,
    interrupt.happened
      ? { runsMax: SHRINK_RUNS_AFTER_STOP }
      : { runsMax: SHRINK_RUNS_MAX, stopFlag: interrupt.stopFlag },
  )
  return { totals, failureReport, elapsedMs }
}

function stderrTarget(everyMs: number): ProgressTarget {
  const { isTTY, columns } = process.stderr
  return {
    isTerminal: isTTY,
    width: columns ?? 80,
    everyMs: isTTY ? TERMINAL_REDRAW_INTERVAL_MS : everyMs,
    write: text => {
      process.stderr.write(text)
    },
  }
}

/**
 * Returns true for the expected outcome, which is normally that nothing failed. With `--rules all`, each misconception
 * must instead show its known failure.
 */
function isExpectedOutcome({ rules }: SimRequest, { totals }: SwarmResult): boolean {
  if (totals.errors.length > 0) return false
  return rules.length > 1 && totals.rules !== 'good' ? totals.expectedFailure !== null : totals.first === null
}
