import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import { eyesOf } from '../../../model/replay/student-screen.ts'
import type { Player } from '../../../model/replay/player.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as all } from '../../../texts/replay.ts'
import { Round as Screen } from '../../play/round/round.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.eyes

export interface EyesProps {
  round: Round
  node: NodeId
  student: boolean
  player: Player
  playing: boolean
  nowMs: SimMs
  theme: 'dark' | 'light'
}

/**
 * Shows the screen that the node's student had at the cursor, scaled to fit. It is inert, and anonymous because replays
 * are usually watched in a group.
 */
export function Eyes({ round, node, student, player, playing, nowMs, theme }: EyesProps) {
  const place = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(place)
  const eyes = useMemo(() => {
    const made = eyesOf(round, node)
    made.to(player.at(performance.now()))
    return made
  }, [round, node])
  useEffect(() => () => eyes.game.close(), [eyes])
  useEffect(() => {
    eyes.game.theme.value = theme
  }, [eyes, theme])
  const version = player.version.value
  useEffect(() => {
    if (!playing) return eyes.to(player.at(performance.now()))
    let frame = 0
    const follow = (): void => {
      eyes.to(player.at(performance.now()))
      frame = requestAnimationFrame(follow)
    }
    follow()
    return () => cancelAnimationFrame(frame)
  }, [eyes, playing, version])
  const page = usePageSize()
  const scale = Math.min(1, width / page.width, height / page.height)
  const seat = eyes.game.student.seat.value
  return (
    <div class="eyes" role="group" aria-label={texts.label(node, formatClock(nowMs))}>
      <p class="eyes-words">
        <b>{texts.head(node)}</b> {student ? texts.student : texts.bot}
      </p>
      <div class="eyes-place" ref={place}>
        {seat !== null && width > 0 && (
          <div
            class="eyes-screen"
            // Use the student page's text size even when the surrounding page is in projector mode.
            data-theme={theme}
            inert
            style={{ width: `${page.width}px`, height: `${page.height}px`, transform: `scale(${scale})` }}
          >
            <Screen key={node} game={eyes.game} lobby={eyes.lobby()} seat={seat} watched />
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
  const now = (): { width: number; height: number } => ({ width: innerWidth, height: innerHeight })
  const [size, setSize] = useState(now)
  useEffect(() => {
    const measure = (): void => setSize(now())
    addEventListener('resize', measure)
    return () => removeEventListener('resize', measure)
  }, [])
  return size
}
