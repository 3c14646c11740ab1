import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, test, vi } from 'vitest'
import { NO_FAULT_PLAN, PlannedInputs } from '#server/round/cluster/planned-inputs.ts'
import type { InitialFaultPlan } from '#server/round/cluster/planned-inputs.ts'
import { Cluster, HeapFootprint } from '#server/round/cluster/cluster.ts'
import { hasRoomForFacts, hasUsedFactShare } from '#server/round/cluster/fact-budget.ts'
import { WatermarkWriter } from '#server/round/watermarks.ts'
import type { Watermark } from '#server/round/watermarks.ts'
import { missions } from '#shared/missions/index.ts'
import { REPLAY_FACTS_MAX, DigestVerifier } from '#shared/recording/format.ts'
import type { RecordingEntry } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { factOf } from '../../shared/analysis/facts.ts'
import { restoreCluster } from '../harness/restore.ts'

const mission = missions['election']!
const DURATION_MS = 60_000
const header = createHeader(mission, 1, createSettings(mission, 1, 3, DURATION_MS, 'L2', ['bot', 'bot', 'bot']), '', 1)
const EVENTS = { fact() {}, entry() {}, due() {} }

const restore = (entries: RecordingEntry[], index = 0) =>
  restoreCluster(index, header, entries, 1, NO_FAULT_PLAN, EVENTS)
const partition = (atMs: number): Input => ({
  kind: 'fault',
  atMs,
  id: `h${atMs}`,
  type: 'partition',
  params: { side: ['A'] },
  durationMs: null,
})
const faultTimesOf = ({ facts }: Cluster) =>
  facts.filter(({ kind }) => kind === 'fault-started').map(({ atMs }) => atMs)
const haltingAt = (atMs: number): InitialFaultPlan => ({ ...NO_FAULT_PLAN, steps: [{ do: 'halt', atMs }] })
const PLAN = { kind: 'plan', atMs: 100, id: 'p1', seed: null, steps: haltingAt(50).steps } as const

/** Returns a cluster that has been running since the wall time 0. */
function running(durableMs: number, { speed = 1, index = 0, fromMs = 0 } = {}): Cluster {
  const cluster = restore([], index)
  cluster.durableMs = durableMs
  cluster.pace.setSpeed(speed, 0)
  cluster.pace.set(fromMs, 0)
  cluster.pace.run(0)
  return cluster
}

/** Returns a running cluster that has reached its watermark on time. */
function runningAt(durableMs: number): Cluster {
  const cluster = running(durableMs)
  cluster.sim.runUntil(durableMs)
  return cluster
}

describe("an input's timestamp", () => {
  test('is 12 ms of wall time ahead, except during a pause', () => {
    const cluster = running(1_000, { speed: 2 })
    expect(cluster.nextTimestamp(100)).toBe(224)
    cluster.pause(100)
    expect(cluster.nextTimestamp(500)).toBe(200)
  })

  test('never precedes a queued input', () => {
    const cluster = running(1_000)
    for (const atMs of [400, 500]) cluster.enqueue(partition(atMs))
    expect(cluster.nextTimestamp(100)).toBe(500)
  })

  test('never follows the end of the round', () => {
    expect(runningAt(DURATION_MS).nextTimestamp(DURATION_MS)).toBe(DURATION_MS)
  })

  test('stops advancing after a wait of a second for the disk', () => {
    expect([1_099, 5_000].map(wallMs => runningAt(100).nextTimestamp(wallMs))).toEqual([1_111, 1_112])
  })
})

describe('a cluster', () => {
  test('neither advances, shows nor pauses beyond its watermark', () => {
    const cluster = running(100)
    cluster.advance(200)
    expect([cluster.nowMs, cluster.displayMs(200), cluster.nextWallMs()]).toEqual([100, 100, Infinity])
    cluster.pause(200)
    expect(cluster.nextTimestamp(200)).toBe(100)
  })

  test.each([
    [true, [50, 60]],
    [false, [60]],
  ])('waits at an input until its write has settled (durable: %s)', (isDurable, applied) => {
    const cluster = running(1_000)
    const first = cluster.enqueue(partition(50))
    cluster.enqueue(partition(60)).settle(true)
    cluster.advance(100)
    expect([cluster.nowMs, faultTimesOf(cluster)]).toEqual([50, []])
    first.settle(isDurable)
    cluster.advance(100)
    expect([cluster.nowMs, faultTimesOf(cluster)]).toEqual([100, applied])
  })

  test('applies a durable input when its time has come', () => {
    const cluster = running(1_000)
    cluster.enqueue(partition(50)).settle(true)
    cluster.advance(49)
    expect([faultTimesOf(cluster), cluster.nextWallMs()]).toEqual([[], 50])
    cluster.advance(50)
    expect(faultTimesOf(cluster)).toEqual([50])
  })

  test('counts an extension once it is durable', () => {
    const cluster = running(0)
    const extension = cluster.enqueue({ kind: 'extend', atMs: 5, toMs: 90_000 })
    expect(cluster.durationMs).toBe(DURATION_MS)
    extension.settle(true)
    expect(cluster.durationMs).toBe(90_000)
  })

  test('keeps the identity of a result that has not changed', () => {
    const cluster = running(0)
    const result = cluster.result()
    cluster.sim.submit({ kind: 'level', atMs: 0, seat: 0, level: 'L1' })
    expect(cluster.result()).toBe(result)
  })
})

