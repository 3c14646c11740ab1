import { useEffect } from 'preact/hooks'
import { texts } from '../../texts/solo.ts'
import { RoundScreen } from '../play/round/round.tsx'
import { SoloDebrief } from './solo-debrief.tsx'
import type { SoloDebriefProps } from './solo-debrief.tsx'
import { Button } from '../../components/controls.tsx'
import { LatestBotLogs } from './misconception-hunt.tsx'
import { saveRound } from '../../solo/saved-round.ts'
import type { SoloGame } from '../../solo/solo-game.ts'
import './solo.css'

interface SoloRoundProps extends SoloDebriefProps {
  /** Called when the page is hidden or about to unload. */
  onSave?: (solo: SoloGame) => void
  /** If true, the round is scored to its planned end, so it can be fast-forwarded but not ended early. */
  requiresFullRound?: boolean
}

/** A solo round, followed by its debrief. */
export function SoloRound({ solo, onSave = saveRound, requiresFullRound = false, ...debriefProps }: SoloRoundProps) {
  const { game, link } = solo
  const lobby = link.lobby.value
  const seat = game.student.seat.value
  useEffect(() => () => game.close(), [game])
  // Pause and save when the tab is hidden: no bot takes over in solo play, and the browser may discard the tab.
  useEffect(() => {
    const pauseAndSave = (): void => {
      if (!link.lobby.peek().paused && !solo.isOver.peek()) link.pause(true)
      onSave(solo)
    }
    const controller = new AbortController()
    document.addEventListener('visibilitychange', () => document.hidden && pauseAndSave(), controller)
    addEventListener('pagehide', pauseAndSave, controller)
    return () => controller.abort()
  }, [solo])
  if (solo.isOver.value) return <SoloDebrief solo={solo} {...debriefProps} />
  if (seat === null) return null
  return (
    <RoundScreen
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
          {requiresFullRound ? (
            <Button kind="quiet" icon="step" title={texts.skipNote} onClick={() => link.runToEnd()}>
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
