import { describe, expect, test, vi } from 'vitest'
import { wasRunning } from '#server/class/auto-resume.ts'
import { lobbyFields } from '#server/class/lobby.ts'
import type { ClusterLog } from '#server/round/class-log.ts'
import { onTick } from '#server/round/round.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { partial } from '../../helpers/partial.ts'
import { INITIAL_RESULT } from '../../shared/analysis/results.ts'
import { addFacts, noticesOf, openSmallClass, OVERLOADED, spyPage } from '../class/small-class.ts'
import { TestClock } from '../harness/clock.ts'
import { CODE, FakeConnection } from '../harness/session.ts'
import { holdNext } from '../store/hold.ts'

async function setUp() {
  const room = await openSmallClass('round', { studentCount: 4 })
  return { ...room, round: room.session.round! }
}

describe('a round whose write fails', () => {
  test('pauses all the same', async () => {
    const { round, store, command } = await setUp()
    holdNext(store, 'append').release(OVERLOADED)
    expect([await command({ kind: 'pause' }), round.running]).toEqual(['storage-overloaded', false])
  })

  test.each([
    { kind: 'resume' },
    { kind: 'speed', speed: 2 },
    { kind: 'step', cluster: null },
    { kind: 'end' },
  ] as const)('is not changed by $kind', async body => {
    const { round, store, command, run } = await setUp()
    await run({ kind: 'pause' })
    const stateOf = () => [round.running, round.speed, round.elapsedMs, round.over]
    const before = stateOf()
    holdNext(store, 'append').release(OVERLOADED)
    expect([await command(body), stateOf()]).toEqual(['storage-overloaded', before])
  })

  test('retries a planned input after 250 ms', async () => {
    const { round, store, clock, run, logged } = await setUp()
    await run({ kind: 'pause' })
    const plan = holdNext(store, 'append')
    const started = round.submit(
      round.clusters.slice(0, 1),
      atMs => ({ kind: 'plan', atMs, id: 'p1', seed: null, steps: [{ do: 'halt', atMs: 0 }] }),
      null,
    )
    await plan.reached
    holdNext(store, 'append').release(OVERLOADED)
    plan.release()
    await started
    await clock.advance(249)
    expect(await logged('halt')).toEqual([])
    await clock.advance(1)
    expect(await logged('halt')).toHaveLength(1)
  })

  test('reaches its debrief after a restart, without closing a cluster twice', async () => {
    const { session, store, run, restart } = await setUp()
    const write = holdNext(store, 'updateBody')
    await run({ kind: 'pause' }, { kind: 'end' })
    await write.reached
    write.release(OVERLOADED)
    const restored = await restart()
    expect(restored.record.phase).toBe('round')
    await FakeConnection.instructor(restored)
    await expect.poll(() => restored.record.phase, { interval: 1 }).toBe('debrief')
    expect(await store.lastSeq(CODE)).toBe(session.log.lastSeq)
  })

  test('reaches its debrief when the instructor ends it again', async () => {
    const { session, store, run, end } = await setUp()
    const write = holdNext(store, 'updateBody')
    await run({ kind: 'pause' }, { kind: 'end' })
    await write.reached
    write.release(OVERLOADED)
    await expect.poll(() => session.rounds.isClosing, { interval: 1 }).toBe(false)
    await end()
    expect(session.record).toMatchObject({ phase: 'debrief', summaries: [{}] })
  })
})