describe('a restored cluster', () => {
  test('applies its inputs and then runs to its highest watermark', () => {
    const cluster = restore([
      { t: 'watermark', toMs: 500 },
      { t: 'input', input: partition(490) },
      { t: 'watermark', toMs: 495 },
    ])
    expect([cluster.nowMs, cluster.pace.simTimeAt(9), faultTimesOf(cluster)]).toEqual([500, 500, [490]])
  })

  test('accepts the bookmarks and concurrent plans of version 1.1', () => {
    const inputs: Input[] = [{ kind: 'bookmark', atMs: 50, text: '' }, PLAN, { ...PLAN, id: 'p2' }]
    expect(restore(inputs.map(input => ({ t: 'input', input }))).plans).toMatchObject([{ name: 'p1' }, { name: 'p2' }])
  })

  test('stops at the end of the round', () => {
    expect(restore([{ t: 'watermark', toMs: DURATION_MS + 1 }]).nowMs).toBe(DURATION_MS)
  })

  test('has its latest speed', () => {
    expect(restore([4, 2].map(speed => ({ t: 'input', input: { kind: 'speed', atMs: 0, speed } }))).pace.speed).toBe(2)
  })

  test('replays at most a second in each step', () => {
    const entries = [{ t: 'watermark', toMs: 3_000 }] as const
    const { cluster, steps } = Cluster.restore(0, header, entries, 1, NO_FAULT_PLAN, EVENTS)
    expect(Array.from(steps, () => cluster.nowMs)).toEqual([0, 1_000, 2_000])
  })

  test('logs no digest a second time', () => {
    const digests = new DigestVerifier([{ t: 'digest', fact: 1_999, digest: '' }])
    expect([999, 1_999, 2_999, 3_000].filter(fact => digests.isDue(fact))).toEqual([2_999])
  })
})

describe('PlannedInputs', () => {
  const STEP = { kind: 'halt', atMs: 0, step: 'due' } as const

  test('gives the end once, and again if its write failed', () => {
    const planned = new PlannedInputs(NO_FAULT_PLAN, 500)
    const end = { kind: 'end', atMs: 500 } as const
    expect([499, 500, 500].map(ms => planned.take(ms))).toEqual([[], [end], []])
    planned.requeue(end)
    expect(planned.take(500)).toEqual([end])
  })

  test('runs no step at the end of the round', () => {
    expect([499, 500].map(ms => new PlannedInputs(haltingAt(ms), 500).nextEvaluationMs())).toEqual([499, Infinity])
  })

  test('is not shortened by an extension to an earlier time', () => {
    const planned = new PlannedInputs(NO_FAULT_PLAN, 500)
    for (const toMs of [900, 700]) planned.onApplied({ kind: 'extend', atMs: 0, toMs })
    expect(planned.durationMs).toBe(900)
  })

  test.each<[string, Input, string[], number, Input[]]>([
    ['a manual halt cancels everything', { kind: 'halt', atMs: 0 }, [], Infinity, []],
    ["a plan's halt cancels nothing", { ...STEP, step: 'other' }, [''], 120, [STEP]],
    ['a step that was applied is no longer due', STEP, [''], 120, []],
    ['a new plan runs beside the others', PLAN, ['', 'p1'], 120, [STEP]],
    ['a replacing plan runs alone, from its own start', { ...PLAN, instead: true }, ['p1'], 150, []],
  ])('%s', (_title, input, names, nextMs, due) => {
    const planned = new PlannedInputs(haltingAt(120), 500)
    planned.requeue(STEP)
    planned.onApplied(input)
    expect([planned.started.map(({ name }) => name), planned.nextEvaluationMs(), planned.take(0)]).toEqual([
      names,
      nextMs,
      due,
    ])
  })

  test('discards a finished plan when another starts', () => {
    const plans = new PlannedInputs(haltingAt(0), 500)
    plans.onApplied({ ...STEP, step: 'plan0' })
    plans.onApplied(PLAN)
    expect(plans.started).toMatchObject([{ name: 'p1' }])
  })
})

