import type { InvariantOutcome } from '#shared/analysis/trials.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import { texts } from '../../texts/common.ts'

/** Formats a safety score out of 100. Null means that safety was not exercised. */
export const safetyText = (safety: number | null): string => (safety === null ? texts.lamp.untried : String(safety))

/** Returns whether safety was exercised in any cluster. If not, the absence of violations proves nothing. */
export const isTried = (clusters: readonly { score(): { safety: number | null } }[]): boolean =>
  clusters.some(one => one.score().safety !== null)

/** Formats an invariant's status. A deadline is shown relative to `nowMs`. */
export function standingText(standing: InvariantOutcome, nowMs: number): string {
  switch (standing.state) {
    case 'kept':
      return texts.lamp.kept(standing.times)
    case 'broken':
      return texts.lamp.broken(standing.times)
    case 'due':
      return standing.atMs === null ? texts.lamp.due : texts.lamp.dueIn(formatDuration(standing.atMs - nowMs))
    case 'untried':
      return texts.lamp.untried
  }
}