describe('a round', () => {
  test('that is still starting is not ended with the results of the previous one', async () => {
    const { store, command, run } = await openSmallClass('debrief')
    const write = holdNext(store, 'createRecording')
    const started = run({ kind: 'brief' }, { kind: 'start', chaos: false })
    await write.reached
    const reply = await command({ kind: 'end' })
    write.release()
    await started
    expect(reply).toBe('no-round')
  })

  test('goes on until its last cluster has ended, and gives the others no more inputs', async () => {
    const { session, round, run, logged } = await setUp()
    await run({ kind: 'pause' })
    const first = round.clusters.slice(0, 1)
    await round.submit(first, atMs => ({ kind: 'end', atMs }), null)
    await expect(round.submit(first, atMs => ({ kind: 'halt', atMs }), null)).rejects.toThrow('round-over')
    await round.submit(round.clusters, atMs => ({ kind: 'halt', atMs }), null)
    expect([(await logged('halt')).length, round.over, session.record.phase]).toEqual([1, false, 'round'])
  })

  test('logs the digest and the number of facts of each cluster at its end', async () => {
    const { round, store, end } = await setUp()
    await end()
    expect((await store.read(CODE)).slice(-2)).toMatchObject(
      round.clusters.map(({ index, facts, sim }) => ({
        cluster: index,
        body: { t: 'closed', facts: facts.length, digest: sim.digest() },
      })),
    )
  })

  test('is not advanced by a write that completes after it was disposed', async () => {
    const { round, run } = await setUp()
    const started = run({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 5_000 })
    round.dispose()
    await started
    expect(round.clusters[0]?.sim.world.faults).toEqual([])
  })

  test('reports a bug in a cluster once, and can then only be ended', async () => {
    const { round, instructor, command, run, end } = await setUp()
    for (const cluster of round.clusters)
      vi.spyOn(cluster, 'advance').mockImplementation(() => {
        throw new Error('bug')
      })
    await run({ kind: 'set-clocks', cluster: null })
    expect([noticesOf(instructor), await command({ kind: 'resume' })]).toEqual([
      ['paused-by-cluster-bug'],
      'cluster-failed',
    ])
    await end()
  })

  test('leaves the results of a cluster that a bug has stopped to the backfill', async () => {
    const { session, round, store, run, end } = await setUp()
    const requestBackfill = vi.spyOn(session, 'requestBackfill')
    vi.spyOn(round.clusters[0]!, 'advance').mockImplementation(() => {
      throw new Error('bug')
    })
    await run({ kind: 'pause' })
    await end()
    expect([await store.listResults(CODE), requestBackfill.mock.calls.length]).toEqual([[], 1])
  })

  test('is paused by a bug in an unawaited write', async () => {
    const { session, round, clock } = await setUp()
    session.failures.watchWrite(Promise.reject(new Error('bug')))
    await clock.settle()
    expect(round.pauseReason).toEqual({ code: 'paused-by-bug' })
  })

  test('stays paused if the instructor pauses it during a storage failure', async () => {
    const { session, round, clock } = await setUp()
    session.failures.diskFailed('gone', false)
    await round.pause(null)
    session.failures.diskRecovered(false)
    await clock.settle()
    expect(round.pauseReason).toEqual({ code: 'disk-recovered' })
  })

  test('has the time of its foremost cluster, which the lobby shows in whole seconds', async () => {
    const { session, round } = await setUp()
    round.clusters[1]?.sim.runUntil(1_999)
    expect([round.elapsedMs, lobbyFields(session).elapsedMs]).toEqual([1_999, 1_000])
  })

  test("was running if any cluster's log ends neither in a pause nor in its end", () => {
    const logOf = (...inputs: Input[]) =>
      partial<ClusterLog>({
        entries: [{ kind: 'phase', phase: 'running' } as const, ...inputs].map(input => ({ t: 'input', input })),
      })
    const stopped = [logOf({ kind: 'end', atMs: 0 }), logOf({ kind: 'phase', atMs: 0, phase: 'paused' })]
    expect([wasRunning(stopped), wasRunning([...stopped, logOf({ kind: 'halt', atMs: 0 })])]).toEqual([false, true])
  })

  test('runs at its new speed, with its watermarks ahead', async () => {
    const { round, clock, run } = await setUp()
    await run({ kind: 'speed', speed: 0.5 })
    await clock.advance(3_000)
    expect(round.elapsedMs).toBe(1_500)
  })

  test('has its changed speed after a restart', async () => {
    const { run, restart } = await setUp()
    await run({ kind: 'speed', speed: 0.5 })
    const restored = await restart()
    await FakeConnection.instructor(restored)
    await restored.roundLoader.loading
    expect(restored.round?.speed).toBe(0.5)
  })

  test('that is unloaded just as it ends reaches its debrief only when it is reloaded', async () => {
    const { session, store, clock, run } = await setUp()
    await run({ kind: 'pause' })
    const end = holdNext(store, 'append')
    const ended = run({ kind: 'end' })
    await end.reached
    const closing = holdNext(store, 'append')
    end.release()
    await Promise.all([ended, closing.reached])
    session.roundLoader.evict()
    closing.release()
    await clock.settle()
    expect(session.record.phase).toBe('round')
    session.roundLoader.check()
    await expect.poll(() => session.record.results?.[0]?.clusters, { interval: 1 }).toHaveLength(2)
  })

  test('logs a digest after a thousand facts', async () => {
    const { round, store, clock } = await setUp()
    addFacts(round.clusters[1]!, 1_000)
    await clock.settle()
    expect((await store.read(CODE)).at(-1)).toMatchObject({ cluster: 1, body: { t: 'digest', fact: 999 } })
  })

  test("notifies students of a step's time jump, even if nothing happened at their node", async () => {
    const { students, run } = await setUp()
    await run({ kind: 'pause' })
    for (const { received } of students) received.step = []
    await run({ kind: 'step', cluster: 0 })
    for (const { received } of students) expect(received.step).not.toEqual([])
  })
})

