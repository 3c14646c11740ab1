import { texts } from '../../../texts/reveal.ts'
import { Icon } from '../../../components/icon.tsx'
import { MomentList } from './moment-list.tsx'
import type { Debrief } from '#shared/reveal/reveal.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { isUnsound } from '#shared/reveal/moments.ts'

const DOUBTFUL_DECISIONS_MAX = 12

/** Lists the outcome of each bet and the doubtful decisions with their reasons. */
export function DebriefDetails({
  debrief: { bets, moments },
  mission,
  onReplay,
}: {
  debrief: Debrief
  mission: Mission
  onReplay: (hash: string) => void
}) {
  const doubtful = moments.filter(isUnsound)
  const t = texts.bets
  return (
    <>
      {bets.length > 0 && (
        <section class="settled-bets">
          <h2>{t.title}</h2>
          <ul>
            {bets.map(({ promptedAtMs, question, answer, outcome }, index) => (
              <li key={index}>
                <Icon name={outcome === null ? 'help' : outcome.isWon ? 'check' : 'cross'} />
                <span>
                  <time class="mono">{formatClock(promptedAtMs, 'm:ss')}</time> {question}{' '}
                  <b>
                    {outcome === null
                      ? t.open
                      : `${outcome.isWon ? t.right(answer) : t.wrong(answer, outcome.correctAnswer)} ${outcome.explanation}`}
                  </b>
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {doubtful.length > 0 && (
        <section>
          <h2>{texts.moment.doubtful}</h2>
          <MomentList moments={doubtful.slice(0, DOUBTFUL_DECISIONS_MAX)} mission={mission} onReplay={onReplay} />
          {doubtful.length > DOUBTFUL_DECISIONS_MAX && (
            <p>{texts.moment.more(doubtful.length - DOUBTFUL_DECISIONS_MAX)}</p>
          )}
        </section>
      )}
    </>
  )
}
