import { describeViolation, describeFact } from '#shared/describe/facts.ts'
import { isVerified, versionsOf } from '#shared/recording/replay.ts'
import type { ReplayResult, RecordedAndCurrentVersions } from '#shared/recording/replay.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Metric } from '#shared/sim/model/metric.ts'
import { formatMetric, indented, formatTable } from './print.ts'
import { formatClock } from '#shared/i18n/format.ts'

/**
 * Returns a note if another version made the recording, otherwise no lines. The note warns of divergence unless the
 * digests prove that the replay is exact.
 */
export function versionLines(replayed: ReplayResult): string[] {
  if (replayed.version === 'same') return []
  const { header } = replayed.recording
  const { recorded, current } = versionsOf(header)
  const formatVersions = ({ simulation, mission }: RecordedAndCurrentVersions['current']): string =>
    `simulation ${simulation} and ${header.missionId} ${mission}`
  return [
    `Recorded with ${formatVersions(recorded)}; this program has ${formatVersions(current)}.${isVerified(replayed) ? '' : ' It may replay to different facts.'}`,
  ]
}

/** Returns warnings for output derived from a replay: damage, a version mismatch and divergence. */
export function replayWarnings(replayed: ReplayResult): string[] {
  return [
    ...(replayed.damage === null ? [] : [`Damaged: ${replayed.damage}`]),
    ...(isVerified(replayed) ? [] : versionLines(replayed)),
    ...(replayed.divergedAtFact === null
      ? []
      : [
          `This replay differs from the recording at fact ${replayed.divergedAtFact} or soon after. Do not trust what follows.`,
        ]),
  ]
}

/** A violation, prepared for printing. */
export interface ViolationReport {
  fact: number
  atMs: number
  invariant: string
  severity: string
  sentence: string
  prevention: string
  /** The facts that demonstrate the violation, in causal order. */
  witness: { fact: number; atMs: number; description: string }[]
}

/** Describes a violation and its witness. `facts` is indexed by fact number and must include at least the witness. */
export function describeReportedViolation(
  violation: FactOf<'violated'>,
  facts: readonly Fact[],
  mission: Mission,
): ViolationReport {
  return {
    fact: violation.n,
    atMs: violation.atMs,
    invariant: violation.invariant,
    severity: violation.severity,
    sentence: describeViolation(violation, mission),
    prevention: mission.scoring.invariants[violation.invariant]?.prevention ?? '',
    witness: violation.because.flatMap(n => {
      const fact = facts[n]
      return fact === undefined
        ? []
        : [{ fact: n, atMs: fact.atMs, description: describeFact(fact, mission, violation) }]
    }),
  }
}

/** Formats violations as text, each with its witness. */
export function formatViolations(violations: readonly ViolationReport[]): string[] {
  return violations.flatMap((violation, index) => [
    ...(index === 0 ? [] : ['']),
    `${formatClock(violation.atMs)}  ${violation.invariant} (${violation.severity})`,
    ...indented([
      violation.sentence,
      ...formatTable(violation.witness.map(item => [formatClock(item.atMs), `fact ${item.fact}`, item.description])),
      `Prevented by: ${violation.prevention}`,
    ]),
  ])
}

/**
 * Describes a metric's objective that the correct rules meet but the rules under test (a misconception) miss. Used when
 * those rules violate no invariant.
 */
export const describeMissedObjective = (metric: Metric): string =>
  `${metric.title}: the correct rules keep it ${formatObjective(metric)} at this seed; these rules do not.`

/** Formats an objective, e.g. `at most 180.0 s`. */
export function formatObjective(metric: Pick<Metric, 'objective' | 'unit'>): string {
  const { objective, unit } = metric
  if (objective === null) return ''
  return [
    objective.atMost === undefined ? '' : `at most ${formatMetric(objective.atMost, unit)}`,
    objective.atLeast === undefined ? '' : `at least ${formatMetric(objective.atLeast, unit)}`,
  ]
    .filter(part => part !== '')
    .join(', ')
}
