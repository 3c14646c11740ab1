import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { createTestSession, FakeConnection, removeStudent } from '../harness/session.ts'

/** Tests how idle students are reported, replaced by a bot and given their node back. */

describe('idle students', () => {
  let session: ClassSession
  let instructor: FakeConnection
  beforeEach(async () => {
    vi.useFakeTimers()
    session = await createTestSession({ newSeed: () => 7 })
    instructor = await FakeConnection.instructor(session)
  })
  afterEach(async () => {
    vi.useRealTimers()
    await session.dispose()
  })

  const expectCommandOk = async (command: InstructorCommand): Promise<void> =>
    expect(await instructor.command(command)).toBeNull()
  async function play(names: readonly string[], clusterSize = 3): Promise<FakeConnection[]> {
    const students: FakeConnection[] = []
    for (const name of names) students.push(await FakeConnection.student(session, name))
    await expectCommandOk({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize })
    await expectCommandOk({ kind: 'brief' })
    await expectCommandOk({ kind: 'start', chaos: false })
    return students
  }
  /** Advances fake time until the condition holds. */
  async function until(what: string, condition: () => boolean): Promise<void> {
    for (let seconds = 0; !condition(); seconds++) {
      if (seconds > 200) throw new Error(`waited in vain for ${what}`)
      await advanceSeconds(1)
    }
  }
  const advanceSeconds = (seconds: number): Promise<unknown> => vi.advanceTimersByTimeAsync(seconds * 1_000)
  const players = (): string =>
    (session.record.clusters[0]?.seats ?? []).map((_, seat) => session.round?.playedBy(0, seat)).join(' ')
  const idle = () => instructor.received.idle?.at(-1)?.seats ?? []

  test('hands idle nodes to bots after 30 s, so that clients are served', async () => {
    await play(['Ann', 'Ben', 'Cho'])
    expect(players()).toBe('student student student')
    // The first election timeout fires after 18 s or more.
    await advanceSeconds(100)
    expect(players()).toContain('bot')
    await advanceSeconds(100)
    const facts = session.round?.clusters[0]?.facts ?? []
    expect(facts.filter(({ kind }) => kind === 'replied').length).toBeGreaterThan(3)
  })

  test('reports an idle student to the instructor after 10 s, until the student acts', async () => {
    const [ann] = await play(['Ann'], 5)
    await expectCommandOk({ kind: 'stand-in', afterS: 0 })
    // The bots start an election and request Ann's vote.
    await until('somebody idle', () => idle().length > 0)
    expect(idle()).toMatchObject([{ cluster: 0, seat: 0, idleMs: 10_000 }])
    expect(session.round?.clusters[0]?.mission.protocol.rules).toHaveProperty(idle()[0]?.rule ?? '')
    await until('twenty seconds', () => idle()[0]?.idleMs === 20_000)
    expect(players()).toBe('student bot bot bot bot')
    expect(await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })).toBeNull()
    await advanceSeconds(1)
    expect(idle()).toEqual([])
  })

  test("replaces idle students after 15 s while a start position's plan waits, unless stand-ins are off", async () => {
    for (const name of ['Ann', 'Ben', 'Cho', 'Dev', 'Eve']) await FakeConnection.student(session, name)
    const isHealed = (): boolean => session.round?.clusters[0]?.sim.hasReached('new-term-on-majority') === true
    for (const afterS of [120, 0]) {
      await expectCommandOk({ kind: 'stand-in', afterS })
      await expectCommandOk({
        kind: 'set-up',
        missionId: 'replicated-log',
        level: 'L2',
        clusterSize: 5,
        position: 'figure-8',
      })
      await expectCommandOk({ kind: 'brief' })
      await expectCommandOk({ kind: 'start', chaos: true })
      await advanceSeconds(90)
      expect(isHealed()).toBe(afterS > 0)
      await expectCommandOk({ kind: 'end' })
      await advanceSeconds(2)
    }
  })

  test('accumulates idle time across client timeouts until the student acts', async () => {
    const [ann] = await play(['Ann'], 5)
    await expectCommandOk({ kind: 'stand-in', afterS: 120 })
    const timeouts = (): number =>
      session.round?.clusters[0]?.facts.filter(({ kind }) => kind === 'expired').length ?? 0
    await until('a client who leaves', () => timeouts() > 0 && idle().length > 0)
    const before = idle()[0]?.idleMs ?? 0
    await until('the next', () => (idle()[0]?.idleMs ?? 0) > before)
    await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })
    await advanceSeconds(5)
    expect(idle()).toEqual([])
  })

  test('returns the node to the student on their next action, and applies that action', async () => {
    const [ann] = await play(['Ann'], 5)
    await until('the bot', () => players().startsWith('bot'))
    expect(await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })).toBeNull()
    await advanceSeconds(1)
    expect(players()).toMatch(/^student/)
    const own = session.round?.clusters[0]?.facts.filter(fact => fact.kind === 'acted' && fact.rule === null) ?? []
    expect(own).toMatchObject([{ node: 'A', action: { kind: 'set-timeout', timeoutMs: 33_000 } }])
  })

  test("ends an instructor's stand-in when the student plays or the next round starts", async () => {
    const [ann] = await play(['Ann'])
    const bot = { kind: 'bot', student: ann!.id, on: true } as const
    await expectCommandOk(bot)
    await advanceSeconds(1)
    expect(players()).toMatch(/^bot/)
    expect(await ann?.play()).toBeNull()
    await advanceSeconds(1)
    expect(players()).toMatch(/^student/)
    await expectCommandOk(bot)
    await expectCommandOk({ kind: 'end' })
    await until('the end', () => session.record.phase === 'debrief')
    await expectCommandOk({ kind: 'brief' })
    await expectCommandOk({ kind: 'start', chaos: false })
    expect(players()).toMatch(/^student/)
    expect(await ann?.act({ kind: 'set-timeout', timeoutMs: 33_000 })).toBeNull()
  })

  test('does not count time while the node or the round is paused', async () => {
    await play(['Ann'])
    await expectCommandOk({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 45_000 })
    await advanceSeconds(44)
    expect([players(), idle()]).toEqual(['student bot bot', []])
    await expectCommandOk({ kind: 'pause' })
    await advanceSeconds(300)
    expect([players(), idle()]).toEqual(['student bot bot', []])
  })

  test.each([1, 16, 120])('keeps the seat of a student who is away for %i s while a latecomer waits', async awayS => {
    const [ann] = await play(['Ann', 'Ben', 'Cho'])
    ann?.leave()
    await advanceSeconds(awayS)
    const dan = await FakeConnection.student(session, 'Dan')
    await ann?.rejoin()
    await advanceSeconds(1)
    expect(players()).toMatch(/^student/)
    expect(seatingOf(session.record, 1)?.clusters[0]?.[0]).toBe(ann?.id)
    expect(dan.received.self).toBeUndefined()
  })

  test('seats a waiting student when a practice round ends', async () => {
    await play(['Ann', 'Ben', 'Cho'])
    await session.recordStore.change(record => ({ ok: true, record: { ...record, practiceRounds: [1] } }))
    const dan = await FakeConnection.student(session, 'Dan')
    await expectCommandOk({ kind: 'end' })
    await until('the briefing', () => session.record.phase === 'briefing')
    await session.recordStore.settled()
    expect(session.record.clusters[1]?.seats).toContain(dan.id)
  })

  test('seats a student who joins during the briefing, in a new cluster if necessary', async () => {
    for (const name of ['Ann', 'Ben', 'Cho']) await FakeConnection.student(session, name)
    await expectCommandOk({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 })
    await expectCommandOk({ kind: 'brief' })
    const dan = await FakeConnection.student(session, 'Dan')
    expect(session.record.clusters.map(({ seats }) => seats.includes(dan.id))).toEqual([false, true])
  })

  const setTimeoutTo = (timeoutMs: number) => ({ kind: 'set-timeout', timeoutMs })
  const facts = () => session.round?.clusters[0]?.facts ?? []

  test('serves clients when three of five are idle, and returns each node with one action', async () => {
    const three = await play(['Ann', 'Ben', 'Cho'], 5)
    await until('three stand-ins', () => players() === 'bot bot bot bot bot')
    await advanceSeconds(60)
    expect(facts().filter(({ kind }) => kind === 'replied').length).toBeGreaterThan(5)
    expect(idle().map(({ hasStandIn }) => hasStandIn)).toEqual([true, true, true])
    for (const student of three) expect(await student.act(setTimeoutTo(33_000))).toBeNull()
    await advanceSeconds(1)
    expect(players()).toBe('student student student bot bot')
  })

  test('does not call five students who do nothing safe for what their stand-ins serve', async () => {
    await play(['Ann', 'Ben', 'Cho', 'Dan', 'Eve'], 5)
    await advanceSeconds(302)
    const { result } = session.scores.projectorView(0)
    expect(result?.safety).toMatchObject({ causes: 0, isExercised: true, isUnattended: true })
    expect(session.round?.clusters[0]?.results.result().moves.right).toBe(0)
    expect(result?.availability.served).toBeGreaterThan(5)
  })

  test('applies two actions in order when they arrive together with the stand-in', async () => {
    const [ann] = await play(['Ann'])
    session.seats.startStandIn(ann!.id)
    await Promise.all([ann!.act(setTimeoutTo(31_000)), ann!.act(setTimeoutTo(32_000))])
    await advanceSeconds(1)
    expect(players()).toMatch(/^student/)
    expect(facts().flatMap(fact => (fact.kind === 'acted' && fact.rule === null ? [fact.action] : []))).toEqual(
      [31_000, 32_000].map(setTimeoutTo),
    )
  })

  test.each(['bot', 'stand-in'] as const)(
    'leaves a node with its student after the instructor returns it with "%s"',
    async kind => {
      const [ann] = await play(['Ann'], 5)
      await until('the bot', () => players().startsWith('bot'))
      await expectCommandOk(kind === 'bot' ? { kind, student: ann!.id, on: false } : { kind, afterS: 0 })
      await advanceSeconds(10)
      expect(players()).toMatch(/^student/)
    },
  )

  test("keeps an idle student's seat and idle entry across a reload", async () => {
    const [ann] = await play(['Ann'], 5)
    await until('the bot', () => players().startsWith('bot'))
    ann?.leave()
    await advanceSeconds(2)
    await ann?.rejoin()
    await advanceSeconds(2)
    expect(idle()).toMatchObject([{ seat: 0, hasStandIn: true }])
  })

  test("gives a removed student's seat to a latecomer, resets its decision quality and notifies the instructor", async () => {
    const [ann] = await play(['Ann', 'Ben', 'Cho'])
    const decisionCount = (): number => session.round?.clusters[0]?.results.quality.result()[0]?.decisions.length ?? 0
    await until('a decision', () => decisionCount() > 0)
    const dan = await FakeConnection.student(session, 'Dan')
    await removeStudent(session, ann!.id)
    await advanceSeconds(1)
    expect(dan.received.self?.[0]?.self.id).toBe('A')
    expect(decisionCount()).toBe(0)
    expect(instructor.received.notice?.at(-1)).toMatchObject({
      reason: { code: 'latecomer-seated', name: 'Dan', node: 'A', cluster: 'Heron' },
    })
  })

  test('resets idle time in the next round', async () => {
    await play(['Ann'], 5)
    await until('somebody idle', () => idle().length > 0)
    await expectCommandOk({ kind: 'end' })
    await until('the end', () => session.record.phase === 'debrief')
    await expectCommandOk({ kind: 'brief' })
    await expectCommandOk({ kind: 'start', chaos: false })
    await advanceSeconds(2)
    expect(idle()).toEqual([])
  })
})