describe('WatermarkWriter', () => {
  function writeAt(wallMs: number, ...clusters: Cluster[]) {
    const writes: { watermarks: readonly Watermark[]; resolve(): void; reject(): void }[] = []
    const settled = vi.fn()
    const writer = new WatermarkWriter(
      clusters,
      watermarks => new Promise((resolve, reject) => void writes.push({ watermarks, resolve, reject })),
      settled,
    )
    writer.writeAhead(wallMs)
    return { writer, writes, settled, written: writes.flatMap(({ watermarks }) => watermarks) }
  }

  test('writes a second of wall time ahead once less than 300 ms are left', () => {
    expect([200, 201].map(ms => writeAt(ms, running(1_000, { speed: 2 })).written)).toEqual([
      [],
      [{ cluster: null, toMs: 2_402 }],
    ])
  })

  test('writes nothing beyond the end of the round', () => {
    expect([DURATION_MS - 1, DURATION_MS].map(ms => writeAt(ms, runningAt(ms)).written)).toEqual([
      [{ cluster: null, toMs: DURATION_MS }],
      [],
    ])
  })

  test.each([
    [1_000, { cluster: null, toMs: 2_000 }],
    [1_001, { cluster: 0, toMs: 1_000 }],
  ])('for clusters that are %i ms apart writes %o', (fromMs, watermark) => {
    expect(writeAt(0, running(0), running(1_500, { index: 1, fromMs })).written).toEqual([watermark])
  })

  test('writes nothing for a paused cluster', () => {
    expect(writeAt(0, restore([]), running(0, { index: 1 })).written).toEqual([{ cluster: 1, toMs: 1_000 }])
  })

  test.each([
    ['resolve', 1_000, 1],
    ['reject', 0, 2],
  ] as const)(
    'waits for its write to %s before it advances or writes again',
    async (outcome, durableMs, writeCount) => {
      const cluster = running(0)
      const { writer, writes, settled } = writeAt(0, cluster)
      writer.writeAhead(1)
      expect([cluster.durableMs, writes.length]).toEqual([0, 1])
      writes[0]?.[outcome]()
      await nextTurn()
      writer.writeAhead(2)
      expect([cluster.durableMs, writes.length, settled.mock.calls.length]).toEqual([
        durableMs,
        writeCount,
        2 - writeCount,
      ])
    },
  )

  test('does not lower a watermark that a step has raised meanwhile', async () => {
    const cluster = running(0)
    writeAt(0, cluster).writes[0]?.resolve()
    cluster.durableMs = 5_000
    await nextTurn()
    expect(cluster.durableMs).toBe(5_000)
  })
})

describe("a cluster's resources", () => {
  test('count 400 bytes for a fact, and a pointer for each entry of a changed list', () => {
    const footprint = new HeapFootprint()
    const log = [1, 2]
    for (const disk of [{ log }, { log }, { log: [...log, 3] }]) footprint.take(factOf('stored', { disk }))
    expect(footprint.bytes).toBe(3 * 400 + 5 * 8)
  })

  test.each([
    [499, 0, 0, false],
    [500, 0, 99_999, true],
    [500, 0, 100_000, false],
    [500, 500, 29_999, true],
    [500, 500, 30_000, false],
  ])('stop a seat with %i actions beside one with %i when %i facts are spare: %s', (own, other, spare, isStopped) => {
    expect(hasUsedFactShare({ facts: REPLAY_FACTS_MAX - spare, actionCounts: [own, other], leftMs: 0 }, 0)).toBe(
      isStopped,
    )
  })

  test('reserve 50 facts for each remaining second', () => {
    expect([50, 49].map(spare => hasRoomForFacts({ facts: REPLAY_FACTS_MAX - spare, leftMs: 1_000 }))).toEqual([
      true,
      false,
    ])
  })

  test('are counted from its facts and from the actions of each seat', () => {
    const input = { kind: 'act', atMs: 0, seat: 1, action: { kind: 'unknown' } } as const
    const cluster = restore(Array.from({ length: 500 }, () => ({ t: 'input', input })))
    expect(cluster.footprint.bytes).toBe(400 * cluster.facts.length)
    cluster.results.trace.facts.length = REPLAY_FACTS_MAX
    expect([0, 1].map(seat => cluster.isOverBudget(seat))).toEqual([false, true])
  })
})
