import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import { eyesOf } from '../../../model/replay/student-screen.ts'
import type { Player } from '../../../model/replay/player.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as all } from '../../../texts/replay.ts'
import { Round as Screen } from '../../play/round/round.tsx'
import { clockText } from '#shared/i18n/format.ts'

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
 * The screen that the node's student had at the cursor, as large as it fits. It is looked at: nothing on it can be
 * pressed, and it says whose it was to nobody, since a replay is mostly watched together.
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
    <div class="eyes" role="group" aria-label={texts.label(node, clockText(nowMs))}>
      <p class="eyes-words">
        <b>{texts.head(node)}</b> {student ? texts.student : texts.bot}
      </p>
      <div class="eyes-place" ref={place}>
        {seat !== null && width > 0 && (
          <div
            class="eyes-screen"
            // Letters as large as on a student's page, whatever the page around it has for a whole room.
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

/** A student's page is as large as this one: what its style sheets ask for is the window's size. */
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
