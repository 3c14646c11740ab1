import { useEffect, useMemo } from 'preact/hooks'
import { Button } from '../../components/controls.tsx'
import { Icon } from '../../components/icon.tsx'
import { startRetry } from '../../solo/retry-game.ts'
import type { RetryOptions } from '../../solo/retry-game.ts'
import { texts } from '#text/student-debrief'
import { RoundScreen } from '../round/round.tsx'
import { RetryVerdict } from './decision-review.tsx'

interface RetryProps extends RetryOptions {
  /** Called at the end, or when the student leaves. `isSound` is null if they made no choice. */
  onLeave: (isSound: boolean | null) => void
}

/** Lets the student make one decision again. A frame and a banner set it apart from a real round. */
export function Retry({ onLeave, ...options }: RetryProps) {
  const { game, link, isSound } = useMemo(() => startRetry(options), [])
  const lobby = link.lobby.value
  const seat = game.student.round.seat.value
  const isOver = lobby.phase !== 'round'
  useEffect(() => () => game.close(), [])
  useEffect(() => {
    if (isOver) onLeave(isSound.value)
  }, [isOver])
  const phaseBeforeChoice = lobby.speed === 0 ? 'choose' : 'leadIn'
  const phase = isSound.value === null ? phaseBeforeChoice : 'sequel'
  return (
    <div class="retry" data-phase={phase}>
      <header class="retry-banner">
        <b>
          <Icon name="again" /> {texts.retry.title}
        </b>
        <div role="status">
          {isSound.value !== null && <RetryVerdict isSound={isSound.value} />}
          <p>{texts.retry[phase]}</p>
        </div>
        {isSound.value === null ? (
          <Button icon="left" onClick={() => onLeave(null)}>
            {texts.retry.leave}
          </Button>
        ) : (
          <Button kind="primary" iconAfter="right" onClick={() => onLeave(isSound.value)}>
            {texts.retry.seeWhy}
          </Button>
        )}
      </header>
      {seat !== null && <RoundScreen game={game} lobby={lobby} seat={seat} />}
    </div>
  )
}
