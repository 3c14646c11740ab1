import { useEffect, useMemo } from 'preact/hooks'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { replayStudentScreen } from '../../../model/replay/student-screen.ts'
import type { PlaybackClock } from '../../../model/replay/playback-clock.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as all } from '#text/replay'
import { ScaledScreen } from '../../play/round/scaled-screen.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.eyes

export interface StudentScreenProps {
  round: ReplayRound
  node: NodeId
  isStudent: boolean
  player: PlaybackClock
  playing: boolean
  nowMs: SimMs
  theme: 'dark' | 'light'
}

/**
 * Shows the screen that the node's student had at the cursor, scaled to fit. It is inert, and anonymous because replays
 * are usually watched in a group.
 */
export function StudentScreen({ round, node, isStudent, player, playing, nowMs, theme }: StudentScreenProps) {
  const screenReplay = useMemo(() => {
    const created = replayStudentScreen(round, node)
    created.seek(player.at(performance.now()))
    return created
  }, [round, node])
  useEffect(() => () => screenReplay.game.close(), [screenReplay])
  const version = player.version.value
  useEffect(() => {
    if (!playing) return screenReplay.seek(player.at(performance.now()))
    let frame = 0
    const follow = (): void => {
      screenReplay.seek(player.at(performance.now()))
      frame = requestAnimationFrame(follow)
    }
    follow()
    return () => cancelAnimationFrame(frame)
  }, [screenReplay, playing, version])
  return (
    <div class="eyes" role="group" aria-label={texts.label({ node, clock: formatClock(nowMs) })}>
      <p class="eyes-words">
        <b>{texts.head({ node })}</b> {isStudent ? texts.student : texts.bot}
      </p>
      <ScaledScreen game={screenReplay.game} lobby={screenReplay.lobby()} theme={theme} />
    </div>
  )
}
