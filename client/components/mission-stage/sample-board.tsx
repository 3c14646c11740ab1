import { situationsOf } from '#shared/analysis/decisions/situations.ts'
import { COACH_LEVEL, createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { renameBoard } from '#shared/describe/rename-nodes.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import type { CoachedSeat } from '../../model/student/coach-lesson.ts'
import { BoardPicture } from '../stage/board-picture.tsx'

/** Returns the mission's board as it is in the coach's second lesson. */
function drawSecondLesson(mission: Mission, role: string | undefined): Board {
  const script = mission.play.coach(role)[1]?.script ?? []
  const { self } = runScript(mission, createScriptedNode(mission, role), script)
  const situation = situationsOf(mission, COACH_LEVEL, self)[0] ?? null
  return mission.play.board(self, { size: COMPACT_BOARD, situation, explored: {}, names: {} })
}

/** Shows a typical board of a mission and seat, as a still picture. */
export function SampleBoard({ mission, ownNode, role }: CoachedSeat & { mission: Mission }) {
  const board = mission.play.briefingBoard?.() ?? drawSecondLesson(mission, role)
  return <BoardPicture board={renameBoard(board, ownNode)} size={COMPACT_BOARD} />
}
