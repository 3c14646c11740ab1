import { describe, expect, test } from 'vitest'
import { connectToRoom } from '#client/room/connection.ts'
import { createDialer } from '#client/room/join-room.ts'
import { createTestClass, expectOk, joinAt, startRound, until } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { isBack, Laptops } from '../harness/laptops.ts'
import type { StudentReport } from '../harness/laptops.ts'
import { HALVED_TIMEOUTS, ServerProcesses } from '../harness/server-process.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { startHeldServer } from '../harness/held-server.ts'
import { closeLater } from '../../helpers/cleanup.ts'

/**
 * Tests reconnecting with the browser's connection code (`client/room`), real sockets, and laptops suspended by a
 * signal.
 */

const STUDENTS = 40
const CLUSTER_SIZE = 5
const GRACE_PERIOD_MS = 10_000
const CLICK_MS = 1_000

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
  await expectOk(instructor.command({ kind: 'pause' }))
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

/** Starts a round at normal speed, and waits until every laptop has its node. */
async function startClass(url: string, students: number) {
  const { opened, instructor } = await createTestClass(url, 0)
  const laptops = await Laptops.join(url, opened.code, students, CLICK_MS)
  await startRound(instructor, CLUSTER_SIZE)
  await expectOk(instructor.command({ kind: 'speed', speed: 1 }))
  await until(
    'everybody to play',
    () => seatsOf(instructor.lobby).filter(seat => seat.endsWith('here student')).length === students,
  )
  const places = placesOf(await laptops.waitUntilSeated())
  const expectSamePlaces = async (): Promise<void> => {
    const reports = await laptops.fetchReports()
    expect(placesOf(reports)).toEqual(places)
    expect(reports.flatMap(({ notices }) => notices.filter(text => text.includes('another tab')))).toEqual([])
  }
  return { ...opened, instructor, laptops, expectSamePlaces }
}

describe('reconnecting', () => {
  test('returns forty laptops that wake at once to their seats, after bots stood in', async () => {
    const { url } = await new ServerProcesses().serve(HALVED_TIMEOUTS)
    const { instructor, laptops, expectSamePlaces } = await startClass(url, STUDENTS)
    const seats = seatsOf(instructor.lobby)
    laptops.sleep()
    await until('the bots', () => seatsOf(instructor.lobby).every(seat => seat.endsWith('away bot')))
    laptops.wake()
    await until('everybody in their seat', () => seatsOf(instructor.lobby).join() === seats.join())
    await expectSamePlaces()
    const changes = await seatChangesOf(url, instructor)
    expect(new Set(changes.map(item => item.replace(/^\S+ \S /, '')))).toEqual(new Set(['bot student']))
  })

  test('keeps every seat across a network change, a reload and a closed tab, with a bot only for the last', async () => {
    const { url, clock } = await startHeldServer()
    const { instructor, laptops, code, secret, expectSamePlaces } = await startClass(url, CLUSTER_SIZE)
    laptops.leave(0, 'change', 0)
    laptops.leave(1, 'reload', 0)
    await laptops.waitUntil(reports => reports.every(isBack))
    laptops.leave(2, 'close', 3_600_000)
    await until('the closed tab', () => seatsOf(instructor.lobby)[2]?.endsWith('away student'))
    await clock.advance(GRACE_PERIOD_MS + 100)
    await until('the bot', () => seatsOf(instructor.lobby)[2]?.endsWith('away bot'))
    // Meanwhile, the instructor reloads the page.
    await instructor.leave()
    const again = await joinAt(url, code, { role: 'instructor', secret })
    await again.first('instructorView')
    laptops.leave(2, 'reload', 0)
    const reports = await laptops.waitUntil(all => all[2]?.reconnectTimesMs.length === 1)
    await clock.advanceUntil('everybody in their seat', () =>
      seatsOf(again.lobby).every(seat => seat.endsWith('here student')),
    )
    await expectSamePlaces()
    expect(reports.map(({ lost }) => lost)).toEqual([0, 0, 0, 0, 0])
    const changes = await seatChangesOf(url, again)
    expect(changes.map(item => item.replace(/^\S+ /, ''))).toEqual(['A ', 'B ', 'C bot student', 'D ', 'E '])
  })

  test('returns forty students and the instructor after the server was killed, even if laptops were asleep', async () => {
    const programs = new ServerProcesses()
    let program = await programs.serve()
    const { url } = program
    const { code, secret, laptops } = await startClass(url, STUDENTS)
    const link = connectToRoom(
      code,
      () => ({ role: 'instructor', secret, device: 'desk' }),
      {},
      createDialer(() => url),
    )
    closeLater(() => link.close())
    const seats = (): string[] =>
      (link.lobby.value?.clusters ?? []).flatMap(cluster =>
        cluster.seats.map(({ name, node, here }) => `${name} ${cluster.name} ${node} ${here ? 'here' : 'away'}`),
      )
    await until('the lobby', () => seats().filter(seat => seat.endsWith('here')).length === STUDENTS)
    const before = seats()
    for (const isAsleep of [false, true]) {
      if (isAsleep) laptops.sleep()
      await program.kill()
      await until("the instructor's page to notice", () => link.state.value === 'lost')
      const staleLobby = link.lobby.value
      program = await programs.serve({ PORT: new URL(url).port })
      await until('the instructor', () => link.state.value === 'live' && link.lobby.value !== staleLobby)
      laptops.wake()
      await expect.poll(seats).toEqual(before)
    }
  })
})
