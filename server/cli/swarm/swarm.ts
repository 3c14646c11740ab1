import { SHRINK_RUNS_MAX } from '#shared/shrink/shrink.ts'
import { Crew } from './worker-pool.ts'
import { shrinkAndSaveFirstFailure } from './first-failure.ts'
import { Interrupt, INTERRUPTED_STATUS } from './interrupt.ts'
import { playSeeds } from './play-seeds.ts'
import { Progress, TERMINAL_EVERY_MS } from './progress.ts'
import type { ProgressTarget } from './progress.ts'
import type { SimRequest } from '../sim-request.ts'
import { allLines, swarmJson, swarmLines } from './swarm-report.ts'
import type { Swarmed } from './swarm-report.ts'
import { planOf } from '../sim-request.ts'

/** Maximum number of runs for shrinking after Ctrl-C. They take a second or two. */
const SHRINK_RUNS_AFTER_STOP = 60

export type SwarmStatus = 0 | 1 | typeof INTERRUPTED_STATUS

/**
 * Runs many seeds on worker threads, and reports how often each invariant was violated and how the metrics are
 * distributed. The first failure is shrunk and written as a recording.
 */
export async function swarm(request: SimRequest): Promise<{ lines: string[]; status: SwarmStatus }> {
  const crew = new Crew(request.jobs)
  const interrupt = new Interrupt(() => {
    crew.interrupt()
    if (!request.quiet)
      process.stderr.write(
        `${process.stderr.isTTY ? '\n' : ''}Stopping: the seeds under way are finished first. Ctrl-C again ends at once.\n`,
      )
  })
  try {
    const swarmed: Swarmed[] = []
    for (const rules of request.rules) {
      if (!interrupt.happened) swarmed.push(await swarmOf(crew, request, rules, interrupt))
    }
    const [only] = swarmed
    const lines =
      request.json || only === undefined
        ? [swarmJson(request, swarmed)]
        : request.rules.length > 1
          ? allLines(request, swarmed)
          : swarmLines(request, only)
    return {
      lines,
      status: interrupt.happened ? INTERRUPTED_STATUS : swarmed.every(one => isAsItShould(request, one)) ? 0 : 1,
    }
  } finally {
    interrupt.close()
    await crew.close()
  }
}

async function swarmOf(crew: Crew, request: SimRequest, rules: string, interrupt: Interrupt): Promise<Swarmed> {
  const { mission, seeds } = request
  const progress = new Progress(request.json || request.quiet ? null : stderr(request.progressMs), seeds, () =>
    performance.now(),
  )
  const beganMs = performance.now()
  const totals = await playSeeds(crew, mission, planOf(request, rules), seeds, {
    stopped: () => interrupt.happened,
    progress: now => progress.show(now),
  })
  const elapsedMs = performance.now() - beganMs
  progress.clear()
  const found = await shrinkAndSaveFirstFailure(
    crew,
    request,
    totals,
    interrupt.happened ? SHRINK_RUNS_AFTER_STOP : SHRINK_RUNS_MAX,
  )
  return { totals, found, elapsedMs }
}

function stderr(everyMs: number): ProgressTarget {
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
function isAsItShould({ rules }: SimRequest, { totals }: Swarmed): boolean {
  if (totals.errors.length > 0) return false
  return rules.length > 1 && totals.rules !== 'good' ? totals.found !== null : totals.first === null
}
