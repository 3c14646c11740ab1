import type { SettledBet } from '#shared/review/debrief/settled-bets.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { Icon } from '../../components/icon.tsx'
import { texts } from '#text/student-debrief'

function describeOutcome({ answer, outcome }: SettledBet): string {
  if (outcome === null) return texts.bets.open
  const verdict = outcome.isWon
    ? texts.bets.right({ answer })
    : texts.bets.wrong({ answer, right: outcome.correctAnswer })
  return `${verdict} ${texts.bets.truthAt({ time: formatClock(outcome.atMs, 'm:ss'), truth: outcome.explanation })}`
}

/** Lists the student's bets. Each answer names its instant, because it may have been false a moment later. */
export function BetsScreen({ bets }: { bets: readonly SettledBet[] }) {
  const outcomes = bets.flatMap(({ outcome }) => outcome ?? [])
  return (
    <section class="debrief-bets">
      <h2>{texts.bets.title({ won: outcomes.filter(({ isWon }) => isWon).length, total: outcomes.length })}</h2>
      <ul class="settled-bets">
        {bets.map((bet, index) => (
          <li key={index}>
            {bet.outcome === null ? <Icon name="help" /> : <Icon name={bet.outcome.isWon ? 'check' : 'cross'} />}
            <span>
              <time class="mono">{formatClock(bet.promptedAtMs, 'm:ss')}</time> {bet.question}{' '}
              <b>{describeOutcome(bet)}</b>
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}
