// Work that grows with the class must wait for the round's turn on the event loop, so that other classes are served.

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { ClassSession } from '#server/class/class-session.ts'
import type { Round } from '#server/round/round.ts'
import { LoopShare } from '#server/infra/loop-share.ts'
import { runInSlices } from '#server/infra/time-slices.ts'
import { nextTurn } from '#platform'
import { createTestSession, FakeConnection } from '../harness/session.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { createTestClass, joinAt, until } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'
import { createClassWithListedAna } from '../../attack/cases/work/fixtures.ts'

describe('a round on a busy event loop', () => {
  let session: ClassSession
  let instructor: FakeConnection
  let students: FakeConnection[]
  let round: Round
  const queuedTasks: (() => void)[] = []
  const takeTurn = (): void => {
    for (const task of queuedTasks.splice(0)) task()
  }

  beforeEach(async () => {
    vi.useFakeTimers()
    session = await createTestSession({ newSeed: () => 7 })
    instructor = await FakeConnection.instructor(session)
    students = await Promise.all(['Ann', 'Ben', 'Cho'].map(name => FakeConnection.student(session, name)))
    await instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 })
    await instructor.command({ kind: 'brief' })
    await instructor.command({ kind: 'start', chaos: false })
    round = session.round!
    queuedTasks.length = 0
    vi.spyOn(LoopShare.prototype, 'run').mockImplementation(task => void queuedTasks.push(task))
  })
  afterEach(async () => {
    vi.restoreAllMocks()
    vi.useRealTimers()
    await session.dispose()
  })

  test('advances its clusters in its turn after a change of speed', async () => {
    const advance = vi.spyOn(round.clusters[0]!, 'advance')
    expect(await instructor.command({ kind: 'speed', speed: 2 })).toBeNull()
    expect(advance).not.toHaveBeenCalled()
    takeTurn()
    expect(advance).toHaveBeenCalled()
  })

  test('advances a cluster whose timer fires, and sends the time, in its turn', async () => {
    await instructor.command({ kind: 'speed', speed: 2 })
    takeTurn()
    const advance = vi.spyOn(round.clusters[0]!, 'advance')
    instructor.received.times = []
    // No write can complete meanwhile, so only timers act.
    vi.advanceTimersByTime(60_000)
    expect([advance.mock.calls, instructor.received.times]).toEqual([[], []])
    takeTurn()
    expect(advance).toHaveBeenCalled()
    expect(instructor.received.times).not.toEqual([])
  })

  test('advances its clusters although its periodic work is waiting', async () => {
    vi.restoreAllMocks()
    vi.spyOn(round.share, 'run').mockImplementation(() => {})
    const advance = vi.spyOn(round.clusters[0]!, 'advance')
    await instructor.command({ kind: 'speed', speed: 2 })
    expect(advance).toHaveBeenCalled()
  })

  test('sends facts to the instructor in its turn', async () => {
    await students[0]!.act({ kind: 'start-election' })
    let sentInTurns = 0
    for (let n = 0; n < 10; n++) {
      instructor.received.facts = []
      await vi.advanceTimersByTimeAsync(100)
      await nextTurn()
      expect(instructor.received.facts).toEqual([])
      takeTurn()
      sentInTurns += instructor.received.facts.length
    }
    expect(sentInTurns).toBeGreaterThan(0)
  })

  test('traces violations in its turn', () => {
    const causes = vi.spyOn(round.clusters[0]!.results, 'causes')
    session.scores.sendLive(performance.now())
    expect(causes).not.toHaveBeenCalled()
    takeTurn()
    expect(causes).toHaveBeenCalled()
  })

  test('checks for idle students in its turn, and skips one who has left by then', () => {
    const readNode = vi.spyOn(round.clusters[0]!.sim, 'self')
    session.idle.check(performance.now() + 1_000)
    students[0]!.leave()
    expect(readNode).not.toHaveBeenCalled()
    takeTurn()
    expect(readNode).toHaveBeenCalledTimes(2)
  })
})

test('a long computation lets other work run between its slices', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  closeLater(() => vi.useRealTimers())
  let order = ''
  function* steps(): Generator<void> {
    for (let n = 0; n < 4; n++) {
      order += 'step '
      if (n === 0) setImmediate(() => (order += 'other '))
      vi.advanceTimersByTime(3)
      yield
    }
  }
  await runInSlices(steps())
  expect(order).toBe('step step other step step ')
})

test('background work gets a fifth of a busy event loop', async () => {
  // The shares' common budget must not be waiting for a fake timer of an earlier test.
  vi.resetModules()
  const fresh = await import('#server/infra/loop-share.ts')
  let order = ''
  for (const priority of ['background', 'foreground'] as const) {
    const share = new fresh.LoopShare(() => order.length, priority)
    for (let n = 0; n < 8; n++) share.run(() => (order += priority[0]))
  }
  await expect.poll(() => order).toBe('bbffffbffffbbbbb')
})

test('a room handles a message in its turn', async () => {
  const { instructor } = await createTestClass((await startHeldServer()).url, 0)
  const receive = vi.spyOn(ClassSession.prototype, 'receive')
  const run = vi.spyOn(LoopShare.prototype, 'run').mockImplementation(() => {})
  closeLater(() => vi.restoreAllMocks())
  instructor.room.send('ping', { n: 1 })
  const [task] = await until('the message to be queued', () => run.mock.calls[0])
  expect(receive).not.toHaveBeenCalled()
  task()
  await instructor.first('pong')
})

test('a burst of votes takes one write of the class record', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  closeLater(() => vi.useRealTimers())
  const session = await createTestSession()
  closeLater(() => session.dispose())
  const instructor = await FakeConnection.instructor(session)
  const students = await Promise.all(['Ann', 'Ben', 'Cho'].map(name => FakeConnection.student(session, name)))
  await instructor.command({ kind: 'ask', text: 'Who led?', options: ['A', 'B'] })
  const write = vi.spyOn(session.store, 'updateBody')
  expect(await Promise.all(students.map(student => student.vote(1, 0)))).toEqual([null, null, null])
  expect(write).toHaveBeenCalledOnce()
})

test('a join normalises no name of the class list', async () => {
  const { url } = await startHeldServer()
  const { code } = await createClassWithListedAna(url)
  const normalize = vi.spyOn(String.prototype, 'normalize')
  closeLater(() => normalize.mockRestore())
  await joinAt(url, code, { role: 'student', name: 'Zoe', namesake: 'ask' })
  const texts = normalize.mock.contexts.map(String)
  expect([texts.includes('Zoe'), texts.includes('Ana')]).toEqual([true, false])
})