describe('an instructor view', () => {
  test('gets the history in messages of at most 400 facts, and the badges with the last', async () => {
    const { round, clock, run } = await setUp()
    await run({ kind: 'pause' })
    addFacts(round.clusters[0]!, 601)
    const page = spyPage()
    round.subscribeInstructor(page)
    await clock.advanceUntil('the history', () => !round.instructorFeed.hasUnsentFacts)
    expect(page.sent('instructorView')[0]?.clusters[0]?.facts).toHaveLength(200)
    expect(page.sent('facts').map(update => [update.facts.length, Object.keys(update.badges)])).toEqual([
      [400, []],
      [1, ['C']],
    ])
  })

  test('gets a changed result once, at the next tick, also after another view has left', async () => {
    const { session, round, clock, instructor } = await setUp()
    const other = await FakeConnection.instructor(session, 'phone')
    await clock.advance(100)
    other.leave()
    vi.spyOn(round.clusters[0]!, 'result').mockReturnValue(INITIAL_RESULT)
    await clock.advance(1_100)
    expect(instructor.received.clusterResult).toEqual([{ cluster: 0, result: INITIAL_RESULT }])
  })

  test('gets the share served together with the reply that changes it', async () => {
    const { session, clock } = await openSmallClass('round', { setup: { missionId: 'quorum-store' } })
    const page = spyPage()
    session.round!.subscribeInstructor(page)
    const served = () => session.round!.clusters[0]!.result().availability.served
    const sent = () => page.sent('clusterResult').at(-1)?.result.availability.served ?? 0
    while (served() < 3) {
      await clock.advance(100)
      await clock.settle()
      expect(sent()).toBe(served())
    }
  })

  test('gets the times twice a second', async () => {
    const { clock, instructor } = await setUp()
    await clock.advance(1_000)
    expect(instructor.received.times).toHaveLength(2)
  })
})

test('rounds share one tick, which outlives all but the last of them', async () => {
  const clock = new TestClock()
  const calls: string[] = []
  const stopFirst = onTick(clock, () => calls.push('first'))
  await clock.tick(50)
  const stopSecond = onTick(clock, () => calls.push('second'))
  await clock.tick(50)
  for (const stop of [stopFirst, stopSecond]) {
    stop()
    await clock.tick(100)
  }
  expect(calls).toEqual(['first', 'second', 'second'])
})
