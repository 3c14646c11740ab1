import { Session } from 'node:inspector/promises'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import { MemoryBudget } from '#server/class/resources/memory-budget.ts'
import type { MemoryTenant } from '#server/class/resources/memory-budget.ts'
import { UNLOAD_UNWATCHED_AFTER_MS, FINISHED_ROUND_LINGER_MS } from '#server/class/resources/round-loader.ts'
import { buildProjectorView } from '#server/http/projector.ts'
import { restoreClass } from '#server/ownership/restore.ts'
import { RECORDS_PER_READ } from '#server/store/limits.ts'
import { storeErrors } from '#server/store/errors.ts'
import { textOf, until } from '../harness/classroom.ts'
import { createTestSession, FakeConnection } from '../harness/session.ts'
import { memoryStore } from '../store/memory.ts'
import { systemClock } from '#server/infra/clock.ts'

const BUDGET_BYTES = 10_000_000

/** Creates a class with a running round that already has some facts, on a fake clock. */
async function startRunningClass(diskBytesMax?: number) {
  let nowMs = 0
  const memory = new MemoryBudget(BUDGET_BYTES)
  const parts = { memory, diskBytesMax, clock: { ...systemClock, now: () => nowMs }, gracePeriodMs: 10_000 }
  const store = memoryStore()
  const session = await createTestSession({ ...parts, store })
  const instructor = await FakeConnection.instructor(session)
  const ana = await FakeConnection.student(session, 'Ana')
  onTestFinished(() => session.dispose())
  await instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 5 })
  await instructor.command({ kind: 'brief' })
  await instructor.command({ kind: 'start', chaos: true })
  await instructor.command({ kind: 'pause' })
  for (let n = 0; n < 60; n++) await instructor.command({ kind: 'step', cluster: null })
  await instructor.command({ kind: 'resume' })
  return {
    session,
    instructor,
    ana,
    memory,
    advance: (ms: number): void => {
      nowMs += ms
      memory.check()
    },
    end: async (): Promise<void> => {
      await instructor.command({ kind: 'pause' })
      await instructor.command({ kind: 'end' })
      await until('the scores', () => ana.received.result)
      await until('the stored facts', () => !session.rounds.isClosing)
    },
    restart: async (): Promise<ClassSession> => {
      await session.dispose()
      const { ownerEpoch } = await store.claim(session.id, session.ownerEpoch, 'restarted')
      const again = (await restoreClass(store, session.id, ownerEpoch, parts))!.session
      onTestFinished(() => again.dispose())
      return again
    },
  }
}

function tenant(network: string, heapBytes: number, isInUse = true): MemoryTenant {
  const created = { network, heapBytes, isInUse, check() {}, evict: () => void (created.heapBytes = 0) }
  return created
}

async function collectGarbage(): Promise<void> {
  // A weak reference holds its target until the end of the current turn.
  await nextTurn()
  const inspector = new Session()
  inspector.connect()
  await inspector.post('HeapProfiler.collectGarbage')
  await nextTurn()
  inspector.disconnect()
}

const factsIn = ({ round }: ClassSession) => [...round!.clusters[0]!.facts]

test('keeps a round through a one-minute outage, unloads an unwatched one and reloads it paused', async () => {
  const { session, instructor, ana, memory, advance } = await startRunningClass()
  const factsBefore = factsIn(session)
  instructor.leave()
  advance(2 * UNLOAD_UNWATCHED_AFTER_MS)
  ana.leave()
  advance(65_000)
  expect(session.round?.running).toBe(true)
  advance(UNLOAD_UNWATCHED_AFTER_MS)
  expect([session.round, memory.freeBytes]).toEqual([null, BUDGET_BYTES])
  await ana.rejoin()
  await session.roundLoader.loading
  expect(session.round?.pauseReason).toEqual({ code: 'paused-while-empty' })
  expect(factsIn(session).slice(0, factsBefore.length)).toEqual(factsBefore)
  expect(await instructor.command({ kind: 'resume' })).toBeNull()
})

