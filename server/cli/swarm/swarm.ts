import { SHRINK_RUNS_MAX } from '#shared/shrink/shrink.ts'
import { WorkerPool } from './worker-pool.ts'
import { shrinkAndSaveFirstFailure } from './first-failure.ts'
import { Interrupt, INTERRUPTED_STATUS } from './interrupt.ts'
import { playSeeds } from './play-seeds.ts'
import { Progress, TERMINAL_EVERY_MS } from './progress.ts'
import type { ProgressTarget } from './progress.ts'
import type { SimRequest } from '../sim-request.ts'
import { formatAllRulesReport, swarmJson, formatSwarmReport } from './swarm-report.ts'
import type { SwarmResult } from './swarm-report.ts'
import { planForRules } from '../sim-request.ts'

/** Maximum number of runs for shrinking after Ctrl-C. They take a second or two. */
const SHRINK_RUNS_AFTER_STOP = 60

export type SwarmStatus = 0 | 1 | typeof INTERRUPTED_STATUS

/**
 * Runs many seeds on worker threads, and reports how often each invariant was violated and how the metrics are
 * distributed. The first failure is shrunk and written as a recording.
 */
export async function runSwarm(request: SimRequest): Promise<{ lines: string[]; status: SwarmStatus }> {
  const pool = new WorkerPool(request.jobs)
  const interrupt = new Interrupt(() => {
    pool.interrupt()
    if (!request.quiet)
      process.stderr.write(
        `${process.stderr.isTTY ? '\n' : ''}Stopping: the seeds under way are finished first. Ctrl-C again ends at once.\n`,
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
    await pool.close()
  }
}

async function runRuleSet(
  pool: WorkerPool,
  request: SimRequest,
  rules: string,
  interrupt: Interrupt,
): Promise<SwarmResult> {
  const { mission, seeds } = request
  const progress = new Progress(request.json || request.quiet ? null : stderrTarget(request.progressMs), seeds, () =>
    performance.now(),
  )
  const startMs = performance.now()
  const totals = await playSeeds(pool, mission, planForRules(request, rules), seeds, {
    stopped: () => interrupt.happened,
    progress: partialTotals => progress.show(partialTotals),
  })
  const elapsedMs = performance.now() - startMs
  progress.clear()
  const failureReport = await shrinkAndSaveFirstFailure(
    pool,
    request,
    totals,
    interrupt.happened ? SHRINK_RUNS_AFTER_STOP : SHRINK_RUNS_MAX,
  )
  return { totals, failureReport, elapsedMs }
}

function stderrTarget(everyMs: number): ProgressTarget {
  const { isTTY, columns } = process.stderr
  return {
    isTerminal: isTTY,
    width: columns ?? 80,
    everyMs: isTTY ? TERMINAL_EVERY_MS : everyMs,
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
