import { describe, expect, test } from 'vitest'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { foldScore, createScoreState, SAFETY_COST, scoreOf } from '#shared/analysis/score.ts'
import type { FactDraft, Fact, Severity } from '#shared/sim/model/facts.ts'
import type { RequestDependency, Mission } from '#shared/sim/model/mission.ts'
import { missions } from '#shared/missions/index.ts'
import { BUCKET_MS } from '#shared/missions/kit/histogram.ts'
import { probe, withOverrides } from '../sim/probe.ts'

const ids = ['A', 'B', 'C', 'D', 'E']
const deadlineMs = 20_000

type Loose = { [name: string]: unknown }
/** Builds a fact, with defaults for the fields that the score ignores. */
const factAt = (atMs: number, kind: Fact['kind'], rest: Loose = {}): Fact =>
  ({ n: 0, atMs, kind, before: [], because: [], node: null, ...rest }) as unknown as Fact & FactDraft
/** A request to a node that is paused or slow. */
const queuedAt = (atMs: number, node: string) =>
  factAt(atMs, 'asked', {
    to: node,
    request: 'c0/1',
    client: 0,
    operation: { kind: 'x' },
    deadlineAtMs: atMs + deadlineMs,
  })
const requested = (atMs: number, node: string, request = 'c0/1', hop = 0) =>
  factAt(atMs, 'requested', {
    node,
    request,
    client: 0,
    local: 1,
    hop,
    operation: { kind: 'x' },
    deadlineAtMs: atMs + deadlineMs,
  })
const replied = (atMs: number, tookMs: number, request = 'c0/1') =>
  factAt(atMs, 'replied', { node: 'A', request, client: 0, local: 1, reply: { kind: 'x' }, tookMs })
const expired = (atMs: number, request = 'c0/1') => factAt(atMs, 'expired', { request, client: 0, local: null })
const partition = (atMs: number, side: string[], fault = 'f') =>
  factAt(atMs, 'fault-started', {
    fault,
    type: 'partition',
    params: { side },
    endsAtMs: null,
    nodes: [],
    links: ids.flatMap(from => ids.filter(to => side.includes(from) !== side.includes(to)).map(to => [from, to])),
  })
const healed = (atMs: number, fault = 'f') => factAt(atMs, 'fault-ended', { fault, type: 'partition', healed: true })
const violation = (severity: Severity) => factAt(1, 'violated', { invariant: 'c', key: 'k', severity, values: {} })

/** A mission in which some replies are failures. */
const mission = withOverrides(probe as unknown as Mission, {
  workload: {
    outcome: ({ kind }) => (kind === 'sorry' ? 'refused' : kind === 'perhaps' ? 'unknown' : 'served'),
  },
})

const score = (...facts: Fact[]) => {
  const state = createScoreState(ids)
  for (const fact of facts) foldScore(state, fact, mission)
  return scoreOf(state, true)
}

test('excuses a request to a partitioned node unless the nodes that it needs are reachable', () => {
  const missedWhenPartitioned = (needs: RequestDependency) => {
    const state = createScoreState(ids)
    for (const fact of [partition(0, ['A', 'B']), requested(1_000, 'A'), expired(1_000 + deadlineMs)])
      foldScore(state, fact, withOverrides(mission, { workload: { dependencies: () => needs } }))
    return scoreOf(state, true).missed
  }
  expect([
    missedWhenPartitioned('majority'),
    missedWhenPartitioned('itself'),
    missedWhenPartitioned({ nodes: ['B'] }),
    missedWhenPartitioned({ nodes: ['C'] }),
  ]).toEqual([0, 1, 1, 0])
})

describe('safety', () => {
  test('is 100 without violations', () => expect(score(replied(2, 1)).safety).toBe(100))
  test.each(['severe', 'minor', 'liveness'] as const)('deducts the cost of a %s violation', severity =>
    expect(score(violation(severity)).safety).toBe(100 - SAFETY_COST[severity]),
  )
  test('is null if no safety invariant was exercised', () =>
    expect(scoreOf(createScoreState(ids), false).safety).toBeNull())
  test('never falls below 0', () =>
    expect(score(...Array.from({ length: 40 }, () => violation('severe'))).safety).toBe(0))
})

