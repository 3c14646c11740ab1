import { signal } from '@preact/signals'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RoomConnection } from '../../link/room/connection.ts'
import { createStudentSession } from './student-session.ts'
import type { StudentSession } from './student-session.ts'

/** Returns a connection that sends nothing and refuses every request. */
function createNullConnection(lobby: RoomConnection['lobby']): RoomConnection {
  return {
    state: signal('live' as const),
    refusal: signal(null),
    refusedBy: signal(null),
    blocked: signal(false),
    busy: signal(false),
    proxyError: signal(null),
    rttMs: signal(null),
    lobby,
    request: async () => ({ ok: false, reason: '' }),
    resync: () => undefined,
    inspectNode: () => undefined,
    watchCluster: () => undefined,
    close: () => undefined,
  }
}

/**
 * Creates a student's page state for somebody else to look at. `studentId` names the seat in `lobby`. The caller feeds
 * it through `student.handlers`, and must close it.
 */
export function createReadOnlySession(
  mission: Mission,
  lobby: RoomConnection['lobby'],
  studentId: string,
  now: () => number,
): StudentSession {
  const session = createStudentSession({
    code: '',
    ownName: () => '',
    onWelcome: () => undefined,
    missionOf: () => mission,
    now,
    link: () => createNullConnection(lobby),
  })
  session.student.handlers.welcome?.({ student: studentId, token: '', nextSeq: 1 })
  return session
}
