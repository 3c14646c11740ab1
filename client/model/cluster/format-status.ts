import type { InvariantOutcome } from '#shared/analysis/invariant-coverage.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import { texts } from '../../texts/common.ts'

/**
 * Formats a safety score out of 100. Null means that no safety invariant was exercised, that is, nothing happened that
 * could have violated one.
 */
export const formatSafety = (safety: number | null): string =>
  safety === null ? texts.invariantStatus.untried : String(safety)

/** Returns whether safety was exercised in any cluster. If not, the absence of violations proves nothing. */
export const isSafetyExercisedInAnyCluster = (clusters: readonly { score(): { safety: number | null } }[]): boolean =>
  clusters.some(cluster => cluster.score().safety !== null)

/** Formats an invariant's status. A deadline is shown relative to `nowMs`. */
export function formatInvariantStatus(status: InvariantOutcome, nowMs: number): string {
  switch (status.state) {
    case 'kept':
      return texts.invariantStatus.kept(status.times)
    case 'broken':
      return texts.invariantStatus.broken(status.times)
    case 'due':
      return status.atMs === null
        ? texts.invariantStatus.due
        : texts.invariantStatus.dueIn(formatDuration(status.atMs - nowMs))
    case 'untried':
      return texts.invariantStatus.untried
  }
}
