import { useMemo, useState } from 'preact/hooks'
import { texts } from '../../texts/play.ts'
import type { SeatState } from '../../model/student/student-types.ts'
import { describeRequestFailure } from '../../localized/refusals.ts'
import { GUESS_SHORTCUTS } from './paused-overlay.tsx'
import type { StudentSession } from '../../model/student/student-session.ts'
import { Icon } from '../../components/icon.tsx'
import { ShortcutButton } from '../../components/controls.tsx'
import { useTick } from '../../components/hooks/use-tick.ts'
import type { LobbyView } from '../../link/room/lobby-view.ts'
import { SHORTCUT_GUARD_MS } from '../../model/student/input-controller.ts'
import { elapsedMsAt } from '../../link/room/lobby-view.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { createBetScheduler } from '../../model/student/bets.ts'
import type { SimMs } from '#shared/sim/model/types.ts'

const POLL_INTERVAL_MS = 500

/**
 * Offers a bet (a question that the student answers with a guess, settled after the round) while the node has little to
 * do. The answers use letter shortcuts because the digits belong to the node's actions.
 */
export function BetCard({ game, lobby, seat }: { game: StudentSession; lobby: LobbyView; seat: SeatState }) {
  // Nothing else re-renders a node that receives no messages, which is exactly when a bet is due.
  useTick(POLL_INTERVAL_MS)
  const { student } = game
  const nowMs = Math.round(elapsedMsAt(lobby, game.now()))
  const scheduler = useMemo(
    () => createBetScheduler(seat.mission, nowMs, () => (game.link.lobby.peek() ?? lobby).durationMs),
    [game, seat.round, seat.self.id],
  )
  const [placed, setPlaced] = useState<{ promptedAtMs: SimMs; answer: string } | null>(null)
  const isRunning = student.crash.value === null && !student.isPaused.value && game.link.state.value === 'live'
  scheduler.update(seat.level, isRunning ? { ...seat.self, clockMs: student.clockMs() } : null, nowMs)
  const prompt = scheduler.currentPrompt()
  const displayedAtMs = useMemo(() => game.now(), [prompt?.promptedAtMs])
  const bet = seat.mission.debrief.bets?.[prompt?.bet ?? '']
  if (prompt === null || bet === undefined) return null
  if (placed?.promptedAtMs === prompt.promptedAtMs)
    return (
      <p class="bet bet-placed" role="status">
        <Icon name="lock" sizePx={16} /> {texts.bet.placed(placed.answer)}
      </p>
    )
  const agoMs = Math.max(0, nowMs - prompt.aboutMs)
  const placeBet = async (answer: number): Promise<void> => {
    // Ignore a press that was probably meant for the previous question.
    if (game.now() - displayedAtMs < SHORTCUT_GUARD_MS) return
    setPlaced({ promptedAtMs: prompt.promptedAtMs, answer: bet.answers[answer] ?? '' })
    const result = await game.link.request('bet', { bet: prompt.bet, values: prompt.values, answer, agoMs })
    if (result.ok) return
    setPlaced(null)
    student.notify(describeRequestFailure(result.reason), 'warning')
  }
  return (
    <section class="bet" aria-label={texts.bet.title}>
      <p>
        {prompt.isPast && agoMs >= 1_000 ? (
          <b>{texts.bet.when(formatSecondsWithUnit(agoMs, 'whole'))}</b>
        ) : (
          texts.bet.title
        )}
      </p>
      <h3>{bet.question(prompt.values)}</h3>
      <div class="bet-keys">
        {bet.answers.map((answer, index) => (
          <ShortcutButton
            key={answer}
            shortcut={GUESS_SHORTCUTS.charAt(index)}
            label={answer}
            onPress={() => {
              void placeBet(index)
            }}
          />
        ))}
      </div>
      <p>{texts.bet.note}</p>
    </section>
  )
}
