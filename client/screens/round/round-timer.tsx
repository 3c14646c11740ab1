import { texts } from '#text/play'
import { formatTimeLeft } from '../../room/lobby-view.ts'
import type { LobbyView } from '../../room/lobby-view.ts'

interface RoundTimerProps {
  lobby: LobbyView
  nowMs: number
  /** Set in a self-paced round. Its own speed keeps changing, so it counts what is left at the normal one. */
  normalSpeed: number | undefined
}

/** Counts down the time that is left, as the projector view and the instructor view do. */
export function RoundTimer({ lobby, nowMs, normalSpeed }: RoundTimerProps) {
  return (
    <span class="round-timer" role="timer">
      {formatTimeLeft(lobby, nowMs, normalSpeed)}{' '}
      {lobby.paused ? <small class="is-paused">{texts.paused}</small> : <small>{texts.timeLeft}</small>}
    </span>
  )
}
