import { useMemo, useState } from 'preact/hooks'
import { describeRequestFailure } from '#shared/describe/refusals.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { texts } from '#text/play'
import { Emphasis } from '../../components/emphasis.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { Icon } from '../../components/icon.tsx'
import { digitOf } from '../../model/read-key.ts'
import { elapsedMsAt } from '../../room/lobby-view.ts'
import type { LobbyView } from '../../room/lobby-view.ts'
import { createBetScheduler } from '../../model/student/bets.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import type { SeatState } from '../../model/student/student-round.ts'
import type { DecisionButton } from './decision-card.tsx'
import './bet-offer.css'

/** A question that the student answers with a guess. */
export interface OpenBet {
  key: string
  /** The question or, once the bet is placed, the student's answer. */
  text: string
  options: DecisionButton[]
  place(optionId: string): void
}

/** Returns the bet to offer while there is nothing to decide, or null. `isWaiting` is as in `BetScheduler`. */
export function useBet(
  game: StudentSession,
  lobby: LobbyView,
  seat: SeatState,
  { isEnabled, isWaiting }: { isEnabled: boolean; isWaiting: boolean },
): OpenBet | null {
  const { student, link } = game
  const nowMs = Math.round(elapsedMsAt(lobby, game.now()))
  const scheduler = useMemo(
    () => createBetScheduler(seat.mission, nowMs, () => (link.lobby.peek() ?? lobby).durationMs),
    [game, seat.round, seat.self.id],
  )
  const [placed, setPlaced] = useState<{ promptedAtMs: SimMs; answer: number } | null>(null)
  const isRunning = isEnabled && !student.round.isPaused.value && link.state.value === 'live'
  scheduler.update(seat.level, isRunning ? seat.self : null, nowMs, isWaiting)
  const prompt = scheduler.currentPrompt()
  const bet = seat.mission.play.bets[prompt?.bet ?? '']
  // A question that no longer applies would contradict the board.
  if (prompt === null || prompt.isPast || bet === undefined) return null
  const { promptedAtMs, values } = prompt
  const chosen = placed?.promptedAtMs === promptedAtMs ? bet.answers[placed.answer] : undefined
  const agoMs = Math.max(0, nowMs - prompt.aboutMs)
  return {
    key: `bet ${promptedAtMs}`,
    text:
      chosen === undefined
        ? texts.bet.whileWaiting({ question: bet.question(values) })
        : texts.bet.placed({ answer: chosen }),
    // A bet is final, and another answer that kept the focus would look like the chosen one.
    options: bet.answers
      .map((label, index) => ({ id: String(index), label, state: label === chosen ? 'spent' : 'rest' }) as const)
      .filter(({ label }) => chosen === undefined || label === chosen),
    place(optionId) {
      if (chosen !== undefined) return
      const answer = Number(optionId)
      setPlaced({ promptedAtMs, answer })
      void link.request('bet', { bet: prompt.bet, values, answer, agoMs }).then(result => {
        if (result.ok) return
        setPlaced(null)
        student.notify(describeRequestFailure(result.reason), 'warning')
      })
    },
  }
}

/** The low digits stay with the card's answers. */
const FIRST_KEY = 7

/** Offers a bet beside a card that the student is waiting on. The card keeps its answers and their keys. */
export function BetOffer({ bet, hasKeys }: { bet: OpenBet; hasKeys: boolean }) {
  useShortcutKeys(event => {
    const option = bet.options[(digitOf(event) ?? 0) - FIRST_KEY]
    if (hasKeys && option !== undefined) bet.place(option.id)
  })
  const isPlaced = bet.options.some(({ state }) => state === 'spent')
  return (
    <div class="bet-offer">
      <Icon name={isPlaced ? 'chosen' : 'help'} sizePx={24} />
      <span role="status">
        <Emphasis text={bet.text} />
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