test('unloads a finished round, retains its scores, and reloads it for an instructor', async () => {
  const { session, ana, advance, end } = await startRunningClass()
  await end()
  const projector = buildProjectorView(session).clusters
  const result = session.round!.clusters[0]!.result()
  const { availability, safety } = result
  expect(projector[0]!.result).toMatchObject({ availability, safety })
  const facts = factsIn(session)
  const cluster = new WeakRef(session.round!.clusters[0]!)
  advance(FINISHED_ROUND_LINGER_MS)
  await collectGarbage()
  expect(cluster.deref() === undefined).toBe(true)
  ana.leave()
  await ana.rejoin()
  expect([buildProjectorView(session).clusters, session.round, session.roundLoader.loading]).toEqual([
    projector,
    null,
    null,
  ])
  expect(ana.received.result).toEqual([result, result])
  const instructorView = await FakeConnection.instructor(session)
  await session.roundLoader.loading
  expect([factsIn(session), instructorView.received.instructorView?.length]).toEqual([facts, 1])
})

test('evicts from the network that uses the most memory: unused rounds first, then the largest', () => {
  const memory = new MemoryBudget(100)
  const all = [
    tenant('school', 45),
    tenant('school', 2, false),
    tenant('greedy', 30),
    tenant('greedy', 40),
    tenant('greedy', 5, false),
  ]
  for (const item of all) memory.add(item)
  memory.check()
  expect(all.map(({ heapBytes }) => heapBytes)).toEqual([45, 2, 30, 0, 0])
})

test.each(['waits', 'is ended'])(
  'a round that does not fit reports so, %s, and is reloaded once memory is free',
  async how => {
    const { session, instructor, memory, advance } = await startRunningClass()
    const other = tenant('other', BUDGET_BYTES)
    session.roundLoader.evict()
    memory.add(other)
    advance(1)
    expect(buildProjectorView(session)).toMatchObject({ loadState: 'no-room', paused: true })
    expect(await instructor.command({ kind: 'resume' })).toMatch(/no memory/)
    if (how === 'is ended') await instructor.command({ kind: 'end' })
    memory.delete(other)
    advance(1)
    await session.roundLoader.loading
    expect([session.record.phase, session.round?.over]).toEqual(how === 'waits' ? ['round', false] : ['debrief', true])
  },
)

test('reads no log at startup, loads a round in batches and retries after a store error', async () => {
  const { session, instructor, advance, end, restart } = await startRunningClass()
  for (let n = 0; n < RECORDS_PER_READ; n++) await instructor.command({ kind: 'speed', speed: 1 })
  await end()
  const read = vi.spyOn(session.store, 'read')
  const facts = factsIn(session)
  const again = await restart()
  expect(read).not.toHaveBeenCalled()
  read.mockRejectedValueOnce(storeErrors.overloaded())
  expect(buildProjectorView(again).loadState).toBe('reading')
  await again.roundLoader.loading
  expect(buildProjectorView(again).loadState).toBe('reading')
  advance(1_000)
  await again.roundLoader.loading
  expect([buildProjectorView(again).loadState, factsIn(again), again.log.lastSeq]).toEqual([
    '',
    facts,
    session.log.lastSeq,
  ])
  expect(read.mock.calls.filter(([, filter]) => filter?.limit !== RECORDS_PER_READ)).toEqual([])
})

test('reports a debrief of another version as unreadable', async () => {
  const { session, end, restart } = await startRunningClass()
  await end()
  const [stored] = await session.store.listRecordings(session.id)
  vi.spyOn(session.store, 'listRecordings').mockResolvedValue([{ ...stored!, header: { simVersion: 0 } }])
  const again = await restart()
  buildProjectorView(again)
  await again.roundLoader.loading
  expect(buildProjectorView(again).loadState).toBe('unreadable')
})

test('warns near the disk quota, then ends the round and refuses new ones, even after a restart', async () => {
  const { session, instructor, ana, restart } = await startRunningClass(100_000)
  await instructor.command({ kind: 'pause' })
  for (let n = 0; n < 1_000 && session.quota.refusal === null; n++)
    await instructor.command({ kind: 'set-clocks', cluster: null })
  await until('the debrief', () => ana.received.result)
  expect(instructor.received.notice?.map(textOf)).toEqual([
    textOf({ code: 'class-quota-low', maxMb: 0.1 }),
    textOf(session.quota.refusal),
  ])
  expect(ana.received.notice?.at(-1)).toMatchObject({ reason: { code: 'class-quota-exceeded', maxMb: 0.1 } })
  await instructor.command({ kind: 'brief' })
  expect(await instructor.command({ kind: 'start', chaos: false })).toBe(
    textOf({ code: 'class-quota-exceeded', maxMb: 0.1 }),
  )
  const again = await restart()
  await FakeConnection.instructor(again)
  expect(again.quota.refusal).toEqual({ code: 'class-quota-exceeded', maxMb: 0.1 })
})
