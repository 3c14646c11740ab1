import type { Mission } from '#shared/sim/model/mission.ts'
import type { RoomConnection } from '../../room/connection.ts'
import { createNullConnection } from '../../room/null-connection.ts'
import { createStudentSession } from './student-session.ts'
import type { StudentSession } from './student-session.ts'

/**
 * Creates a student's page state for somebody else to look at. `studentId` names the seat in `lobby`. The caller feeds
 * it through `student.handlers`, and must close it.
 */
export function createReadOnlySession(
  mission: Mission,
  lobby: RoomConnection['lobby'],
  studentId: string,
  now: () => number,
  animationNow = now,
): StudentSession {
  const session = createStudentSession({
    code: '',
    ownName: () => '',
    onWelcome: () => undefined,
    missionOf: () => mission,
    now,
    animationNow,
    link: () => createNullConnection(lobby),
  })
  session.student.handlers.welcome?.({ student: studentId, token: '', nextSeq: 1 })
  return session
}
