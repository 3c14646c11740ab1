import { useEffect } from 'preact/hooks'
import { useWakeLock } from '../../components/hooks/use-wake-lock.ts'
import { texts } from '#text/solo'
import { RoundScreen } from '../../screens/round/round.tsx'
import { SoloDebrief } from './solo-debrief.tsx'
import type { SoloDebriefProps } from './solo-debrief.tsx'
import type { MenuItem } from '../../screens/round/menu.tsx'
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
  useWakeLock(!solo.isOver.value)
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
  const end: MenuItem = requiresFullRound
    ? { icon: 'step', label: texts.skip, note: texts.skipNote, onPress: () => link.runToEnd() }
    : { icon: 'cross', label: texts.end, onPress: () => link.end() }
  return (
    <RoundScreen
      game={game}
      lobby={lobby}
      seat={seat}
      solo={{
        pause: link.pause,
        skipUntil: link.skipUntil,
        runToEnd: link.runToEnd,
        end,
        dismissVerdict: link.dismissVerdict,
        pacing: link.pacing.value,
      }}
    />
  )
}
