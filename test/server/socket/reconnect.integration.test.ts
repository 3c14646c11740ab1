import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { connectToRoom } from '#client/link/room/connection.ts'
import type { RoomConnection } from '#client/link/room/connection.ts'
import { createDialer } from '#client/link/room/join-room.ts'
import { expectOk, joinAt, openClassAt, startTestServer, startRound, until } from '../harness/classroom.ts'
import type { TestServer, TestPage } from '../harness/classroom.ts'
import { Laptops } from '../harness/laptops.ts'
import type { StudentReport } from '../harness/laptops.ts'
import { ServerProcesses } from '../harness/server-process.ts'
import { parseRecording, replay } from '../../recordings.ts'

/**
 * Tests reconnecting with the browser's connection code (`client/link`), real sockets, and laptops suspended by a
 * signal.
 */

const STUDENTS = 40
const CLUSTER_SIZE = 5
/** The time limits for reconnecting: for all students, and for the instructor. */
const STUDENT_REJOIN_MS_MAX = 5_000
const INSTRUCTOR_REJOIN_MS_MAX = 3_000
/** Factor applied to the limits, because the server and forty laptops share a test machine that may be busy. */
const SLACK = 1.5
/** Time until the server drops a silent connection: three ping intervals, plus a margin. */
const SILENT_MS = 9_500

/** Describes each student's seat, connection state and current player. Seats without a student are omitted. */
const seatsOf = (lobby: TestPage['lobby']): string[] =>
  [...lobby.clusters]
    .flatMap(cluster =>
      [...cluster.seats]
        .filter(({ student }) => student !== '')
        .map(
          ({ name, node, playedBy, here }) => `${name} ${cluster.name} ${node} ${here ? 'here' : 'away'} ${playedBy}`,
        ),
    )
    .sort()
const placesOf = (reports: readonly StudentReport[]): string[] => reports.map(({ name, node }) => `${name} ${node}`)

/** Ends the round and lists each seat's changes of player from the recordings, checking their digests. */
async function seatChangesOf(url: string, instructor: TestPage): Promise<string[]> {
  await expectOk(instructor.command({ kind: 'end' }))
  const changes: string[] = []
  for (const { id, name } of (await instructor.first('recordings')).recordings) {
    const read = parseRecording(await (await fetch(`${url}/api/recordings/${id}`)).text())
    if (!read.ok) throw new Error(read.error)
    const { facts, digestOk } = replay(read.recording, read.damage)
    expect(digestOk).toBe(true)
    for (const node of read.recording.header.settings.playedBy.keys()) {
      const nodeId = 'ABCDEFG'[node]
      changes.push(
        `${name} ${nodeId} ${facts.flatMap(fact => (fact.kind === 'seat-changed' && fact.node === nodeId ? [fact.playedBy] : [])).join(' ')}`,
      )
    }
  }
  return changes
}

