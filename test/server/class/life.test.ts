import { parseCachedFacts } from '#shared/recording/cached-facts.ts'
import { parseRecording, replay } from '#shared/recording/replay.ts'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { decodeRecording } from '#shared/recording/format.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { classOf, done, joinAt, openAt, serve, startRound, until } from '../harness/classroom.ts'
import type { Served, TestPage } from '../harness/classroom.ts'

let served: Served
beforeAll(async () => {
  served = await serve({ gracePeriodMs: 150 })
})
afterAll(() => served.stop())

const factsOf = (instructor: Awaited<ReturnType<typeof classOf>>['instructor'], cluster = 0) =>
  instructor
    .all('facts')
    .filter(one => one.cluster === cluster)
    .flatMap(one => one.facts)

describe('the class lifecycle', () => {
  test('goes through lobby, briefing, round and debrief, keeps seats for the next round, and closes', async () => {
    const { opened, instructor, students } = await classOf(served.url, 3)
    const glance = (await (await fetch(`${served.url}/api/classes/${opened.code}`)).json()) as object
    expect(glance).toMatchObject({ code: opened.code, title: 'Distributed systems', here: 3, phase: 'lobby' })
    await startRound(instructor)
    expect(instructor.lobby.phase).toBe('round')
    const ada = students[0]!
    const self = await ada.first('self')
    expect(self).toMatchObject({ round: 1, mission: 'election', level: 'L0', frozen: false, crashed: null })
    expect(await ada.act({ kind: 'stand' })).toEqual({ ok: true })
    const step = await ada.first('step', one => one.visibleFacts.some(seen => seen.kind === 'acted'))
    expect(step.patch).toContainEqual({ op: 'replace', path: '/memory/role', value: 'candidate' })
    await until('the instructor sees it', () =>
      factsOf(instructor).some(fact => fact.kind === 'acted' && fact.rule === null),
    )
    await done(instructor.command({ kind: 'end' }))
    const mine = await ada.first('recordings')
    expect(mine).toMatchObject({ round: 1, recordings: [{ cluster: 0, name: 'Heron' }] })
    const text = await (await fetch(`${served.url}/api/recordings/${mine.recordings[0]!.id}`)).text()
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
    const storedFacts = await (await fetch(`${served.url}/api/recordings/${mine.recordings[0]!.id}/facts`)).text()
    const readable = parseRecording(text)
    if (!readable.ok) throw new Error(readable.error)
    const facts = parseCachedFacts(storedFacts, readable.recording.header)
    expect(facts).toEqual(replay(readable.recording).facts)
    expect((await fetch(`${served.url}/api/recordings/nobody/facts`)).status).toBe(404)

    const seatsBefore = instructor.lobby.clusters[0]!.seats.map(seat => seat.student)
    await startRound(instructor)
    expect(instructor.lobby.round).toBe(2)
    expect(instructor.lobby.clusters[0]!.seats.map(seat => seat.student)).toEqual(seatsBefore)
    expect(await instructor.command({ kind: 'close' })).toMatchObject({ ok: false })
    await done(instructor.command({ kind: 'end' }))
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await done(instructor.command({ kind: 'close' }))
    expect(await until('the end', () => ada.closed)).toEqual({ code: 4103, reason: 'This class has ended.' })
    await expect(joinAt(served.url, opened.code, { role: 'student', name: 'Late' })).rejects.toMatchObject({
      code: 410,
      message: 'This class has ended.',
    })
    expect(await (await fetch(`${served.url}/api/classes/${opened.code}`)).json()).toMatchObject({ phase: 'closed' })
  })

  test('spreads students over clusters and fills the remaining seats with bots', async () => {
    const { instructor, students } = await classOf(served.url, 4)
    await startRound(instructor, 3)
    const clusters = instructor.lobby.clusters.map(one => one.seats.map(seat => seat.playedBy))
    expect(clusters).toEqual([
      ['student', 'student', 'bot'],
      ['student', 'student', 'bot'],
    ])
    const nodes = await Promise.all(students.map(async one => (await one.first('self')).self.id))
    expect(nodes.sort()).toEqual(['A', 'A', 'B', 'B'])
    await done(instructor.command({ kind: 'end' }))
    const instructorView = await instructor.first('recordings')
    expect(instructorView.recordings).toHaveLength(2)
    for (const student of students) expect((await student.first('recordings')).recordings).toHaveLength(1)
  })

  test("gives a latecomer a bot's seat in the cluster with the fewest students, or refuses if full", async () => {
    const { opened, instructor, students } = await classOf(served.url, 5)
    await startRound(instructor, 3)
    const late = await joinAt(served.url, opened.code, { role: 'student', name: 'Late' })
    expect((await late.first('self')).self.id).toBe('C')
    await until('the bot gives way', () => instructor.lobby.clusters[1]?.seats[2]?.playedBy === 'student')
    await expect(joinAt(served.url, opened.code, { role: 'student', name: 'Too late' })).rejects.toMatchObject({
      code: 409,
      message: 'This class is full: every seat has its student. Try again after this round.',
    })
    // Once a bot plays for an absent student, the next latecomer takes that seat.
    await done(students[0]!.act({ kind: 'stand' }))
    await students[0]!.leave()
    await until('the bot to take over', () => instructor.lobby.clusters[0]?.seats[0]?.playedBy === 'bot')
    const later = await joinAt(served.url, opened.code, { role: 'student', name: 'Later' })
    expect((await later.first('self')).self.id).toBe('A')
    await done(instructor.command({ kind: 'end' }))
  })

  test('removes a student from the lobby immediately', async () => {
    const { instructor, students } = await classOf(served.url, 2)
    await done(instructor.command({ kind: 'remove', student: (await students[1]!.first('welcome')).student }))
    await until('one is left', () => instructor.lobby.here === 1)
    expect(instructor.lobby.clusters[0]!.seats.filter(seat => seat.student !== '')).toHaveLength(1)
  })

  test("hands a disconnected student's seat to a bot after the grace period, and back on return", async () => {
    const { opened, instructor, students } = await classOf(served.url, 2)
    await startRound(instructor, 3)
    const token = (await students[0]!.first('welcome')).token
    await students[0]!.leave()
    expect(instructor.lobby.clusters[0]!.seats[0]!.playedBy).toBe('student')
    await until('the bot', () => instructor.lobby.clusters[0]?.seats[0]?.playedBy === 'bot')
    const again = await joinAt(served.url, opened.code, { role: 'student', name: 'Student 1', token })
    expect((await again.first('self')).self.id).toBe('A')
    await until('the student', () => instructor.lobby.clusters[0]?.seats[0]?.playedBy === 'student')
    const changes = (): string[] =>
      factsOf(instructor).flatMap(fact => (fact.kind === 'seat-changed' ? [`${fact.node} ${fact.playedBy}`] : []))
    await expect.poll(changes).toEqual(['A bot', 'A student'])
    await done(instructor.command({ kind: 'end' }))
  })

  test('lets a second tab replace the first, which is notified and closed', async () => {
    const { opened, instructor, students } = await classOf(served.url, 1)
    const token = (await students[0]!.first('welcome')).token
    const second = await joinAt(served.url, opened.code, { role: 'student', name: 'x', token })
    expect(await until('the first tab', () => students[0]!.closed)).toMatchObject({ code: 4100 })
    expect((await students[0]!.first('notice')).text).toMatch(/another tab/)
    await startRound(instructor, 3)
    expect((await second.first('self')).self.id).toBe('A')
    expect(instructor.lobby.clusters[0]!.seats[0]).toMatchObject({ name: 'Student 1', here: true })
    const otherInstructor = await joinAt(served.url, opened.code, { role: 'host', secret: opened.secret })
    expect(await until('the first cockpit', () => instructor.closed)).toMatchObject({ code: 4100 })
    expect((await otherInstructor.first('cockpit')).clusters).toHaveLength(1)
    await done(otherInstructor.command({ kind: 'end' }))
  })

  test('refuses an automatic reconnect while the student is connected from another page', async () => {
    const { opened, students } = await classOf(served.url, 1)
    const { token } = await students[0]!.first('welcome')
    const come = (load: string, returns?: true): Promise<TestPage> =>
      joinAt(served.url, opened.code, {
        role: 'student',
        name: 'x',
        token,
        pageLoadId: load,
        ...(returns === undefined ? {} : { isReconnect: returns }),
      })
    const used = await come('new1')
    await expect(come('old1', true)).rejects.toMatchObject({ code: JOIN_ERROR_CODES.replaced })
    expect(used.closed).toBeNull()
    // The same page load may replace its own half-open connection, and a deliberate join replaces any.
    const again = await come('new1', true)
    expect(await until('the line that hung', () => used.closed)).toMatchObject({ code: 4100 })
    await come('old2')
    expect(await until('the other laptop', () => again.closed)).toMatchObject({ code: 4100 })
  })

  test('acknowledges a repeated sequence number again but applies it once', async () => {
    const { instructor, students } = await classOf(served.url, 1)
    await startRound(instructor, 3)
    const ada = students[0]!
    ada.room.send('act', { seq: 1, action: { kind: 'stand' } })
    ada.room.send('act', { seq: 1, action: { kind: 'stand' } })
    await until('two answers', () => ada.all('ack').filter(one => one.seq === 1).length === 2)
    expect(await ada.act({ kind: 'stand' }, 1)).toEqual({ ok: true })
    await done(
      instructor.command(
        { kind: 'fault', cluster: null, type: 'loss', params: { from: ['A'], to: ['B'], share: 10 }, durationMs: null },
        50,
      ),
    )
    await done(
      instructor.command(
        { kind: 'fault', cluster: null, type: 'loss', params: { from: ['A'], to: ['B'], share: 10 }, durationMs: null },
        50,
      ),
    )
    await done(instructor.command({ kind: 'end' }, 51))
    await until('the end', () => factsOf(instructor).some(fact => fact.kind === 'ended'))
    const kinds = factsOf(instructor).map(fact =>
      fact.kind === 'acted' && fact.node === 'A' ? fact.action.kind : fact.kind,
    )
    expect(kinds.filter(kind => kind === 'stand')).toHaveLength(1)
    expect(kinds.filter(kind => kind === 'fault-started')).toHaveLength(1)
  })

  test('pauses, steps to the next event, changes speed and resumes', async () => {
    const { instructor, students } = await classOf(served.url, 1)
    await startRound(instructor, 3)
    await done(instructor.command({ kind: 'pause' }))
    expect(await instructor.command({ kind: 'pause' })).toMatchObject({
      ok: false,
      reason: 'The round is paused already.',
    })
    expect(await students[0]!.act({ kind: 'stand' })).toEqual({
      ok: false,
      reason: 'The instructor has paused the round.',
    })
    const before = instructor.all('times').at(-1)!.nowMs[0]!
    const factsBefore = factsOf(instructor).length
    await done(instructor.command({ kind: 'step', cluster: 0 }))
    const after = await until('time', () =>
      instructor
        .all('times')
        .map(one => one.nowMs[0]!)
        .find(ms => ms > before),
    )
    await until('the facts of that event', () => factsOf(instructor).length > factsBefore)
    expect(
      factsOf(instructor)
        .slice(factsBefore)
        .every(fact => fact.atMs === after),
    ).toBe(true)
    expect(await instructor.command({ kind: 'step', cluster: 7 })).toEqual({
      ok: false,
      reason: 'There is no such cluster.',
    })
    await done(instructor.command({ kind: 'speed', speed: 2 }))
    await done(instructor.command({ kind: 'resume' }))
    expect(await instructor.command({ kind: 'step', cluster: null })).toMatchObject({
      ok: false,
      reason: 'Pause the round first.',
    })
    await until('time goes on', () => instructor.all('times').some(one => one.nowMs[0]! > after))
    expect(instructor.lobby.speed).toBe(2)
    await done(instructor.command({ kind: 'end' }))
  })

  test("steps all clusters to the same time and updates a crashed node's countdown", async () => {
    const { instructor, students } = await classOf(served.url, 6)
    await startRound(instructor, 3)
    await done(instructor.command({ kind: 'pause' }))
    await done(
      instructor.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 30_000 }),
    )
    const ada = students[0]!
    const first = await ada.first('crashed')
    const beforeMs = Math.max(...instructor.all('times').at(-1)!.nowMs)
    for (let n = 0; n < 2; n++) {
      await done(instructor.command({ kind: 'step', cluster: 1 }))
      expect(new Set(instructor.all('times').at(-1)!.nowMs).size).toBe(1)
    }
    const leaptMs = instructor.all('times').at(-1)!.nowMs[0]! - beforeMs
    expect(leaptMs).toBeGreaterThan(0)
    const countdown = await until(
      'a countdown told anew',
      () => ada.all('crashed').at(-1)!.restartInMs !== first.restartInMs && ada.all('crashed').at(-1)!,
    )
    expect(countdown.restartInMs).toBeLessThan(first.restartInMs!)
    await done(instructor.command({ kind: 'end' }))
  })

  test('returns from the briefing to the lobby on set-up, keeping the seats', async () => {
    const { instructor } = await classOf(served.url, 4)
    await done(instructor.command({ kind: 'brief' }))
    await until('the briefing', () => instructor.lobby.phase === 'briefing')
    const seatsOf = () => [...instructor.lobby.clusters].flatMap(({ seats }) => [...seats].map(seat => seat.student))
    const seats = seatsOf()
    await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L1', clusterSize: 5 }))
    await until('the lobby', () => instructor.lobby.phase === 'lobby' && instructor.lobby.level === 'L1')
    expect(seatsOf()).toEqual(seats)
    await done(instructor.command({ kind: 'brief' }))
    await until('the briefing again', () => instructor.lobby.phase === 'briefing')
    await done(instructor.command({ kind: 'start', chaos: false }))
    expect(await instructor.command({ kind: 'set-up', scenario: 'election', level: 'L0', clusterSize: 5 })).toEqual({
      ok: false,
      reason: 'The mission can be chosen between rounds.',
    })
    await done(instructor.command({ kind: 'end' }))
  })

  test('sends nothing to a paused node, and restarts a crashed node with only its persisted state', async () => {
    const { instructor, students } = await classOf(served.url, 2)
    await startRound(instructor, 3)
    // The faults must not end before the test has looked at them, even on a slow machine.
    await done(instructor.command({ kind: 'speed', speed: 0.25 }))
    const [ada, ben] = [students[0]!, students[1]!]
    await done(ada.act({ kind: 'stand' }))
    await done(
      instructor.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 8_000 }),
    )
    await ada.first('frozen', one => one.frozen)
    const heard = ada.heard.length
    // The paused node queues the student's actions.
    await done(ada.act({ kind: 'set-timeout', timeoutMs: 30_000 }))
    await done(
      instructor.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['B'] }, durationMs: 4_000 }),
    )
    const { restartInMs: backInMs } = await ben.first('crashed')
    expect(backInMs).toBeGreaterThan(3_000)
    expect(backInMs).toBeLessThanOrEqual(4_000)
    expect(await ben.act({ kind: 'stand' })).toEqual({
      ok: false,
      reason: 'Your node has crashed. It comes back by itself.',
    })
    expect(ada.heard.slice(heard).map(one => one.type)).toEqual(['ack'])
    const snapshots = ben.all('self').length
    await done(instructor.command({ kind: 'speed', speed: 4 }))
    await until('the restart', () => ben.all('self').length > snapshots)
    expect(ben.all('self').at(-1)).toMatchObject({ crashed: null, self: { inbox: [], memory: { role: 'follower' } } })
    const woken = await ada.first('step', one => one.visibleFacts.some(seen => seen.kind === 'resumed'))
    expect(woken.visibleFacts.map(seen => seen.kind)).toContain('acted')
    expect(ada.all('frozen').map(one => one.frozen)).toEqual([true, false])
    await done(instructor.command({ kind: 'end' }))
  })

  test('supports rename, remove, halt and heal', async () => {
    const { opened, instructor, students } = await classOf(served.url, 3)
    const student = (await students[0]!.first('welcome')).student
    await done(instructor.command({ kind: 'rename', student, name: '  Ada\u202e Lovelace ' }))
    await startRound(instructor, 3)
    expect(instructor.lobby.clusters[0]!.seats[0]!.name).toBe('Ada Lovelace')
    await done(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
    )
    const started = await until('the cut', () => factsOf(instructor).find(fact => fact.kind === 'fault-started'))
    const id = started.kind === 'fault-started' ? started.fault : ''
    await done(instructor.command({ kind: 'heal', cluster: 0, id }))
    await until('the heal', () => factsOf(instructor).some(fact => fact.kind === 'fault-ended' && fact.healed))
    expect(await instructor.command({ kind: 'heal', cluster: 0, id })).toEqual({
      ok: false,
      reason: 'That fault is over.',
    })
    await done(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
    )
    await done(
      instructor.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['B'] }, durationMs: 40_000 }),
    )
    await done(instructor.command({ kind: 'halt', cluster: null }))
    await until('both are over', () => factsOf(instructor).filter(fact => fact.kind === 'fault-ended').length === 3)
    const token = (await students[1]!.first('welcome')).token
    await done(instructor.command({ kind: 'remove', student: (await students[1]!.first('welcome')).student }))
    expect(await until('the line', () => students[1]!.closed)).toMatchObject({ code: 4101 })
    await expect(joinAt(served.url, opened.code, { role: 'student', name: 'x', token })).rejects.toMatchObject({
      code: 401,
    })
    await until('the bot', () => instructor.lobby.clusters[0]?.seats[1]?.playedBy === 'bot')
    await done(instructor.command({ kind: 'end' }))
  })

  test('isolates two classes from each other', async () => {
    const one = await classOf(served.url, 1)
    const two = await openAt(served.url, 'The other class')
    const student = await joinAt(served.url, two.code, { role: 'student', name: 'Eve' })
    const heard = student.heard.length
    await startRound(one.instructor, 3)
    await done(one.instructor.command({ kind: 'end' }))
    expect(student.heard.length).toBe(heard)
    expect(student.lobby.phase).toBe('lobby')
  })
})
