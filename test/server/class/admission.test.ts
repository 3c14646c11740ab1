import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { createTestSession, FakePage } from '../harness/session.ts'
import { systemClock } from '#server/infra/clock.ts'

let session: ClassSession
let instructor: FakePage
let eve: FakePage
beforeEach(async () => {
  session = await createTestSession({ clock: { ...systemClock, now: () => 0 } })
  instructor = await FakePage.instructor(session)
  await FakePage.student(session, 'Ada')
  eve = await FakePage.student(session, 'Eve')
  eve.leave()
  await instructor.command({ kind: 'brief' })
})
afterEach(() => session.dispose())

describe('a returning student whose seat assignment is pending', () => {
  test('is refused if removed from the roster in the meantime', async () => {
    const removed = instructor.command({ kind: 'remove', student: eve.id })
    await expect(eve.rejoin()).rejects.toMatchObject({ code: JOIN_ERROR_CODES.badToken })
    expect([await removed, seatOf(session.record, eve.id), session.connectedIds.has(eve.id)]).toEqual([
      null,
      null,
      false,
    ])
  })

  test('is refused if the class closed in the meantime', async () => {
    const closed = instructor.command({ kind: 'close' })
    await expect(eve.rejoin()).rejects.toMatchObject({ code: JOIN_ERROR_CODES.ended })
    expect(await closed).toBeNull()
  })
})
