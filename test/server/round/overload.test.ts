import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { LoopShare } from '#server/infra/loop-share.ts'
import type { Cluster } from '#server/round/cluster/cluster.ts'
import { InstructorFeed } from '#server/round/instructor-feed.ts'
import { OverloadDetector } from '#server/round/cluster-pump.ts'
import type { Connection } from '#server/round/connection.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'
import { missionOf } from '#shared/missions/index.ts'
import { systemClock } from '#server/infra/clock.ts'
import { restoreCluster } from '../harness/restore.ts'

const DURATION_MS = 300_000

/** Creates a cluster of bots that runs at four times normal speed from wall time 0. */
function startCluster(steps: readonly MissionStep[]): Cluster {
  const mission = missionOf({ missionId: 'heartbeat' })
  const settings = createSettings(mission, 1, 5, DURATION_MS, 'L2', ['bot', 'bot', 'bot', 'bot', 'bot'])
  const events = { fact: () => {}, entry: () => {}, due: () => {} }
  const header = createHeader(mission, 1, settings, 'Busy', 1)
  const cluster = restoreCluster(0, header, [], 4, { steps, name: '', seed: null }, events)
  cluster.durableMs = DURATION_MS
  cluster.pace.run(0)
  return cluster
}

test('a cluster that lags behind a queued input reaches it, although a planned fault is due first', () => {
  const cluster = startCluster([{ do: 'fault', atMs: 100, type: 'crash', params: { nodes: ['A'] }, durationMs: 1_000 }])
  cluster.enqueue({ kind: 'end', atMs: 30_000 }).settle(true)
  for (let wallMs = 0; wallMs < 10_000; wallMs += 10) cluster.advance(wallMs)
  expect(cluster.ended).toBe(true)
})

test('an instructor view that opens late gets every fact, and then the same message objects as the others', async () => {
  const cluster = startCluster([])
  const feed = new InstructorFeed(new LoopShare(() => 0), systemClock, {
    round: 1,
    mission: 'heartbeat',
    level: 'L2',
  })
  feed.add(cluster)
  const openPage = (): unknown[] => {
    const bodies: unknown[] = []
    const page: Connection = { send: (_type, body) => void bodies.push(body), close: () => {} }
    feed.sendSnapshot(page, 0)
    return bodies
  }
  const runUntil = async (atMs: number): Promise<void> => {
    cluster.sim.runUntil(atMs)
    feed.scheduleUpdate(cluster)
    for (let n = 0; n < 50; n++) await nextTurn()
  }
  const early = openPage()
  await runUntil(100_000)
  const late = openPage()
  await runUntil(110_000)
  await runUntil(120_000)
  const factNumbers = (bodies: unknown[]) => JSON.stringify(bodies).match(/"n":\d+/g)
  expect(factNumbers(late)?.length).toBeGreaterThanOrEqual(cluster.facts.length)
  expect(factNumbers(late)).toEqual(factNumbers(early))
  expect(late.at(-1)).toBe(early.at(-1))
})

test('a fast cluster catches up on half a second', () => {
  const cluster = startCluster([])
  cluster.advance(500)
  expect([cluster.dueMs(500), cluster.lagWallMs(500)]).toEqual([2_000, 0])
})

test.each([
  ['a lag that keeps coming back', true, 600, [0, 2_000, 4_000]],
  ['a short lag', false, 400, [0, 2_000, 4_000]],
  ['one stall that many clusters report', false, 60_000, [0, 10, 20, 900]],
  ['stalls that are far apart', false, 600, [0, 20_000, 40_000]],
])('%s is overload: %s', (_, expected, lagMs, timesMs) => {
  const detector = new OverloadDetector()
  for (const wallMs of timesMs) detector.record(lagMs, wallMs)
  expect(detector.isOverloaded(timesMs.at(-1)!)).toBe(expected)
})
