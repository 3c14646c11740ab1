import { beforeEach, describe, expect, test } from 'vitest'
import { createTestClass, expectOk, startRound, textOf, until } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer()
})

const idOf = async (page: TestPage): Promise<string> => (await page.first('welcome')).student
const seatLabels = (instructor: TestPage, cluster = 0) =>
  [...(instructor.lobby.clusters[cluster]?.seats ?? [])].map(({ name, playedBy }) => `${name}:${playedBy}`)

describe('roster commands', () => {
  test('swaps two students mid-round and sends each a snapshot of the new node', async () => {
    const { instructor, students } = await createTestClass(server.url, 2)
    const [ann, bob] = students as [TestPage, TestPage]
    expect(await instructor.command({ kind: 'move', student: await idOf(ann), cluster: 0, seat: 1 })).toMatchObject({
      ok: false,
      reason: textOf({ code: 'clusters-not-formed' }),
    })
    await startRound(instructor, 3)
    expect((await ann.first('self')).self.id).toBe('A')
    const student = await idOf(ann)
    ann.clearReceived()
    bob.clearReceived()
    await server.apply(instructor.command({ kind: 'move', student, cluster: 0, seat: 1 }))
    expect((await ann.first('self')).self.id).toBe('B')
    expect((await bob.first('self')).self.id).toBe('A')
    // No step of the new node precedes its snapshot.
    for (const page of [ann, bob])
      expect(
        page.received.findIndex(({ type }) => type === 'step') >
          page.received.findIndex(({ type }) => type === 'self') || page.all('step').length === 0,
      ).toBe(true)
    await server.apply(ann.act({ kind: 'set-timeout', timeoutMs: 33_000 }))
    const step = await ann.first('step', ({ visibleFacts }) => visibleFacts.some(fact => fact.kind === 'acted'))
    expect(step.visibleFacts.some(fact => fact.kind === 'acted')).toBe(true)
    expect(seatLabels(instructor)).toEqual(['Student 2:student', 'Student 1:student', ':bot'])
  })

  test("moves a student to a bot's seat and hands the old seat to a bot", async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    await startRound(instructor, 3)
    const student = [...instructor.lobby.clusters[0]!.seats][0]!.student
    await server.apply(instructor.command({ kind: 'move', student, cluster: 0, seat: 2 }))
    expect((await students[0]!.first('self', ({ self }) => self.id === 'C')).self.id).toBe('C')
    await server.clock.advanceUntil('the seats', () => seatLabels(instructor).join() === ':bot,:bot,Student 1:student')
    expect(await instructor.command({ kind: 'move', student, cluster: 0, seat: 7 })).toEqual({
      ok: false,
      reason: textOf({ code: 'seat-not-found' }),
    })
    expect(await instructor.command({ kind: 'move', student: 'nobody', cluster: 0, seat: 0 })).toEqual({
      ok: false,
      reason: textOf({ code: 'student-not-found' }),
    })
  })

  test('lets a bot play for a connected student until the instructor or the student ends it', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    const page = students[0]!
    const student = await idOf(page)
    expect(await instructor.command({ kind: 'bot', student, on: true })).toMatchObject({ ok: false })
    await startRound(instructor, 3)
    for (const returnSeat of [
      () => instructor.command({ kind: 'bot', student, on: false }),
      () => page.act({ kind: 'set-timeout', timeoutMs: 33_000 }),
    ]) {
      await server.apply(instructor.command({ kind: 'bot', student, on: true }))
      await server.clock.advanceUntil('the bot', () => seatLabels(instructor)[0] === 'Student 1:bot')
      await server.apply(returnSeat())
      await server.clock.advanceUntil('the student', () => seatLabels(instructor)[0] === 'Student 1:student')
    }
  })

  test("sends the instructor's message to one student or to all", async () => {
    const { instructor, students } = await createTestClass(server.url, 2)
    const [ann, bob] = students as [TestPage, TestPage]
    await expectOk(
      instructor.command({ kind: 'message', student: await idOf(ann), text: '  Look at\u0007 your disk. ' }),
    )
    expect(await ann.first('notice')).toEqual({ text: 'Look at  your disk.', kind: 'info' })
    await expectOk(instructor.command({ kind: 'message', student: null, text: 'Two minutes left.' }))
    expect(textOf(await bob.first('notice'))).toBe('Two minutes left.')
    expect(bob.all('notice')).toHaveLength(1)
    expect(await instructor.command({ kind: 'message', student: 'nobody', text: 'Hello' })).toEqual({
      ok: false,
      reason: textOf({ code: 'student-not-connected' }),
    })
    expect(await instructor.command({ kind: 'message', student: null, text: ' ' })).toMatchObject({ ok: false })
    expect(await instructor.command({ kind: 'message', student: null, text: 'x'.repeat(161) })).toMatchObject({
      ok: false,
    })
  })

  test('sends scores after the round, and during it only if live scores are enabled', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    await startRound(instructor, 3)
    await server.clock.advanceUntil('some time', () => instructor.all('times').length > 3)
    expect(students[0]!.all('result')).toEqual([])
    await expectOk(instructor.command({ kind: 'scores', live: true }))
    expect(await server.clock.advanceUntil('a score', () => students[0]!.all('result')[0])).toHaveProperty('safety')
    await expectOk(instructor.command({ kind: 'scores', live: false }))
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    expect(students[0]!.all('result').length).toBeGreaterThan(0)
  })

  test('sends no live scores in the second stage', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    await expectOk(
      instructor.command({
        kind: 'set-up',
        missionId: 'election',
        stage: 'unguided',
        level: 'L2',
        clusterSize: 5,
      }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await expectOk(instructor.command({ kind: 'scores', live: true }))
    await server.clock.advanceUntil('some time', () => instructor.all('times').length > 3)
    expect(students[0]!.all('result')).toEqual([])
  })

  test('sends instructors the result and its incidents, throttled and only on change', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    await startRound(instructor, 3, false, { level: 'L2' })
    await server.apply(students[0]!.act({ kind: 'start-election' }))
    await server.apply(students[0]!.act({ kind: 'become-leader' }))
    const update = await server.clock.advanceUntil('the incident', () =>
      instructor.all('clusterResult').find(({ incidents }) => incidents?.length),
    )
    expect(update.incidents).toMatchObject([{ node: 'A', decision: { action: { kind: 'become-leader' } } }])
    expect(update.result).toMatchObject({ safety: { causes: 1 }, moves: { wrong: 1 } })
    const timeUpdates = instructor.all('times').length
    await server.clock.advanceUntil('more time updates', () => instructor.all('times').length > timeUpdates + 2)
    const updates = instructor.all('clusterResult')
    expect(updates.filter(other => other !== update).length).toBeLessThanOrEqual(instructor.all('times').length)
    expect(new Set(updates.map(item => JSON.stringify(item))).size).toBe(updates.length)
    expect(updates.filter(({ incidents }) => incidents !== undefined)).toEqual([update])
    expect(students[0]!.all('clusterResult')).toEqual([])
  })
})
