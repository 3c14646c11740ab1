import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { buildProjectorView } from '#server/http/projector.ts'
import { InstructorFeed } from '#server/round/instructor-feed.ts'
import { TestClock } from '../harness/clock.ts'
import { createTestSession, FakeConnection } from '../harness/session.ts'

/** Briefs three clusters on a machine so slow that every step fills a time slice. */
async function briefClass() {
  const clock = new TestClock()
  const session = await createTestSession({ clock })
  onTestFinished(() => session.dispose())
  const instructor = await FakeConnection.instructor(session)
  const students = await Promise.all(
    Array.from({ length: 9 }, (_, n) => FakeConnection.student(session, `Student ${n}`)),
  )
  await instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 })
  await instructor.command({ kind: 'brief' })
  let nowMs = performance.now()
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 10))
  const addCluster = vi.spyOn(InstructorFeed.prototype, 'add')
  onTestFinished(() => void vi.restoreAllMocks())

  /** Starts a round, and calls `interrupt` when only its first cluster exists. */
  async function start(interrupt: () => unknown = () => {}): Promise<void> {
    addCluster.mockClear()
    const started = instructor.command({ kind: 'start', chaos: false })
    while (addCluster.mock.calls.length === 0) await nextTurn()
    await Promise.all([started, interrupt()])
  }
  return { clock, session, instructor, students, addCluster, start }
}

describe('the start of a round', () => {
  test('yields the event loop between clusters', async () => {
    const { addCluster, start } = await briefClass()
    await start(() => expect(addCluster).toHaveBeenCalledTimes(1))
    expect(addCluster).toHaveBeenCalledTimes(3)
  })

  test("yields the event loop between students' snapshots", async () => {
    const { students, start } = await briefClass()
    const sentCount = () => students.filter(({ received }) => received.self).length
    await start(async () => {
      while (sentCount() === 0) await nextTurn()
      expect(sentCount()).toBe(1)
    })
    expect(sentCount()).toBe(9)
  })

  test('gives a student who returns meanwhile their node', async () => {
    const { session, students, start } = await briefClass()
    students[0]!.leave()
    await start(() => students[0]!.rejoin())
    const players = session.round?.clusters.flatMap(({ sim }) => sim.world.nodes.map(({ playedBy }) => playedBy))
    expect(new Set(players)).toEqual(new Set(['student']))
  })

  test("does not show the previous round's time on the projector", async () => {
    const { clock, session, instructor, start } = await briefClass()
    await start()
    await clock.advance(2_000)
    await instructor.command({ kind: 'end' })
    await clock.advanceUntil('the debrief', () => instructor.received.recordings)
    await instructor.command({ kind: 'brief' })
    await start(() => expect(buildProjectorView(session)).toMatchObject({ round: 2, elapsedMs: 0 }))
  })

  test('runs nothing in a class that was shut down meanwhile', async () => {
    const { session, start } = await briefClass()
    await start(() => session.dispose())
    expect(session.round).toBeNull()
  })
})
