import type { ScoreRange } from '#shared/report/par.ts'
import { texts } from '../../texts/play.ts'
import type { Score } from '#shared/analysis/public-results.ts'
import { formatEarnedSum } from '../../model/cluster/format-metric.ts'

/**
 * Shows how the score adds up and whether it differs from par (the bots' reference score) by more than chance. Empty
 * until par has been computed.
 */
export function ParComparison({ score: { earned, sum }, par }: { score: Score; par: ScoreRange | null }) {
  const t = texts.againstPar
  return (
    <p class="against-par" aria-live="polite">
      {par !== null && (
        <>
          <b>
            {earned < par.low ? t.below(par.total - earned) : earned > par.high ? t.above(earned - par.total) : t.level}
          </b>{' '}
          {sum !== undefined && `${formatEarnedSum(sum)} = ${earned}. `}
          {sum !== undefined && sum.forfeited > 0 && `${t.stoodIn} `}
          {t.what(par.total, par.low, par.high)}
        </>
      )}
    </p>
  )
}
