// Bets on the board: the result of a bet, and a question for a student who is waiting on every card.

import { useEffect, useState } from 'preact/hooks'
import { findBet, isBetWon } from '#shared/seat/bet.ts'
import type { BetResult } from '#shared/seat/bet.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Emphasis } from '../../components/emphasis.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { Icon } from '../../components/icon.tsx'
import { digitOf } from '../../model/read-key.ts'
import { texts } from '#text/play'
import type { OpenBet } from './bet.ts'
import './bet-notices.css'

const RESULT_MS = 6_000
/** The low digits stay with the card's answers. */
const FIRST_KEY = 7

interface BetResultsProps {
  mission: Mission
  results: readonly BetResult[]
}

/** Shows each new result for a few seconds, one after another, with the true state and the count so far. */
export function BetResults({ mission, results }: BetResultsProps) {
  const [shownCount, setShownCount] = useState(results.length)
  const result = results[shownCount]
  const bet = result && findBet(mission, result)
  useEffect(() => {
    if (shownCount >= results.length) return setShownCount(results.length)
    const timer = setTimeout(() => setShownCount(shownCount + 1), RESULT_MS)
    return () => clearTimeout(timer)
  }, [shownCount, Math.sign(results.length - shownCount)])
  const counted = results.slice(0, shownCount + 1)
  return (
    <div role="status">
      {result && bet && (
        <p class="bet-notice bet-result">
          <Icon name={isBetWon(result) ? 'check' : 'cross'} sizePx={24} />
          <span>
            <b>{(isBetWon(result) ? texts.bet.won : texts.bet.lost)({ answer: bet.answers[result.answer] ?? '' })}</b>{' '}
            {bet.describeActual(result.actual)}
          </span>
          <small>{texts.bet.count({ won: counted.filter(isBetWon).length, total: counted.length })}</small>
        </p>
      )}
    </div>
  )
}

/** Offers a bet beside a card that the student is waiting on. The card keeps its answers and their keys. */
export function BetOffer({ bet, hasKeys }: { bet: OpenBet; hasKeys: boolean }) {
  useShortcutKeys(event => {
    const option = bet.options[(digitOf(event) ?? 0) - FIRST_KEY]
    if (hasKeys && option !== undefined) bet.place(option.id)
  })
  const isPlaced = bet.options.some(({ state }) => state === 'spent')
  return (
    <div class="bet-notice bet-offer">
      <Icon name={isPlaced ? 'chosen' : 'help'} sizePx={24} />
      <span role="status">
        <Emphasis text={isPlaced ? bet.note : texts.bet.whileWaiting(bet)} />
      </span>
      {!isPlaced && (
        <div>
          {bet.options.map(({ id, label }, index) => (
            <button
              type="button"
              class="button"
              aria-keyshortcuts={hasKeys ? String(FIRST_KEY + index) : undefined}
              onClick={() => bet.place(id)}
            >
              <kbd aria-hidden="true">{FIRST_KEY + index}</kbd> {label}
            </button>
          ))}
        </div>
      )}
    </div>
  )
}