describe('reconnecting', () => {
  let server: TestServer
  let laptops: Laptops | null = null
  beforeAll(async () => {
    server = await startTestServer({ gracePeriodMs: 1_000 })
  })
  afterEach(() => {
    laptops?.end()
    laptops = null
  })
  afterAll(() => server.stop())

  async function startClass(
    students: number,
  ): Promise<{ instructor: TestPage; laptops: Laptops; code: string; secret: string }> {
    const { code, secret } = await openClassAt(server.url)
    const instructor = await joinAt(server.url, code, { role: 'instructor', secret })
    laptops = await Laptops.join(server.url, code, students)
    await startRound(instructor, CLUSTER_SIZE)
    await expectOk(instructor.command({ kind: 'speed', speed: 1 }))
    await until(
      'everybody to play',
      () => seatsOf(instructor.lobby).filter(seat => seat.endsWith('here student')).length === students,
    )
    return { instructor, laptops, code, secret }
  }

  test('returns forty laptops that wake at once to their seats within 5 s, after bots stood in', async () => {
    const { instructor, laptops: forty } = await startClass(STUDENTS)
    const seats = seatsOf(instructor.lobby)
    const places = placesOf(await forty.waitUntilSeated())
    forty.sleep()
    await until(
      'the bots',
      () => seatsOf(instructor.lobby).every(seat => seat.endsWith('away bot')),
      (SILENT_MS + 2_000) * SLACK,
    )
    const wokeMs = performance.now()
    forty.wake()
    await until('everybody in their seat', () => seatsOf(instructor.lobby).join() === seats.join())
    expect(performance.now() - wokeMs).toBeLessThan(STUDENT_REJOIN_MS_MAX * SLACK)
    const reports = await forty.fetchReports()
    expect(placesOf(reports)).toEqual(places)
    expect(reports.flatMap(({ notices }) => notices.filter(text => text.includes('another tab')))).toEqual([])
    expect(new Set((await seatChangesOf(server.url, instructor)).map(item => item.replace(/^\S+ \S /, '')))).toEqual(
      new Set(['bot student']),
    )
  })

  test('keeps every seat across a network change, a reload and a closed tab, with a bot only for the last', async () => {
    const { instructor, laptops: five, code, secret } = await startClass(CLUSTER_SIZE)
    const places = placesOf(await five.waitUntilSeated())
    five.leave(0, 'change', 0)
    five.leave(1, 'reload', 0)
    five.leave(2, 'close', 4_000)
    await until('the bot of who closed the tab', () => seatsOf(instructor.lobby)[2]?.endsWith('away bot'))
    // Meanwhile, the instructor reloads the page.
    await instructor.leave()
    const reloadedMs = performance.now()
    const again = await joinAt(server.url, code, { role: 'instructor', secret })
    await again.first('instructorView')
    expect(performance.now() - reloadedMs).toBeLessThan(INSTRUCTOR_REJOIN_MS_MAX * SLACK)
    await until('everybody in their seat', () => seatsOf(again.lobby).every(seat => seat.endsWith('here student')))
    let reports = await five.fetchReports()
    while (reports.some(({ reconnectTimesMs, left }) => reconnectTimesMs.length < left))
      reports = await five.fetchReports()
    expect(placesOf(reports)).toEqual(places)
    // Five laptops need no slack. Without the `online` event, this would take more than six seconds.
    expect(Math.max(...reports.flatMap(({ reconnectTimesMs }) => reconnectTimesMs))).toBeLessThan(STUDENT_REJOIN_MS_MAX)
    expect(reports.map(({ lost }) => lost)).toEqual([0, 0, 0, 0, 0])
    expect(reports.flatMap(({ notices }) => notices.filter(text => text.includes('another tab')))).toEqual([])
    expect((await seatChangesOf(server.url, again)).map(item => item.replace(/^\S+ /, ''))).toEqual([
      'A ',
      'B ',
      'C bot student',
      'D ',
      'E ',
    ])
  })
})

describe('reconnecting after the server was killed', () => {
  let programs: ServerProcesses
  let laptops: Laptops | null = null
  let instructor: RoomConnection | null = null
  beforeEach(() => {
    programs = new ServerProcesses()
  })
  afterEach(() => {
    laptops?.end()
    instructor?.close()
  })

  test('reconnects forty students within 5 s and the instructor within 3 s, even if laptops were asleep', async () => {
    const first = await programs.serve()
    const { url } = first
    const PORT = new URL(url).port
    const { code, secret } = await openClassAt(url)
    const link = (instructor = connectToRoom(
      code,
      () => ({ role: 'instructor', secret, device: 'desk' }),
      {},
      createDialer(() => url),
    ))
    const command = async (...all: Parameters<typeof link.request<'command'>>[1]['command'][]): Promise<void> => {
      for (const item of all) expect(await link.request('command', { command: item })).toEqual({ ok: true })
    }
    const forty = (laptops = await Laptops.join(url, code, STUDENTS))
    await command(
      { kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: CLUSTER_SIZE },
      { kind: 'brief' },
      { kind: 'start', chaos: false },
    )
    const seats = (): string[] =>
      (link.lobby.value?.clusters ?? []).flatMap(cluster =>
        cluster.seats.map(({ name, node, here }) => `${name} ${cluster.name} ${node} ${here ? 'here' : 'away'}`),
      )
    const before = seats()
    expect(before.filter(seat => seat.endsWith('here'))).toHaveLength(STUDENTS)

    const tookMs: { instructor: number[]; students: number[] } = { instructor: [], students: [] }
    let program = first
    for (const asleep of [false, true]) {
      if (asleep) forty.sleep()
      await program.kill()
      await until("the instructor's page to notice", () => link.state.value === 'lost')
      program = await programs.serve({ PORT })
      let sinceMs = performance.now()
      await until('the instructor', () => link.state.value === 'live')
      tookMs.instructor.push(performance.now() - sinceMs)
      if (asleep) {
        sinceMs = performance.now()
        forty.wake()
      }
      await until('everybody in their seat', () => seats().join() === before.join())
      tookMs.students.push(performance.now() - sinceMs)
    }
    expect(Math.max(...tookMs.instructor), 'the instructor').toBeLessThan(INSTRUCTOR_REJOIN_MS_MAX * SLACK)
    expect(Math.max(...tookMs.students), 'the students').toBeLessThan(STUDENT_REJOIN_MS_MAX * SLACK)
  })
})
