import { texts } from '../../../texts/reveal.ts'
import { Icon } from '../../../components/icon.tsx'
import { MomentList } from './moment-list.tsx'
import type { Debrief } from '#shared/reveal/reveal.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { isUnsound } from '#shared/reveal/moments.ts'

const DOUBTFUL_SHOWN = 12

/** Lists the outcome of each bet and the doubtful decisions with their reasons. */
export function Details({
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
            {bets.map(({ promptedAtMs, question, answer, outcome }, at) => (
              <li key={at}>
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
          <MomentList moments={doubtful.slice(0, DOUBTFUL_SHOWN)} mission={mission} onReplay={onReplay} />
          {doubtful.length > DOUBTFUL_SHOWN && <p>{texts.moment.more(doubtful.length - DOUBTFUL_SHOWN)}</p>}
        </section>
      )}
    </>
  )
}
