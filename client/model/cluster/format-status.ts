import type { InvariantOutcome } from '#shared/analysis/invariant-coverage.ts'
import type { RootCause, RoundResult } from '#shared/sim/model/results.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import { texts } from '#text/common'

/** Returns whether safety was exercised in any cluster. If not, the absence of violations proves nothing. */
export const isSafetyExercisedInAnyCluster = (clusters: readonly { result: RoundResult }[]): boolean =>
  clusters.some(cluster => cluster.result.safety.isExercised)

/** Returns whether an invariant was violated only after another violation with the same root cause. */
export function isViolatedAsResult(invariant: string, causes: readonly Pick<RootCause, 'violations'>[]): boolean {
  return causes.length > 0 && causes.every(({ violations }) => violations[0]?.invariant !== invariant)
}

/** Formats an invariant's status. A deadline is shown relative to `nowMs`. */
export function formatInvariantStatus(status: InvariantOutcome, nowMs: number): string {
  switch (status.state) {
    case 'kept':
      return texts.invariantStatus.kept({ times: status.times })
    case 'broken':
      return texts.invariantStatus.broken({ times: status.times })
    case 'due':
      return status.atMs === null
        ? texts.invariantStatus.due
        : texts.invariantStatus.dueIn({ time: formatDuration(status.atMs - nowMs) })
    case 'untried':
      return texts.invariantStatus.untried
  }
}
