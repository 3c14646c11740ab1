import { useEffect, useMemo } from 'preact/hooks'
import type { NodeId } from '#shared/sim/model/types.ts'
import { replayStudentScreen } from '../../../model/replay/student-screen.ts'
import type { CursorViewProps } from './use-cursor.ts'
import { texts as all } from '#text/replay'
import { ScaledScreen } from '../../../screens/round/scaled-screen.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.eyes

interface StudentScreenProps extends CursorViewProps {
  node: NodeId
  isStudent: boolean
}

/**
 * Shows the screen that the node's student had at the cursor, scaled to fit. It is inert, and anonymous because replays
 * are usually watched in a group.
 */
export function StudentScreen({ round, node, isStudent, cursor: { player, playing, nowMs } }: StudentScreenProps) {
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
      <ScaledScreen game={screenReplay.game} lobby={screenReplay.lobby()} theme="dark" />
    </div>
  )
}
