import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import { replayStudentScreen } from '../../../model/replay/student-screen.ts'
import type { PlaybackClock } from '../../../model/replay/playback-clock.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as all } from '../../../texts/replay.ts'
import { RoundScreen as Screen } from '../../play/round/round.tsx'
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
  const container = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(container)
  const screenReplay = useMemo(() => {
    const created = replayStudentScreen(round, node)
    created.seek(player.at(performance.now()))
    return created
  }, [round, node])
  useEffect(() => () => screenReplay.game.close(), [screenReplay])
  useEffect(() => {
    screenReplay.game.theme.value = theme
  }, [screenReplay, theme])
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
  const page = usePageSize()
  const scale = Math.min(1, width / page.width, height / page.height)
  const seat = screenReplay.game.student.seat.value
  return (
    <div class="eyes" role="group" aria-label={texts.label(node, formatClock(nowMs))}>
      <p class="eyes-words">
        <b>{texts.head(node)}</b> {isStudent ? texts.student : texts.bot}
      </p>
      <div class="eyes-place" ref={container}>
        {seat !== null && width > 0 && (
          <div
            class="eyes-screen"
            // Use the student page's text size even when the surrounding page is in projector mode.
            data-theme={theme}
            inert
            style={{ width: `${page.width}px`, height: `${page.height}px`, transform: `scale(${scale})` }}
          >
            <Screen key={node} game={screenReplay.game} lobby={screenReplay.lobby()} seat={seat} isReadOnly />
          </div>
        )}
      </div>
    </div>
  )
}

/**
 * Returns the window size. The student page must be laid out at that size, because its styles depend on the viewport.
 */
function usePageSize(): { width: number; height: number } {
  const readSize = (): { width: number; height: number } => ({ width: innerWidth, height: innerHeight })
  const [size, setSize] = useState(readSize)
  useEffect(() => {
    const measure = (): void => setSize(readSize())
    addEventListener('resize', measure)
    return () => removeEventListener('resize', measure)
  }, [])
  return size
}