describe('availability', () => {
  const request = requested(1_000, 'A')
  const timeout = expired(21_000)
  test('is null until a request has finished', () => expect(score(request).onTimePercent).toBeNull())
  test('counts a reply before the deadline', () =>
    expect(score(request, replied(3_000, 2_000))).toMatchObject({ onTimePercent: 100, served: 1 }))
  test('never rounds up to 100%', () => {
    const servedReplies = Array.from({ length: 300 }, (_, n) => replied(n, 1, `c0/${n + 2}`))
    expect(score(...servedReplies, request, timeout)).toMatchObject({ onTimePercent: 99, served: 300, missed: 1 })
  })
  test.each(['sorry', 'perhaps'])('does not count the error reply "%s" as served', kind => {
    const errorReply = (atMs: number): Fact => ({ ...replied(atMs, atMs - 1_000), reply: { kind } }) as Fact
    expect(score(request, errorReply(1_400))).toMatchObject({ onTimePercent: 0, served: 0, missed: 1, p99Ms: null })
    // An immediate refusal.
    expect(score(request, errorReply(1_000))).toMatchObject({ missed: 1, excused: 0 })
    // A partitioned node could not have done better.
    expect(score(partition(500, ['A']), request, errorReply(1_400))).toMatchObject({ missed: 0, excused: 1 })
    expect(score(partition(500, ['A']), request, errorReply(1_000))).toMatchObject({ missed: 0, excused: 1 })
  })
  test('counts a timeout in a healthy cluster as missed', () =>
    expect(score(request, timeout)).toMatchObject({ onTimePercent: 0, missed: 1 }))
  test('excuses a timeout on the minority side of a partition', () =>
    expect(score(partition(500, ['A', 'B']), request, timeout)).toMatchObject({ onTimePercent: null, excused: 1 }))
  test('counts a timeout on the majority side of a partition as missed', () =>
    expect(score(partition(500, ['D', 'E']), request, timeout)).toMatchObject({ missed: 1 }))
  test('excuses a request only if it was servable for less than half of its time', () => {
    expect(score(partition(500, ['A']), request, healed(11_000), timeout)).toMatchObject({ missed: 1, excused: 0 })
    expect(score(partition(500, ['A']), request, healed(11_001), timeout)).toMatchObject({ missed: 0, excused: 1 })
  })
  test('considers only the longest continuous servable period', () => {
    const interrupted = [request, partition(8_000, ['A']), healed(8_001), partition(17_000, ['A'], 'g'), timeout]
    expect(score(...interrupted)).toMatchObject({ excused: 1 })
    expect(score(request, partition(11_000, ['A']), timeout)).toMatchObject({ missed: 1 })
  })
  test('tracks overlapping partitions separately', () =>
    expect(score(partition(1, ['A']), partition(2, ['A', 'B'], 'g'), healed(3), request, timeout)).toMatchObject({
      excused: 1,
    }))
  test('excuses a request if the node or a majority is down', () => {
    expect(score(request, factAt(1_500, 'paused', { node: 'A' }), timeout)).toMatchObject({ excused: 1 })
    expect(score(...['C', 'D', 'E'].map(node => factAt(500, 'crashed', { node })), request, timeout)).toMatchObject({
      excused: 1,
    })
    expect(score(...['C', 'D'].map(node => factAt(500, 'crashed', { node })), request, timeout)).toMatchObject({
      missed: 1,
    })
  })
  test('measures a queued request from when the client sent it', () => {
    const paused = factAt(500, 'paused', { node: 'A' })
    const woken = (atMs: number) => factAt(atMs, 'resumed', { node: 'A', pausedMs: atMs - 500, heldCount: 1 })
    const received = (atMs: number) => ({ ...requested(atMs, 'A'), deadlineAtMs: 21_000 })
    // The node runs for exactly half of the request's time, and then for slightly less.
    expect(score(paused, queuedAt(1_000, 'A'), woken(11_000), received(11_000), timeout)).toMatchObject({
      missed: 1,
      excused: 0,
    })
    expect(score(paused, queuedAt(1_000, 'A'), woken(11_001), received(11_001), timeout)).toMatchObject({
      missed: 0,
      excused: 1,
    })
  })
  test('counts a request that a slow node never handles, but excuses a paused node', () => {
    expect(score(queuedAt(1_000, 'A'), timeout)).toMatchObject({ missed: 1, excused: 0 })
    expect(score(factAt(500, 'paused', { node: 'A' }), queuedAt(1_000, 'A'), timeout)).toMatchObject({
      missed: 0,
      excused: 1,
    })
  })
  test('treats a one-way partition as a partition', () => {
    const deaf = factAt(500, 'fault-started', {
      fault: 'f',
      type: 'one-way',
      params: { from: ['B', 'C', 'D', 'E'], to: ['A'] },
      endsAtMs: null,
      nodes: [],
      links: ['B', 'C', 'D', 'E'].map(from => [from, 'A']),
    })
    expect(score(deaf, request, timeout)).toMatchObject({ excused: 1 })
  })
  test('treats 100% loss as a partition, but not 50%', () => {
    const lossy = (share: number) =>
      factAt(500, 'fault-started', {
        fault: 'f',
        type: 'loss',
        params: { from: ids, to: ids, share },
        endsAtMs: null,
        nodes: [],
        links: ids.flatMap(from => ids.filter(to => to !== from).map(to => [from, to])),
      })
    expect(score(lossy(100), request, timeout)).toMatchObject({ excused: 1 })
    expect(score(lossy(50), request, timeout)).toMatchObject({ missed: 1 })
  })
  test('attributes a redirected request to the first node', () =>
    expect(score(partition(500, ['A', 'B']), request, requested(1_600, 'C', 'c0/1', 1), timeout)).toMatchObject({
      excused: 1,
    }))
  test('counts a request lost in a redirect loop when its client sends the next', () => {
    expect(score(request, requested(30_000, 'B', 'c0/2'))).toMatchObject({ missed: 1, excused: 0 })
  })
  test('excuses a rejection by a crashed node, but not by a full one', () => {
    expect(
      score(factAt(500, 'crashed', { node: 'A' }), factAt(600, 'unreachable', { request: 'c0/1', client: 0, to: 'A' })),
    ).toMatchObject({ excused: 1 })
    expect(score(factAt(600, 'unreachable', { request: 'c0/1', client: 0, to: 'A' }))).toMatchObject({ missed: 1 })
  })
})

