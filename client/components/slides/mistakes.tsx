import type { MistakeTrend } from '#shared/classroom/mistake-counts.ts'
import { formatTrend } from '#shared/lesson/mistakes/format.ts'
import { isMistakeKindId } from '#shared/lesson/mistakes/kinds.ts'
import { texts } from '#text/learnt'
import { texts as mistakeNames } from '#text/lesson/mistakes'

/** The slide "What the class learnt": a few mistakes, each with a bar for each round. */
export function MistakesSlide({ trends }: { trends: readonly MistakeTrend[] }) {
  const named = trends.flatMap(trend =>
    isMistakeKindId(trend.code) ? { ...trend, name: mistakeNames[trend.code] } : [],
  )
  const wasAnyMade = named.some(({ rounds }) => rounds.some(({ made }) => made > 0))
  return (
    <div class="slide">
      <h2>{texts.title}</h2>
      <ul class="slide-mistakes">
        {named.map(trend => (
          <li key={trend.code}>
            <p>
              <b>{texts.label(trend)}</b> {formatTrend(trend)}
            </p>
            <dl>
              {trend.rounds.map(count => (
                <RoundBar key={count.round} {...count} />
              ))}
            </dl>
          </li>
        ))}
      </ul>
      <p class="slide-foot">{named.length === 0 ? texts.noDecisions : wasAnyMade ? texts.legend : texts.noMistakes}</p>
    </div>
  )
}

function RoundBar({ round, met, made }: MistakeTrend['rounds'][number]) {
  const percent = (100 * made) / met
  return (
    <>
      <dt>{texts.round({ round })}</dt>
      <dd>
        {met > 0 && <span class="slide-bar" style={{ '--share': `${percent}%` }} />}
        {met > 0 ? <b>{texts.percent({ percent })}</b> : texts.notMet}
      </dd>
    </>
  )
}
