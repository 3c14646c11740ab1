// Work that grows with the class must wait for the round's turn on the event loop, so that other classes are served.

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import type { Round } from '#server/round/round.ts'
import { createTestSession, FakePage } from '../harness/session.ts'

describe('a round on a busy event loop', () => {
  let session: ClassSession
  let instructor: FakePage
  let students: FakePage[]
  let round: Round
  const queuedTasks: (() => void)[] = []
  const takeTurn = (): void => {
    for (const task of queuedTasks.splice(0)) task()
  }

  beforeEach(async () => {
    vi.useFakeTimers()
    session = await createTestSession({ newSeed: () => 7 })
    instructor = await FakePage.instructor(session)
    students = await Promise.all(['Ann', 'Ben', 'Cho'].map(name => FakePage.student(session, name)))
    await instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 })
    await instructor.command({ kind: 'brief' })
    await instructor.command({ kind: 'start', chaos: false })
    round = session.round!
    queuedTasks.length = 0
    vi.spyOn(round.share, 'run').mockImplementation(task => void queuedTasks.push(task))
  })
  afterEach(async () => {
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
