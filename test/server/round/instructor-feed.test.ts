import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { LoopShare } from '#server/infra/loop-share.ts'
import type { InitialFaultPlan } from '#server/round/cluster/planned-inputs.ts'
import { BACKGROUND_BATCH_MS, InstructorFeed, TICK_INTERVAL_MS } from '#server/round/instructor-feed.ts'
import type { Connection } from '#server/round/connection.ts'
import { missions } from '#shared/missions/index.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import { systemClock } from '#server/infra/clock.ts'
import { restoreCluster } from '../harness/restore.ts'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

test('sends at most one snapshot every 5 s, and none after the page has left', () => {
  const view = new InstructorFeed(new LoopShare(() => 0), systemClock, {
    round: 1,
    mission: 'election',
    level: 'L2',
  })
  const snapshotTimes: number[] = []
  const page = {
    send: (kind: string) => {
      if (kind === 'instructorView') snapshotTimes.push(performance.now())
    },
  } as unknown as Connection
  const beganMs = performance.now()
  const requestSnapshot = (): void => view.sendSnapshot(page, performance.now())
  for (let n = 0; n < 60; n++) {
    requestSnapshot()
    vi.advanceTimersByTime(200)
  }
  expect(snapshotTimes.map(atMs => Math.round(atMs - beganMs))).toEqual([0, 5_000, 10_000])
  requestSnapshot()
  view.unsubscribe(page)
  vi.advanceTimersByTime(60_000)
  expect(snapshotTimes).toHaveLength(3)
})

const PLAN: InitialFaultPlan = {
  steps: [{ do: 'fault', atMs: 80_000, type: 'crash', params: { nodes: ['A'] }, durationMs: 1_000 }],
  name: '',
  seed: null,
}

/** Lets a page that watches cluster 3 follow a round in which every cluster has just had new facts. */
function followRound(clusterCount: number, unreadBytes = (): number => 0) {
  const mission = missions['election']!
  const header = createHeader(mission, 1, createSettings(mission, 1, 3, 90_000, 'L2', ['bot', 'bot', 'bot']), '', 1)
  const events = { fact() {}, entry() {}, due() {} }
  const clusters = Array.from({ length: clusterCount }, (_, n) => restoreCluster(n, header, [], 1, PLAN, events))
  const share = { run: (task: () => void) => task() } as LoopShare
  const feed = new InstructorFeed(share, systemClock, { round: 1, mission: 'election', level: 'L2' })
  for (const cluster of clusters) feed.add(cluster)
  const updated = new Set<number>()
  const send: Connection['send'] = (type, body) => {
    if (type === 'facts') updated.add((body as MessagesToClient['facts']).cluster)
  }
  const page: Connection = { send, unreadBytes, close() {} }
  feed.sendSnapshot(page, 0)
  feed.watch(page, 3)
  vi.advanceTimersByTime(1)
  for (const cluster of clusters) {
    cluster.pace.run(0)
    cluster.sim.runUntil(60_000)
    feed.scheduleUpdate(cluster)
  }
  vi.advanceTimersByTime(1)
  return { feed, updated, clusters, page }
}

test('streams every cluster of a small class at once', () => {
  expect(followRound(12).updated.size).toBe(12)
})

test('streams the watched cluster of a large class at once, and spreads the others over a tick', () => {
  const { feed, updated } = followRound(20)
  expect([...updated]).toEqual([3])
  feed.tick(0)
  vi.advanceTimersByTime(TICK_INTERVAL_MS / 2 - 1)
  expect(updated.size).toBe(10)
  vi.advanceTimersByTime(TICK_INTERVAL_MS / 2)
  expect(updated.size).toBe(20)
})

test('holds the other clusters back until a slow page has read what it was sent', () => {
  let unreadBytes = 1_000_000
  const { feed, updated } = followRound(20, () => unreadBytes)
  feed.tick(0)
  vi.advanceTimersByTime(TICK_INTERVAL_MS)
  expect([updated.size, feed.hasUnsentFacts]).toEqual([1, true])
  unreadBytes = 0
  vi.advanceTimersByTime(TICK_INTERVAL_MS)
  expect([updated.size, feed.hasUnsentFacts]).toEqual([20, false])
})

test('spreads the history of a large class over ticks for a page that opens late', () => {
  const { feed } = followRound(20)
  const send = vi.fn<Connection['send']>()
  const updatedCount = () =>
    new Set(send.mock.calls.flatMap(([, body]) => ('badges' in body ? [body.cluster] : []))).size
  feed.sendSnapshot({ send, close() {} }, 0)
  vi.advanceTimersByTime(1)
  // The two pages watch different clusters.
  expect(updatedCount()).toBe(2)
  feed.tick(0)
  vi.advanceTimersByTime(TICK_INTERVAL_MS)
  expect(updatedCount()).toBe(20)
})

test("sends the background clusters' fault plans after the snapshot", () => {
  const { feed } = followRound(20)
  const clustersWithPlan: number[] = []
  const send: Connection['send'] = (_type, body) => {
    const parts = (body as Partial<MessagesToClient['instructorView']>).clusters ?? [body as MessagesToClient['plans']]
    for (const part of parts) if ('plans' in part && part.plans.length > 0) clustersWithPlan.push(part.cluster)
  }
  feed.sendSnapshot({ send, close() {} }, 0)
  expect(clustersWithPlan).toEqual([0, 3])
  feed.tick(0)
  vi.advanceTimersByTime(TICK_INTERVAL_MS)
  expect(clustersWithPlan.toSorted((a, b) => a - b)).toEqual([...Array(20).keys()])
})

describe('a background cluster with a new fact', () => {
  function addFact() {
    const { feed, updated, clusters, page } = followRound(20)
    const { sim } = clusters[7]!
    const isSentAtTick = (): boolean => {
      updated.clear()
      feed.tick(0)
      vi.advanceTimersByTime(TICK_INTERVAL_MS)
      return updated.has(7)
    }
    isSentAtTick()
    sim.runUntil(sim.nextFactAtMs()!)
    return { feed, page, sim, updated, isSentAtTick }
  }

  test('is sent once the fact has waited for a batch', () => {
    const { sim, isSentAtTick } = addFact()
    expect(isSentAtTick()).toBe(false)
    sim.runUntil(sim.world.nowMs + BACKGROUND_BATCH_MS)
    expect(isSentAtTick()).toBe(true)
  })

  test('is sent at the next tick if a fault has started', () => {
    const { sim, isSentAtTick } = addFact()
    const atMs = sim.world.nowMs
    sim.submit({ kind: 'fault', atMs, id: 'h1', type: 'crash', params: { nodes: ['A'] }, durationMs: 5_000 })
    expect(isSentAtTick()).toBe(true)
  })

  test('is sent as soon as a page selects it', () => {
    const { feed, page, updated } = addFact()
    updated.clear()
    feed.watch(page, 7)
    vi.advanceTimersByTime(1)
    expect([...updated]).toEqual([7])
  })
})
