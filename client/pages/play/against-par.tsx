import type { Range } from '../../../shared/report/par.ts'
import { texts } from '../../texts/play.ts'

/** What par is, and whether the difference from it is more than luck. Empty while par is being reckoned. */
export function AgainstPar({ earned, par }: { earned: number; par: Range | null }) {
  const words = texts.againstPar
  return (
    <p class="against-par" aria-live="polite">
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
