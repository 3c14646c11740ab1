import { useState } from 'preact/hooks'
import type { MistakeTrend } from '#shared/classroom/mistake-counts.ts'
import { formatTrend } from '#shared/lesson/mistakes/format.ts'
import { cardOfMistake } from '#shared/lesson/mistakes/kinds.ts'
import type { MistakeKindId } from '#shared/lesson/mistakes/kinds.ts'
import { termTrends } from '#shared/lesson/mistakes/trends.ts'
import type { PastRound } from '#shared/wire/rounds.ts'
import { texts } from '#text/learnt'
import { texts as mistakeNames } from '#text/lesson/mistakes'
import { Button, NewTabLink, TableHead } from '../../../components/index.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { conceptCardName, missionName } from '../session/names.ts'
import './mistake-table.css'

/** Further mistakes are listed on request. */
const FIRST_ROWS_MAX = 5

/** Lists the mistakes of a term's rounds, which are given oldest first. What to teach again comes first. */
export function MistakeTable({ rounds }: { rounds: readonly PastRound[] }) {
  const [showsAll, setShowsAll] = useState(false)
  const summaries = rounds.flatMap(({ summary }) => summary ?? [])
  if (summaries.every(({ mistakes = [] }) => mistakes.length === 0)) return null
  const trends = termTrends(summaries)
  return (
    <section class="mistake-table">
      <h2>{texts.title}</h2>
      <p class="quiet">{trends.length === 0 ? texts.noneYet : texts.legend}</p>
      {trends.length > 0 && (
        <table>
          <TableHead titles={[texts.columns.mistake, texts.columns.students, texts.columns.card]} />
          <tbody>
            {trends.slice(0, showsAll ? undefined : FIRST_ROWS_MAX).map(trend => (
              <TrendRow key={trend.code} trend={trend} />
            ))}
          </tbody>
        </table>
      )}
      {trends.length > FIRST_ROWS_MAX && (
        <div class="instructor-row">
          <Button onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? texts.showFewer : texts.showAll({ count: trends.length })}
          </Button>
        </div>
      )}
    </section>
  )
}

function TrendRow({ trend }: { trend: MistakeTrend<MistakeKindId> }) {
  const card = cardOfMistake(trend.missionId, trend.code)
  const rounds = trend.rounds.flatMap(({ round, met }) => (met > 0 ? [String(round)] : []))
  return (
    <tr>
      <th scope="row">
        {mistakeNames[trend.code]} <small>{missionName(trend.missionId)}</small>
      </th>
      <td>
        {formatTrend(trend)} <small>{texts.rounds({ count: rounds.length, rounds })}</small>
      </td>
      <td>
        {card !== null && (
          <NewTabLink class="link" href={pathTo(`/cards#${card}`)}>
            {conceptCardName(card)}
          </NewTabLink>
        )}
      </td>
    </tr>
  )
}
