import type { Range } from '../../../shared/report/par.ts'
import { texts } from '../../texts/play.ts'
import type { Score } from '../../../shared/analysis/public-figures.ts'
import { sumText } from '../../model/cluster/figure-words.ts'

/** How a result came about; once par is reckoned, whether the difference from it is more than luck. */
export function AgainstPar({ score: { earned, sum }, par }: { score: Score; par: Range | null }) {
  const words = texts.againstPar
  return (
    <p class="against-par" aria-live="polite">
      {sum !== undefined && `${sumText(sum)} = ${earned}. `}
      {par !== null && (
        <>
          <b>
            {earned < par.low
              ? words.below(par.total - earned)
              : earned > par.high
                ? words.above(earned - par.total)
                : words.level}
          </b>{' '}
          {words.what(par.total, par.low, par.high)}
        </>
      )}
    </p>
  )
}
