import type { Piscina } from 'piscina'
import { describeViolation } from '#shared/describe/facts.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { RunSize } from '../shrink/shrink.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { shrinkOnWorker } from './jobs.ts'
import type { ShrinkLimits } from './worker.ts'
import { writeText } from '../files.ts'
import { describeMissedObjective } from '../replay-output.ts'
import { formatMetric, formatInteger } from '../print.ts'
import { reproductionCommand, headlessOptionsForRules } from '../sim-request.ts'
import type { SimRequest } from '../sim-request.ts'
import type { FirstFailure, SwarmTotals } from './tally.ts'
import { UsageError } from '../usage.ts'

/** The first failure among many seeds, with the result of shrinking it and the path of its recording. */
export interface FailureReport extends FirstFailure {
  sentence: string
  /** The command that reproduces the original, unshrunk round. */
  command: string
  shrunk: { before: RunSize; after: RunSize; runs: number; smallest: boolean } | null
  file: string | null
  /** Why shrinking or writing failed, or null. */
  problem: string | null
}

/**
 * Shrinks the first failure in `totals` and writes its recording, unless the request disables either. Returns null if
 * nothing failed.
 */
export async function shrinkAndSaveFirstFailure(
  pool: Piscina,
  request: SimRequest,
  totals: SwarmTotals,
  limits: ShrinkLimits,
): Promise<FailureReport | null> {
  const { first, rules } = totals
  if (first === null) return null
  const { mission, shouldShrink, out } = request
  const plan = { ...headlessOptionsForRules(request, rules), seed: first.seed }
  const problems: string[] = []
  const shrunk = shouldShrink
    ? await shrinkOnWorker(pool, { missionId: mission.id, plan, failure: first.failure, ...limits }).catch(
        (error: unknown) => {
          problems.push(`It could not be shrunk: ${error instanceof Error ? error.message : String(error)}.`)
          return null
        },
      )
    : null
  let file: string | null = null
  if (out !== 'nowhere') {
    const name = out.file ?? `netsplit-${mission.id}-${rules}-${first.failure.id}-${first.seed}.jsonl`
    try {
      writeText(name, shrunk?.text ?? encodeRecording(recordHeadlessRound(mission, plan)))
      file = name
    } catch (error) {
      // Finding the failure may have taken minutes, so report it even if the file cannot be written.
      if (!(error instanceof UsageError)) throw error
      problems.push(error.message)
    }
  }
  return {
    ...first,
    file,
    sentence: describeFailure(totals, first),
    command: reproductionCommand(request, first.seed, rules),
    shrunk:
      shrunk === null
        ? null
        : { before: shrunk.before, after: shrunk.after, runs: shrunk.runs, smallest: shrunk.isMinimal },
    problem: problems.length === 0 ? null : problems.join(' '),
  }
}

function describeFailure({ mission, invariants }: SwarmTotals, { failure }: FirstFailure): string {
  if (failure.kind === 'invariant') {
    const violation = invariants.get(failure.id)?.first?.violation
    assert(violation !== undefined, `the violated invariant ${failure.id} has no first violation`)
    return describeViolation(violation, mission)
  }
  const metric = mission.scoring.metrics[failure.id]
  assert(metric !== undefined, `mission ${mission.id} has no metric ${failure.id}`)
  return describeMissedObjective(metric)
}

/** Formats the sizes before and after shrinking, and the number of runs that it took, as one line. */
export function formatShrinkResult({ before, after, runs, smallest }: NonNullable<FailureReport['shrunk']>): string {
  const formatChange = (measure: (size: RunSize) => string | number): string =>
    `${measure(before)} to ${measure(after)}`
  return (
    `Shrunk from ${formatChange(size => size.inputs)} inputs, ${formatChange(size => size.nodes)} nodes, ${formatChange(size => formatMetric(size.ms, 'ms'))}, ${formatChange(size => formatInteger(size.facts))} facts, ` +
    `in ${runs} runs${smallest ? '' : '; more time would find a smaller one'}.`
  )
}
