import type { InvariantOutcome } from '#shared/analysis/invariant-coverage.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import { texts } from '#text/common'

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
