import { useEffect, useRef, useState } from 'preact/hooks'
import { useSize } from '../../components/hooks/use-size.ts'
import type { Theme } from '../../storage/seats.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'
import type { LobbyView } from '../../room/lobby-view.ts'
import { RoundScreen } from './round.tsx'
import './scaled-screen.css'

/** Shows a student's screen to somebody else: inert, and scaled to fit its container. */
export function ScaledScreen({ game, lobby, theme }: { game: StudentSession; lobby: LobbyView; theme: Theme }) {
  const container = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(container)
  useEffect(() => {
    game.theme.value = theme
  }, [game, theme])
  const page = usePageSize()
  const scale = Math.min(1, width / page.width, height / page.height)
  const seat = game.student.round.seat.value
  return (
    <div class="eyes-place" ref={container}>
      {seat !== null && width > 0 && (
        <div
          class="eyes-screen"
          data-theme={theme}
          inert
          style={{
            width: `${page.width}px`,
            height: `${page.height}px`,
            transform: `translateX(${(width - page.width * scale) / 2}px) scale(${scale})`,
          }}
        >
          <RoundScreen game={game} lobby={lobby} seat={seat} isReadOnly />
        </div>
      )}
    </div>
  )
}

/**
 * Returns the window size. The student page must be laid out at that size, because its styles depend on the viewport.
 */
function usePageSize(): { width: number; height: number } {
  const readSize = (): { width: number; height: number } => ({ width: innerWidth, height: innerHeight })
  const [size, setSize] = useState(readSize)
  useWindowEvent('resize', () => setSize(readSize()))
  return size
}
