import type { Score } from '#shared/analysis/public-results.ts'
import { Meter } from '../../../components/panels.tsx'
import { formatSafety } from '../../../model/cluster/format-status.ts'
import { texts } from '../../../texts/play.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'
import type { ScoreRange } from '#shared/report/par.ts'

/**
 * Shows the cluster's scores: live if the instructor allows it, otherwise after the round. Omits timeliness and latency
 * unless `hasClients`.
 */
export function ScoreMeters({
  score: { earned, safety, onTimePercent, p99Ms, hasFewSamples },
  hasClients,
  isFinal = false,
  par = null,
}: {
  score: Score
  hasClients: boolean
  isFinal?: boolean
  /** The bots' reference score. Null until the round is over and it has been computed. */
  par?: ScoreRange | null
}) {
  const emptyText = isFinal ? texts.noneAtAll : texts.none
  return (
    <span class="scores">
      <Meter label={texts.earned} value={String(earned)} title={texts.earnedNote} />
      {par !== null && <Meter label={texts.par} value={String(par.total)} />}
      <Meter label={texts.safety} value={formatSafety(safety)} title={texts.safetyNote} />
      {hasClients && (
        <>
          <Meter
            label={texts.inTime}
            value={onTimePercent === null ? emptyText : `${onTimePercent}%`}
            title={texts.inTimeNote}
          />
          <Meter
            label={hasFewSamples ? texts.slowest : texts.p99}
            value={p99Ms === null ? emptyText : formatSecondsWithUnit(p99Ms, 'tenths')}
            title={hasFewSamples ? texts.slowestNote : texts.p99Note}
          />
        </>
      )}
    </span>
  )
}
