import { describe, expect, onTestFinished, test } from 'vitest'
import { ROSTER_SIZE_MAX } from '#shared/classroom/limits.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import { TABLE_LIFETIME_MS, tablesOf } from '#shared/classroom/tables.ts'
import { textOf } from '../harness/classroom.ts'
import { createTestSession, FakeConnection, removeStudent } from '../harness/session.ts'

/** Creates a class whose three students fill one cluster. */
async function createClass(options: Parameters<typeof createTestSession>[0] = {}) {
  const session = await createTestSession(options)
  onTestFinished(() => session.dispose())
  const instructor = await FakeConnection.instructor(session)
  const join = (name: string) => FakeConnection.student(session, name)
  const students = { ana: await join('Ana'), ben: await join('Ben'), chen: await join('Chen') }
  const startRound = async (): Promise<void> => {
    await instructor.command({ kind: 'set-up', missionId: 'election', level: 'L0', clusterSize: 3 })
    await instructor.command({ kind: 'brief' })
    await instructor.command({ kind: 'start', chaos: false })
  }
  return { session, instructor, join, startRound, ...students }
}

describe('a table number', () => {
  test('survives a reconnect, but not the night', async () => {
    let nowMs = 1_000
    const { session, ana, ben } = await createClass({ wallMs: () => nowMs })
    await ana.chooseTable(7)
    nowMs += TABLE_LIFETIME_MS - 1
    await ben.chooseTable(8)
    await ana.rejoin()
    expect([...tablesOf(session.record).values()]).toEqual([7, 8])
    nowMs += 1
    await ben.rejoin()
    expect([...tablesOf(session.record).values()]).toEqual([8])
  })

  test('can be changed ten times a minute by each student', async () => {
    const { ana, ben } = await createClass()
    const replies = await Promise.all(Array.from({ length: 11 }, (_, n) => ana.chooseTable(n + 1)))
    expect(replies.filter(reply => reply !== null)).toEqual([textOf({ code: 'too-many-requests' })])
    expect(await ben.chooseTable(1)).toBeNull()
  })
})

describe('a student who drops out of a round', () => {
  test('gets their node back after a latecomer has come, and is credited with it', async () => {
    const { session, join, startRound, ana, ben, chen } = await createClass({ gracePeriodMs: 1 })
    await startRound()
    ana.leave()
    await expect.poll(() => session.round?.playedBy(0, 0)).toBe('bot')
    const late = await join('Late')
    expect(await late.act({ kind: 'start-election' })).toBe(textOf({ code: 'no-round' }))
    await ana.rejoin()
    expect(await ana.act({ kind: 'start-election' })).toBeNull()
    expect(seatingOf(session.record, 1)?.clusters).toEqual([[ana.id, ben.id, chen.id]])
  })

  test('does not lose a node that they have played to a listed student, even if the roster is full', async () => {
    const { session, startRound, ben, chen } = await createClass()
    await startRound()
    await chen.act({ kind: 'start-election' })
    chen.leave()
    const crowd = Array.from({ length: ROSTER_SIZE_MAX }, (_, n) => ({ id: `s${n}`, name: '', tokenHash: '' }))
    const { record } = session
    expect(session.newcomers.findDisplaceable({ ...record, students: [...record.students, ...crowd] }, 'listed')).toBe(
      ben.id,
    )
  })
})

describe('a student who waits for a node', () => {
  async function openVote() {
    const created = await createClass()
    await created.startRound()
    const late = await created.join('Late')
    await created.instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] })
    return { ...created, late, view: () => created.session.questions.viewFor({ role: 'instructor' }) }
  }

  test('counts in both votes on a question, with those who play', async () => {
    const { instructor, ana, late, view } = await openVote()
    await ana.vote(1, 0)
    await late.vote(1, 1)
    expect(view()).toMatchObject({ answerCount: 2, participantCount: 4 })
    await instructor.command({ kind: 'vote-again' })
    await late.vote(2, 0)
    expect(view()).toMatchObject({
      tally: [{ count: 1 }, { count: 0 }],
      firstVote: { tally: [{ count: 1 }, { count: 1 }] },
    })
  })

  test('counts once after getting a node during the vote', async () => {
    const { session, ana, late, view } = await openVote()
    await late.vote(1, 0)
    await removeStudent(session, ana.id)
    expect(late.received.self).toBeDefined()
    await late.vote(1, 1)
    expect(view()?.tally).toMatchObject([{ count: 0 }, { count: 1 }])
  })
})
