import { expect, test } from 'vitest'
import { HOLD_WALL_MS_MAX } from '#server/round/cluster/arrival-delay.ts'
import type { Cluster } from '#server/round/cluster/cluster.ts'
import { NO_FAULT_PLAN } from '#server/round/cluster/planned-inputs.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { GRACE_MS } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { restoreCluster } from '../harness/restore.ts'

const mission = missions['election'] as Mission
const SECONDS = 240
const STALL_EVERY = 40

interface DisplayedFact {
  fact: Fact
  wallMs: number
}

/**
 * Runs five bots for a few minutes on a server that stalls periodically. `marksDisplayed` says whether `markDisplayed`
 * is called.
 */
function runWithStalls(
  seed: number,
  speed: number,
  marksDisplayed: boolean,
  stallMsMax = HOLD_WALL_MS_MAX,
): DisplayedFact[] {
  const settings = createSettings(mission, seed, 5, SECONDS * 1_000, 'L2', ['bot', 'bot', 'bot', 'bot', 'bot'])
  const displayed: DisplayedFact[] = []
  const fresh: Fact[] = []
  let wallMs = 0
  let stalls = 0
  const cluster = restoreCluster(0, createHeader(mission, seed, settings, 'Heron', 1), [], speed, NO_FAULT_PLAN, {
    fact: fact => {
      fresh.push(fact)
    },
    entry() {},
    due: input => cluster.enqueue(input).settle(true),
  })
  cluster.durableMs = SECONDS * 1_000
  cluster.pace.run(0)
  while (!cluster.ended) {
    const nextMs = cluster.nextWallMs()
    const isStall = ++stalls % STALL_EVERY === 0
    wallMs = Math.max(wallMs, Math.ceil(nextMs)) + (isStall ? drawBetween(seed, 'stall', stalls, 0, 5, stallMsMax) : 0)
    cluster.advance(wallMs)
    for (const fact of fresh.splice(0)) displayed.push({ fact, wallMs })
    if (marksDisplayed) cluster.markDisplayed(wallMs)
  }
  return displayed
}

/**
 * Returns, for each delivery at its scheduled time, its displayed latency minus its simulated latency, in wall-clock
 * ms.
 */
function latencyErrors(displayed: readonly DisplayedFact[], speed: number): number[] {
  const sent = new Map<string, DisplayedFact & { fact: { kind: 'sent' } }>()
  return displayed.flatMap(({ fact, wallMs }) => {
    if (fact.kind === 'sent') sent.set(fact.message, { fact, wallMs })
    if (fact.kind !== 'delivered') return []
    const from = sent.get(fact.message)
    const arrivalMs = from?.fact.arrivals[fact.copy]
    if (from === undefined || arrivalMs === undefined || from.fact.atMs + arrivalMs !== fact.atMs) return []
    return [wallMs - from.wallMs - arrivalMs / speed]
  })
}

for (const speed of [0.5, 1, 2]) {
  test(
    `at speed ${speed}, no message appears faster than its latency despite short stalls, and few are late`,
    { tags: speed === 1 ? [] : ['slow'] },
    () => {
      for (let seed = 1; seed <= 20; seed++) {
        const errors = latencyErrors(runWithStalls(seed, speed, true), speed)
        expect(errors.length, `seed ${seed}`).toBeGreaterThan(100)
        expect(Math.min(...errors), `seed ${seed}`).toBeGreaterThanOrEqual(-1.001)
        // One run in forty is late. Shifting the clock instead would delay every message in flight.
        expect(errors.filter(errorMs => errorMs > 5).length / errors.length, `seed ${seed}`).toBeLessThan(0.15)
      }
    },
  )
}

test('stalls change no fact, whether they are caught up on or skipped', () => {
  const factsWith = (stallMsMax: number) => runWithStalls(1, 1, true, stallMsMax).map(({ fact }) => fact)
  expect(factsWith(3_000)).toEqual(factsWith(5))
})

test('arrivals appear early if markDisplayed is never called', () => {
  expect(Math.min(...latencyErrors(runWithStalls(1, 1, false), 1))).toBeLessThan(-2)
})

/**
 * Creates a cluster of three idle students, one of whom starts an election at 1,000 ms. Every message takes
 * `latencyMs`.
 */
function createQuietCluster(latencyMs: number): { cluster: Cluster; timesOf(kind: Fact['kind']): number[] } {
  const settings = {
    ...createSettings(mission, 1, 3, 60_000, 'L0', ['student', 'student', 'student']),
    hasClients: false,
    latency: { shape: 'constant', ms: latencyMs },
  } as const
  const facts: Fact[] = []
  const cluster = restoreCluster(0, createHeader(mission, 1, settings, 'Heron', 1), [], 1, NO_FAULT_PLAN, {
    fact: fact => {
      facts.push(fact)
    },
    entry() {},
    due() {},
  })
  cluster.durableMs = 60_000
  cluster.pace.run(0)
  cluster.advance(900)
  cluster.enqueue({ kind: 'act', atMs: 1_000, seat: 0, action: { kind: 'start-election' } }).settle(true)
  return { cluster, timesOf: kind => facts.flatMap(fact => (fact.kind === kind ? [fact.atMs] : [])) }
}

test('a message sent and delivered within one advance causes no delay', () => {
  const { cluster, timesOf } = createQuietCluster(40)
  cluster.advance(1_090)
  cluster.markDisplayed(1_090)
  expect([timesOf('sent'), timesOf('delivered')]).toEqual([
    [1_030, 1_030],
    [1_070, 1_070],
  ])
  cluster.advance(1_091)
  expect(cluster.nowMs).toBe(1_091)
})

test('a stall of a second does not delay a message that is in flight throughout', () => {
  const { cluster, timesOf } = createQuietCluster(2_000)
  cluster.advance(1_030)
  cluster.enqueue({ kind: 'halt', atMs: 1_100 }).settle(true)
  cluster.advance(2_100)
  cluster.advance(3_030)
  expect(timesOf('delivered')).toEqual([3_030, 3_030])
})

test('of a longer stall, only the excess is skipped', () => {
  const { cluster } = createQuietCluster(600)
  cluster.advance(6_000)
  cluster.advance(6_100)
  expect(cluster.nowMs).toBe(2_100)
})

test('at a high speed, a press during a stall is applied within the grace period', () => {
  const { cluster } = createQuietCluster(600)
  cluster.pace.setSpeed(4, 1_000)
  expect(cluster.dueMs(2_000)).toBe(1_000 + GRACE_MS)
})

test.each([
  { waitMs: 400, reachedMs: 1_600 },
  { waitMs: 5_000, reachedMs: 2_200 },
])('a wait of $waitMs ms for the disk is treated as a stall', ({ waitMs, reachedMs }) => {
  const { cluster } = createQuietCluster(600)
  cluster.durableMs = 1_200
  cluster.advance(1_200)
  cluster.advance(1_200 + waitMs)
  expect(cluster.nowMs).toBe(1_200)
  cluster.durableMs = 60_000
  cluster.advance(1_200 + waitMs)
  expect(cluster.nowMs).toBe(reachedMs)
})
