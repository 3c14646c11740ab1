import { useEffect } from 'preact/hooks'
import { texts } from '../../texts/solo.ts'
import { Round } from '../play/round/round.tsx'
import { After } from './after.tsx'
import type { AfterProps } from './after.tsx'
import { Button } from '../../components/controls.tsx'
import { LatestBotLogs } from './hunt.tsx'
import { saveRound } from '../../solo/kept-round.ts'
import type { Solo } from '../../solo/solo-game.ts'
import './solo.css'

interface PlayingProps extends AfterProps {
  /** Called when the page is hidden or about to unload. */
  onSave?: (solo: Solo) => void
  /** If true, the round is scored to its planned end, so it can be fast-forwarded but not ended early. */
  isWhole?: boolean
}

/** A solo round, followed by its debrief. */
export function Playing({ solo, onSave = saveRound, isWhole = false, ...after }: PlayingProps) {
  const { game, link } = solo
  const lobby = link.lobby.value
  const seat = game.student.seat.value
  useEffect(() => () => game.close(), [game])
  // Pause and save when the tab is hidden: no bot takes over in solo play, and the browser may discard the tab.
  useEffect(() => {
    const leave = (): void => {
      if (!link.lobby.peek().paused && !solo.over.peek()) link.pause(true)
      // A retry within a class page is not saved, since a reload returns to the class.
      if (solo.choice.again === undefined) onSave(solo)
    }
    const listening = new AbortController()
    document.addEventListener('visibilitychange', () => document.hidden && leave(), listening)
    addEventListener('pagehide', leave, listening)
    return () => listening.abort()
  }, [solo])
  if (solo.over.value) return <After solo={solo} {...after} />
  if (seat === null) return null
  return (
    <Round
      game={game}
      lobby={lobby}
      seat={seat}
      aside={() => (solo.hidden === null ? null : <LatestBotLogs entries={solo.botLogs} />)}
      tools={
        <>
          <Button
            kind={lobby.paused ? 'light' : 'quiet'}
            icon={lobby.paused ? 'play' : 'pause'}
            onClick={() => link.pause(!lobby.paused)}
          >
            {lobby.paused ? texts.goOn : texts.pause}
          </Button>
          {isWhole ? (
            <Button kind="quiet" icon="step" title={texts.skipNote} onClick={() => link.runOut()}>
              {texts.skip}
            </Button>
          ) : (
            <Button kind="quiet" icon="cross" onClick={() => link.end()}>
              {solo.hidden === null ? texts.end : texts.knowIt}
            </Button>
          )}
          {lobby.paused && (
            <span class="stopped" role="status">
              {texts.stopped}
            </span>
          )}
        </>
      }
    />
  )
}
