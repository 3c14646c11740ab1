import { parseCachedFacts } from '#shared/recording/cached-facts.ts'
import { beforeEach, describe, expect, test } from 'vitest'
import { decodeRecording } from '#shared/recording/format.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import {
  createTestClass,
  expectOk,
  formatRejection,
  joinAt,
  openClassAt,
  removeStudentAt,
  startRound,
  textOf,
  until,
} from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'

let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer({ gracePeriodMs: 150 })
})

const factsOf = (instructor: Awaited<ReturnType<typeof createTestClass>>['instructor'], cluster = 0) =>
  instructor
    .all('facts')
    .filter(item => item.cluster === cluster)
    .flatMap(item => item.facts)

describe('the class lifecycle', () => {
  test('goes through lobby, briefing, round and debrief, keeps seats for the next round, and closes', async () => {
    const { opened, instructor, students } = await createTestClass(server.url, 3)
    const summary = (await (await fetch(`${server.url}/api/classes/${opened.code}`)).json()) as object
    expect(summary).toMatchObject({
      code: opened.code,
      title: 'Distributed systems',
      connectedCount: 3,
      phase: 'lobby',
    })
    await startRound(instructor)
    expect(instructor.lobby.phase).toBe('round')
    const ada = students[0]!
    const self = await ada.first('self')
    expect(self).toMatchObject({ round: 1, mission: 'election', level: 'L0', frozen: false, crashed: null })
    await server.apply(ada.act({ kind: 'start-election' }))
    const step = await ada.first('step', item => item.visibleFacts.some(fact => fact.kind === 'acted'))
    expect(step.patch).toContainEqual({ op: 'replace', path: '/memory/role', value: 'candidate' })
    await server.clock.advanceUntil('the instructor sees it', () =>
      factsOf(instructor).some(fact => fact.kind === 'acted' && fact.rule === null),
    )
    await server.apply(instructor.command({ kind: 'end' }))
    const mine = await ada.first('recordings')
    expect(mine).toMatchObject({ round: 1, recordings: [{ cluster: 0, name: 'Heron' }] })
    const text = await (await fetch(`${server.url}/api/recordings/${mine.recordings[0]!.id}`)).text()
    const decoded = decodeRecording(
      text,
      () => null,
      () => null,
    )
    expect(decoded).toMatchObject({ ok: true, damage: null })
    const entries = decoded.ok ? decoded.recording.entries : []
    expect(entries.map(entry => (entry.t === 'input' ? entry.input.kind : entry.t))).toEqual(
      expect.arrayContaining(['speed', 'act', 'end', 'watermark', 'closed']),
    )
    expect(text).not.toContain('Student 1')
    // The facts are stored with the recording, so that another version can display the round.
    const storedFacts = await (await fetch(`${server.url}/api/recordings/${mine.recordings[0]!.id}/facts`)).text()
    const readable = parseRecording(text)
    if (!readable.ok) throw new Error(readable.error)
    const facts = parseCachedFacts(storedFacts, readable.recording.header)
    expect(facts).toEqual(replay(readable.recording).facts)
    expect((await fetch(`${server.url}/api/recordings/nobody/facts`)).status).toBe(404)

    const seatsBefore = instructor.lobby.clusters[0]!.seats.map(seat => seat.student)
    await startRound(instructor)
    expect(instructor.lobby.round).toBe(2)
    expect(instructor.lobby.clusters[0]!.seats.map(seat => seat.student)).toEqual(seatsBefore)
    expect(await instructor.command({ kind: 'close' })).toMatchObject({ ok: false })
    await server.apply(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await expectOk(instructor.command({ kind: 'close' }))
    expect(await until('the end', () => ada.closed)).toEqual({ code: 4103, reason: textOf({ code: 'class-ended' }) })
    await expect(joinAt(server.url, opened.code, { role: 'student', name: 'Late' })).rejects.toMatchObject({
      code: 410,
      message: textOf({ code: 'class-ended' }),
    })
    expect(await (await fetch(`${server.url}/api/classes/${opened.code}`)).json()).toMatchObject({ phase: 'closed' })
  })

  test('spreads students over clusters and fills the remaining seats with bots', async () => {
    const { instructor, students } = await createTestClass(server.url, 4)
    await startRound(instructor, 3)
    const clusters = instructor.lobby.clusters.map(item => item.seats.map(seat => seat.playedBy))
    expect(clusters).toEqual([
      ['student', 'student', 'bot'],
      ['student', 'student', 'bot'],
    ])
    const nodes = await Promise.all(students.map(async item => (await item.first('self')).self.id))
    expect(nodes.sort()).toEqual(['A', 'A', 'B', 'B'])
    await server.apply(instructor.command({ kind: 'end' }))
    const instructorView = await instructor.first('recordings')
    expect(instructorView.recordings).toHaveLength(2)
    for (const student of students) expect((await student.first('recordings')).recordings).toHaveLength(1)
  })

  test("gives a latecomer a bot's seat in the cluster with the fewest students, or lets them wait", async () => {
    const { opened, instructor } = await createTestClass(server.url, 5)
    await startRound(instructor, 3)
    const late = await joinAt(server.url, opened.code, { role: 'student', name: 'Late' })
    expect((await late.first('self')).self.id).toBe('C')
    await server.clock.advanceUntil(
      'the bot gives way',
      () => instructor.lobby.clusters[1]?.seats[2]?.playedBy === 'student',
    )
    await joinAt(server.url, opened.code, { role: 'student', name: 'Too late' })
    await expect.poll(() => instructor.lobby.waiting.toJSON()).toMatchObject([{ name: 'Too late' }])
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('removes a student from the lobby immediately', async () => {
    const { opened, instructor, students } = await createTestClass(server.url, 2)
    await removeStudentAt(server.url, opened, (await students[1]!.first('welcome')).student)
    await server.clock.advanceUntil('one is left', () => instructor.lobby.here === 1)
    expect(instructor.lobby.clusters[0]!.seats.filter(seat => seat.student !== '')).toHaveLength(1)
  })

  test("hands a disconnected student's seat to a bot after the grace period, and back on return", async () => {
    const { opened, instructor, students } = await createTestClass(server.url, 2)
    await startRound(instructor, 3)
    const token = (await students[0]!.first('welcome')).token
    await students[0]!.leave()
    expect(instructor.lobby.clusters[0]!.seats[0]!.playedBy).toBe('student')
    await server.clock.advanceUntil('the bot', () => instructor.lobby.clusters[0]?.seats[0]?.playedBy === 'bot')
    const again = await joinAt(server.url, opened.code, { role: 'student', name: 'Student 1', token })
    expect((await again.first('self')).self.id).toBe('A')
    await server.clock.advanceUntil('the student', () => instructor.lobby.clusters[0]?.seats[0]?.playedBy === 'student')
    const changes = (): string[] =>
      factsOf(instructor).flatMap(fact => (fact.kind === 'seat-changed' ? [`${fact.node} ${fact.playedBy}`] : []))
    await expect.poll(changes).toEqual(['A bot', 'A student'])
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('lets a second tab replace the first, which is notified and closed', async () => {
    const { opened, instructor, students } = await createTestClass(server.url, 1)
    const token = (await students[0]!.first('welcome')).token
    const second = await joinAt(server.url, opened.code, { role: 'student', name: 'x', token })
    expect(await until('the first tab', () => students[0]!.closed)).toMatchObject({ code: 4100 })
    expect(await students[0]!.first('notice')).toMatchObject({ reason: { code: 'seat-replaced' } })
    await startRound(instructor, 3)
    expect((await second.first('self')).self.id).toBe('A')
    expect(instructor.lobby.clusters[0]!.seats[0]).toMatchObject({ name: 'Student 1', here: true })
    const otherInstructor = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    expect(await until('the first instructor view', () => instructor.closed)).toMatchObject({ code: 4100 })
    expect((await otherInstructor.first('instructorView')).clusters).toHaveLength(1)
    await server.apply(otherInstructor.command({ kind: 'end' }))
  })

  test('refuses an automatic reconnect while the student is connected from another page', async () => {
    const { opened, students } = await createTestClass(server.url, 1)
    const { token } = await students[0]!.first('welcome')
    const join = (pageLoadId: string, isReconnect?: true): Promise<TestPage> =>
      joinAt(server.url, opened.code, {
        role: 'student',
        name: 'x',
        token,
        pageLoadId,
        ...(isReconnect === undefined ? {} : { isReconnect }),
      })
    const used = await join('new1')
    await expect(join('old1', true)).rejects.toMatchObject({ code: JOIN_ERROR_CODES.replaced })
    expect(used.closed).toBeNull()
    // The same page load may replace its own half-open connection, and a deliberate join replaces any.
    const again = await join('new1', true)
    expect(await until('the line that hung', () => used.closed)).toMatchObject({ code: 4010 })
    await join('old2')
    expect(await until('the other laptop', () => again.closed)).toMatchObject({ code: 4100 })
  })

  test('acknowledges a repeated sequence number again but applies it once', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    await startRound(instructor, 3)
    const ada = students[0]!
    ada.room.send('act', { seq: 1, action: { kind: 'start-election' } })
    ada.room.send('act', { seq: 1, action: { kind: 'start-election' } })
    await until('two answers', () => ada.all('ack').filter(item => item.seq === 1).length === 2)
    expect(await ada.act({ kind: 'start-election' }, 1)).toEqual({ ok: true })
    await server.apply(
      instructor.command(
        { kind: 'fault', cluster: null, type: 'loss', params: { from: ['A'], to: ['B'], share: 10 }, durationMs: null },
        50,
      ),
    )
    await server.apply(
      instructor.command(
        { kind: 'fault', cluster: null, type: 'loss', params: { from: ['A'], to: ['B'], share: 10 }, durationMs: null },
        50,
      ),
    )
    await server.apply(instructor.command({ kind: 'end' }, 51))
    await server.clock.advanceUntil('the end', () => factsOf(instructor).some(fact => fact.kind === 'ended'))
    const kinds = factsOf(instructor).map(fact =>
      fact.kind === 'acted' && fact.node === 'A' ? fact.action.kind : fact.kind,
    )
    expect(kinds.filter(kind => kind === 'start-election')).toHaveLength(1)
    expect(kinds.filter(kind => kind === 'fault-started')).toHaveLength(1)
  })

  test('pauses, steps to the next event, changes speed and resumes', async () => {
    const { instructor, students } = await createTestClass(server.url, 1)
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'pause' }))
    expect(await instructor.command({ kind: 'pause' })).toMatchObject({
      ok: false,
      reason: textOf({ code: 'already-paused' }),
    })
    expect(await students[0]!.act({ kind: 'start-election' })).toEqual({
      ok: false,
      reason: textOf({ code: 'round-paused' }),
    })
    const before = instructor.all('times').at(-1)!.nowMs[0]!
    const factsBefore = factsOf(instructor).length
    await expectOk(instructor.command({ kind: 'step', cluster: 0 }))
    const after = await server.clock.advanceUntil('time', () =>
      instructor
        .all('times')
        .map(item => item.nowMs[0]!)
        .find(ms => ms > before),
    )
    await server.clock.advanceUntil('the facts of that event', () => factsOf(instructor).length > factsBefore)
    expect(
      factsOf(instructor)
        .slice(factsBefore)
        .every(fact => fact.atMs === after),
    ).toBe(true)
    expect(await instructor.command({ kind: 'step', cluster: 7 })).toEqual({
      ok: false,
      reason: textOf({ code: 'cluster-not-found' }),
    })
    await expectOk(instructor.command({ kind: 'speed', speed: 2 }))
    await expectOk(instructor.command({ kind: 'resume' }))
    expect(await instructor.command({ kind: 'step', cluster: null })).toMatchObject({
      ok: false,
      reason: textOf({ code: 'pause-required' }),
    })
    await server.clock.advanceUntil('time goes on', () => instructor.all('times').some(item => item.nowMs[0]! > after))
    expect(instructor.lobby.speed).toBe(2)
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test("steps all clusters to the same time and updates a crashed node's countdown", async () => {
    const { instructor, students } = await createTestClass(server.url, 6)
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'pause' }))
    await server.apply(
      instructor.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 30_000 }),
    )
    const ada = students[0]!
    const first = await ada.first('crashed')
    const beforeMs = Math.max(...instructor.all('times').at(-1)!.nowMs)
    for (let n = 0; n < 2; n++) {
      await expectOk(instructor.command({ kind: 'step', cluster: 1 }))
      expect(new Set(instructor.all('times').at(-1)!.nowMs).size).toBe(1)
    }
    const steppedMs = instructor.all('times').at(-1)!.nowMs[0]! - beforeMs
    expect(steppedMs).toBeGreaterThan(0)
    const countdown = await server.clock.advanceUntil(
      'a countdown told anew',
      () => ada.all('crashed').at(-1)!.restartInMs !== first.restartInMs && ada.all('crashed').at(-1)!,
    )
    expect(countdown.restartInMs).toBeLessThan(first.restartInMs!)
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('returns from the briefing to the lobby on set-up, keeping the seats', async () => {
    const { instructor } = await createTestClass(server.url, 4)
    await expectOk(instructor.command({ kind: 'brief' }))
    await server.clock.advanceUntil('the briefing', () => instructor.lobby.phase === 'briefing')
    const seatsOf = () => [...instructor.lobby.clusters].flatMap(({ seats }) => [...seats].map(seat => seat.student))
    const seats = seatsOf()
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L1', clusterSize: 5 }))
    await server.clock.advanceUntil(
      'the lobby',
      () => instructor.lobby.phase === 'lobby' && instructor.lobby.level === 'L1',
    )
    expect(seatsOf()).toEqual(seats)
    await expectOk(instructor.command({ kind: 'brief' }))
    await server.clock.advanceUntil('the briefing again', () => instructor.lobby.phase === 'briefing')
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    expect(await instructor.command({ kind: 'set-up', missionId: 'election', level: 'L0', clusterSize: 5 })).toEqual({
      ok: false,
      reason: textOf({ code: 'mission-locked' }),
    })
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('sends nothing to a paused node, and restarts a crashed node with only its persisted state', async () => {
    const { instructor, students } = await createTestClass(server.url, 2)
    await startRound(instructor, 3)
    const [ada, ben] = [students[0]!, students[1]!]
    await server.apply(ada.act({ kind: 'start-election' }))
    await server.apply(
      instructor.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 8_000 }),
    )
    await ada.first('frozen', item => item.frozen)
    const messageCount = ada.received.length
    // The paused node queues the student's actions.
    await server.apply(ada.act({ kind: 'set-timeout', timeoutMs: 30_000 }))
    await server.apply(
      instructor.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['B'] }, durationMs: 4_000 }),
    )
    const { restartInMs } = await ben.first('crashed')
    expect(restartInMs).toBeGreaterThan(3_000)
    expect(restartInMs).toBeLessThanOrEqual(4_000)
    expect(await ben.act({ kind: 'start-election' })).toEqual({
      ok: false,
      reason: formatRejection({ code: 'crashed' }),
    })
    expect(ada.received.slice(messageCount).map(item => item.type)).toEqual(['ack'])
    const snapshots = ben.all('self').length
    await server.clock.advanceUntil('the restart', () => ben.all('self').length > snapshots)
    expect(ben.all('self').at(-1)).toMatchObject({ crashed: null, self: { inbox: [], memory: { role: 'follower' } } })
    await server.clock.advanceUntil('the end of the pause', () => ada.all('frozen').length === 2)
    const woken = await ada.first('step', item => item.visibleFacts.some(fact => fact.kind === 'resumed'))
    expect(woken.visibleFacts.map(fact => fact.kind)).toContain('acted')
    expect(ada.all('frozen').map(item => item.frozen)).toEqual([true, false])
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('supports rename, remove, halt and heal', async () => {
    const { opened, instructor, students } = await createTestClass(server.url, 3)
    const student = (await students[0]!.first('welcome')).student
    await expectOk(instructor.command({ kind: 'rename', student, name: '  Ada\u202e Lovelace ' }))
    await startRound(instructor, 3)
    expect(instructor.lobby.clusters[0]!.seats[0]!.name).toBe('Ada Lovelace')
    await server.apply(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
    )
    const started = await server.clock.advanceUntil('the cut', () =>
      factsOf(instructor).find(fact => fact.kind === 'fault-started'),
    )
    const id = started.kind === 'fault-started' ? started.fault : ''
    await server.apply(instructor.command({ kind: 'heal', cluster: 0, id }))
    await server.clock.advanceUntil('the heal', () =>
      factsOf(instructor).some(fact => fact.kind === 'fault-ended' && fact.healed),
    )
    expect(await instructor.command({ kind: 'heal', cluster: 0, id })).toEqual({
      ok: false,
      reason: textOf({ code: 'fault-ended' }),
    })
    await server.apply(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
    )
    await server.apply(
      instructor.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['B'] }, durationMs: 40_000 }),
    )
    await server.apply(instructor.command({ kind: 'halt', cluster: null }))
    await server.clock.advanceUntil(
      'both are over',
      () => factsOf(instructor).filter(fact => fact.kind === 'fault-ended').length === 3,
    )
    const token = (await students[1]!.first('welcome')).token
    await removeStudentAt(server.url, opened, (await students[1]!.first('welcome')).student)
    expect(await until('the line', () => students[1]!.closed)).toMatchObject({ code: 4101 })
    await expect(joinAt(server.url, opened.code, { role: 'student', name: 'x', token })).rejects.toMatchObject({
      code: 401,
    })
    await server.clock.advanceUntil('the bot', () => instructor.lobby.clusters[0]?.seats[1]?.playedBy === 'bot')
    await server.apply(instructor.command({ kind: 'end' }))
  })

  test('isolates two classes from each other', async () => {
    const item = await createTestClass(server.url, 1)
    const two = await openClassAt(server.url, 'The other class')
    const student = await joinAt(server.url, two.code, { role: 'student', name: 'Eve' })
    const messageCount = student.received.length
    await startRound(item.instructor, 3)
    await server.apply(item.instructor.command({ kind: 'end' }))
    expect(student.received.length).toBe(messageCount)
    expect(student.lobby.phase).toBe('lobby')
  })
})
