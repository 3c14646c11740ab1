import type { MistakeTrend, TrendRound } from '#shared/classroom/mistake-counts.ts'
import { describeTrends, formatMistakeCount, formatTrendRound, mistakeRateOf } from '#shared/lesson/mistakes/format.ts'
import { isMistakeKindId } from '#shared/lesson/mistakes/kinds.ts'
import { texts } from '#text/learnt'
import { texts as mistakeNames } from '#text/lesson/mistakes'

/** The slide "The most common mistakes": a few mistakes, each with a bar for each round. */
export function MistakesSlide({ trends }: { trends: readonly MistakeTrend[] }) {
  const named = trends.flatMap(trend =>
    isMistakeKindId(trend.code) ? { ...trend, name: mistakeNames[trend.code] } : [],
  )
  const wasAnyMade = named.some(({ rounds }) => rounds.some(({ made }) => made > 0))
  return (
    <div class="slide">
      <h2>{wasAnyMade ? texts.title : texts.titleWithoutMistakes}</h2>
      <ul class="slide-mistakes">
        {named.map(trend => (
          <li key={trend.code}>
            <p>
              <b>{trend.name}</b>
            </p>
            <dl>
              {trend.rounds.map(count => (
                <RoundBar key={count.round} {...count} />
              ))}
            </dl>
          </li>
        ))}
      </ul>
      <p class="slide-foot">
        {named.length === 0 ? texts.noDecisions : wasAnyMade ? describeTrends(named) : texts.noMistakes}
      </p>
    </div>
  )
}

function RoundBar(count: TrendRound) {
  const percent = mistakeRateOf(count)
  return (
    <>
      <dt>{formatTrendRound(count)}</dt>
      <dd>
        {percent !== null && <span class="slide-bar" style={{ '--share': `${percent}%` }} />}
        <b>{formatMistakeCount(count)}</b>
      </dd>
    </>
  )
}
