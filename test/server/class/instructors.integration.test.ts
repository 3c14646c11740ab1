import { beforeEach, describe, expect, test } from 'vitest'
import { SERVICE_INTERVAL_MS } from '#shared/analysis/class-service.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, factsOf, joinAt, startRound, textOf, until } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer()
})

const fetchProjectorView = async (
  code: string,
  key: string,
): Promise<{ status: number; body: ProjectorView & { error?: string }; text: string }> => {
  const response = await fetch(`${server.url}/api/projector/${code}`, { headers: { authorization: `Bearer ${key}` } })
  const text = await response.text()
  return { status: response.status, body: JSON.parse(text) as ProjectorView, text }
}

describe('several instructor pages', () => {
  test('lets two devices run one class without replacing each other', async () => {
    const { opened, instructor, students } = await createTestClass(server.url, 2)
    const tablet = await joinAt(server.url, opened.code, {
      role: 'instructor',
      secret: opened.secret,
      device: 'tablet',
    })
    expect((await instructor.first('instructors', ({ pages }) => pages === 2)).pages).toBe(2)
    await startRound(instructor, 3)
    // Sequence numbers are per device, so both start at 1.
    await server.apply(
      tablet.command({ kind: 'fault', cluster: null, type: 'crash', params: { nodes: ['A'] }, durationMs: 20_000 }, 1),
    )
    await server.apply(
      instructor.command({ kind: 'fault', cluster: null, type: 'crash', params: { nodes: ['B'] }, durationMs: 20_000 }),
    )
    const ids = await server.clock.advanceUntil('both faults', () => {
      const started = factsOf(instructor, 0).flatMap(fact => (fact.kind === 'fault-started' ? [fact.fault] : []))
      return started.length === 2 ? started : undefined
    })
    expect(new Set(ids).size).toBe(2)
    await server.clock.advanceUntil('the same facts on the tablet', () =>
      factsOf(tablet, 0).some(fact => fact.kind === 'fault-started' && fact.fault === ids[1]),
    )
    // A resent command is not applied again.
    tablet.room.send('command', {
      seq: 1,
      command: { kind: 'fault', cluster: null, type: 'crash', params: { nodes: ['A'] }, durationMs: 20_000 },
    })
    await until('the second answer', () => tablet.all('ack').filter(({ seq }) => seq === 1).length === 2)
    expect(factsOf(instructor, 0).filter(fact => fact.kind === 'fault-started')).toHaveLength(2)
    await tablet.leave()
    expect((await instructor.first('instructors', ({ pages }) => pages === 1)).pages).toBe(1)
    expect(instructor.closed).toBeNull()
    // The same device replaces its earlier page and continues its sequence numbers.
    const again = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret, device: 'tablet' })
    expect((await again.first('instructorWelcome')).nextSeq).toBe(2)
    const newer = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret, device: 'tablet' })
    await until('the older page to be closed', () => again.closed)
    expect(again.closed?.code).toBe(4010)
    expect(newer.closed).toBeNull()
    expect(students.every(page => page.all('instructors').length === 0)).toBe(true)
  })

  test('lets a co-instructor do everything but close the class, and sends them no keys', async () => {
    const { opened, instructor } = await createTestClass(server.url, 1)
    const { links } = await instructor.first('instructorWelcome')
    if (links === null) throw new Error('the host was told no keys')
    const co = await joinAt(server.url, opened.code, { role: 'instructor', secret: links.coInstructor, device: 'co' })
    expect((await co.first('instructorWelcome')).links).toBeNull()
    await startRound(co, 3)
    await server.apply(co.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    expect(await co.command({ kind: 'close' })).toEqual({
      ok: false,
      reason: textOf({ code: 'only-owner-ends-class' }),
    })
    await expect(
      joinAt(server.url, opened.code, { role: 'instructor', secret: links.projector }),
    ).rejects.toMatchObject({
      code: 403,
    })
    expect(new Set([opened.secret, links.coInstructor, links.projector]).size).toBe(3)
    await expectOk(instructor.command({ kind: 'close' }))
  })

  test('does not set back the round timer when a page joins mid-round', async () => {
    const {
      opened,
      instructor,
      students: [student],
    } = await createTestClass(server.url, 1)
    await startRound(instructor, 3)
    await server.clock.advance(700)
    const { lobby } = await joinAt(server.url, opened.code, {
      role: 'instructor',
      secret: opened.secret,
      device: 'late',
    })
    const { elapsedMs } = lobby
    expect(elapsedMs).toBeGreaterThan(0)
    await until("the same time at the student's page", () => student?.lobby.elapsedMs === elapsedMs)
    await server.apply(instructor.command({ kind: 'end' }))
  })
})

describe('the projector view', () => {
  test('never shows names, and hides safety and violations until the round ends', async () => {
    const { opened, instructor } = await createTestClass(server.url, 2)
    const key = (await instructor.first('instructorWelcome')).links?.projector ?? ''
    const lobby = await fetchProjectorView(opened.code, key)
    expect(lobby).toMatchObject({
      status: 200,
      body: { phase: 'lobby', connectedCount: 2, clusters: [{ availability: null, result: null }], question: null },
    })
    expect(lobby.body.clusters[0]?.seats.map(({ connected }) => connected)).toEqual([true, true, false, false, false])
    await startRound(instructor, 5, false, { level: 'L2' })
    // A partition can leave two leaders of different terms serving, a violation that must stay hidden.
    await server.apply(
      instructor.command({
        kind: 'fault',
        cluster: null,
        type: 'partition',
        params: { side: ['A'] },
        durationMs: null,
      }),
    )
    // The arrival times of clients depend on the seed.
    await server.clock.advanceUntil(
      'some clients',
      async () => ((await fetchProjectorView(opened.code, key)).body.service?.unserved ?? 0) > 2,
      SERVICE_INTERVAL_MS,
    )
    const live = await fetchProjectorView(opened.code, key)
    expect(live.body).toMatchObject({ clusters: [{ result: null }], service: { streak: null } })
    expect(live.text).not.toMatch(/Student|secret|token|seed/)
    await expectOk(instructor.command({ kind: 'scores', live: true }))
    expect((await fetchProjectorView(opened.code, key)).body.clusters[0]?.result).toMatchObject({
      safety: { causes: 0 },
      addedFaultCount: 0,
    })
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    const after = await fetchProjectorView(opened.code, key)
    expect(after.body.clusters[0]?.result).toMatchObject({ addedFaultCount: 1 })
    expect(after.text).not.toMatch(/Student/)
  })

  test('accepts both instructor keys and refuses wrong keys', async () => {
    const { opened, instructor } = await createTestClass(server.url, 1)
    const { links } = await instructor.first('instructorWelcome')
    expect((await fetchProjectorView(opened.code, opened.secret)).status).toBe(200)
    expect((await fetchProjectorView(opened.code, links?.coInstructor ?? '')).status).toBe(200)
    expect(await fetchProjectorView(opened.code, 'guess')).toMatchObject({
      status: 403,
      body: { reason: { code: 'wrong-projector-key' } },
    })
    expect((await fetchProjectorView(opened.code, '')).status).toBe(403)
    expect((await fetchProjectorView('AAAAAA', links?.projector ?? '')).status).toBe(404)
    expect((await fetchProjectorView('..%2F..', 'x')).status).toBe(404)
  })
})