describe('latency', () => {
  test('is the nearest-rank p99, rounded up to a histogram boundary', () => {
    const latenciesMs = Array.from({ length: 250 }, (_, n) => ((n * 7_919) % 19_000) + 1)
    const expected = latenciesMs.toSorted((a, b) => a - b)[Math.ceil(250 * 0.99) - 1] ?? 0
    const { p99Ms } = score(...latenciesMs.map((ms, n) => replied(n, ms, `c0/${n}`)))
    expect(p99Ms).toBeGreaterThanOrEqual(expected)
    expect((p99Ms ?? 0) - expected).toBeLessThan(BUCKET_MS)
  })
  test('is null before the first reply', () => expect(score().p99Ms).toBeNull())
})

test('over whole rounds, counts each request once and gives correct bots full safety', () => {
  for (const seed of [1, 2, 3]) {
    const state = createScoreState(ids)
    const ended = new Set<string>()
    let ends = 0
    playHeadlessRound(
      missions['election'] as Mission,
      { seed, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'random' },
      fact => {
        foldScore(state, fact, mission)
        if (fact.kind === 'replied' || fact.kind === 'unreachable' || fact.kind === 'expired') {
          ended.add(fact.request)
          ends++
        }
      },
    )
    const total = scoreOf(state, true)
    expect(total.served + total.missed + total.excused).toBe(ends)
    expect(ended.size).toBe(ends)
    expect(total.served).toBeGreaterThan(5)
    expect(total).toMatchObject({ safety: 100, violations: 0 })
    expect(JSON.parse(JSON.stringify(state))).toEqual(state)
    expect(Object.keys(state.waiting).length).toBeLessThanOrEqual(2)
  }
})

test('a cluster that fails every request serves nobody', () => {
  const store = missions['quorum-store'] as Mission
  const state = createScoreState(ids)
  const refusers: Mission = {
    ...store,
    protocol: {
      ...store.protocol,
      rules: {
        ...store.protocol.rules,
        query: {
          ...store.protocol.rules['query']!,
          act: (_self, event) => (event.on === 'request' ? [{ kind: 'reply-fail', request: event.request.n }] : []),
        },
      },
    },
  }
  playHeadlessRound(refusers, { seed: 1, nodes: 5, durationMs: 120_000, rules: 'good', chaos: 'none' }, fact =>
    foldScore(state, fact, store),
  )
  expect(scoreOf(state, true)).toMatchObject({ served: 0, onTimePercent: 0, excused: 0, p99Ms: null })
  expect(scoreOf(state, true).missed).toBeGreaterThan(5)
})
