import { formatClock } from '#shared/i18n/format.ts'
import { texts } from '#text/play'
import { elapsedMsAt, formatTimeLeft } from '../../room/lobby-view.ts'
import type { LobbyView } from '../../room/lobby-view.ts'

interface RoundTimerProps {
  lobby: LobbyView
  nowMs: number
  /** Set in a self-paced round. Its own speed keeps changing, so it counts what is left at the normal one. */
  normalSpeed: number | undefined
}

/**
 * Counts down the time that is left, as the projector view and the instructor view do. A replay and a retry instead
 * name the moment that they show, in simulated time, as the timeline and the debrief beside them do.
 */
export function RoundTimer({ lobby, nowMs, normalSpeed }: RoundTimerProps) {
  // A retry stops time at its decision.
  const isStopped = lobby.isReplay === true && lobby.speed === 0
  const [time, note] = lobby.isReplay
    ? [formatClock(elapsedMsAt(lobby, nowMs), 'm:ss'), texts.ofLength({ time: formatClock(lobby.durationMs, 'm:ss') })]
    : [formatTimeLeft(lobby, nowMs, normalSpeed), texts.timeLeft]
  return (
    <span class="round-timer" role="timer">
      {!isStopped && time}{' '}
      {lobby.paused || isStopped ? <small class="is-paused">{texts.paused}</small> : <small>{note}</small>}
    </span>
  )
}
