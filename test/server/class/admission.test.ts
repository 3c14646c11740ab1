import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { createTestSession, FakeConnection, removeStudent } from '../harness/session.ts'
import { systemClock } from '#server/infra/clock.ts'
import type { Store } from '#server/store/types.ts'
import { holdNext } from '../store/hold.ts'

let session: ClassSession
let instructor: FakeConnection
let eve: FakeConnection
beforeEach(async () => {
  session = await createTestSession({ clock: { ...systemClock, now: () => 0 } })
  instructor = await FakeConnection.instructor(session)
  await FakeConnection.student(session, 'Ada')
  eve = await FakeConnection.student(session, 'Eve')
  eve.leave()
  await instructor.command({ kind: 'brief' })
})
afterEach(() => session.dispose())

describe('a returning student whose seat assignment is pending', () => {
  test('is refused if removed from the roster in the meantime', async () => {
    const write = holdNext(session.store as Store, 'updateBody')
    const removed = removeStudent(session, eve.id)
    await write.reached
    const rejoined = eve.rejoin()
    write.release()
    await expect(rejoined).rejects.toMatchObject({ code: JOIN_ERROR_CODES.badToken })
    await removed
    expect([seatOf(session.record, eve.id), session.connectedIds.has(eve.id)]).toEqual([null, false])
  })

  test('is refused if the class closed in the meantime', async () => {
    const closed = instructor.command({ kind: 'close' })
    await expect(eve.rejoin()).rejects.toMatchObject({ code: JOIN_ERROR_CODES.ended })
    expect(await closed).toBeNull()
  })
})
