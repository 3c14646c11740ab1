import { describe, expect, test } from 'vitest'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { newestResponse, upToDateCount } from '#shared/missions/quorum-store/protocol.ts'
import { localValue } from '#shared/missions/quorum-store/replica.ts'
import { quorumStore } from '#shared/missions/quorum-store/index.ts'
import type { Coordination, QuorumStoreTypes, Self, VersionedValue } from '#shared/missions/quorum-store/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Effects } from '#shared/sim/model/mission-model.ts'
import { initialTimings } from '#shared/sim/create-world.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'

const store = missions['quorum-store'] as Mission
const partition: HeadlessOptions['chaos'] = {
  format: PLAN_FORMAT,
  title: 'A partition',
  missionId: null,
  seed: null,
  steps: [{ do: 'fault', atMs: 30_000, type: 'partition', params: { side: ['A', 'B'] }, durationMs: 90_000 }],
}

/** Returns all violations in the rounds with these seeds. */
function violationsOf(rules: string, chaos: HeadlessOptions['chaos'], seeds: readonly number[]): FactOf<'violated'>[] {
  const found: FactOf<'violated'>[] = []
  for (const seed of seeds)
    playHeadlessRound(store, { seed, nodes: 5, durationMs: 300_000, rules, chaos }, fact => {
      if (fact.kind === 'violated') found.push(fact)
    })
  return found
}

describe('quorums', () => {
  test('R + W <= N violates linearizability under a partition, and majority quorums do not', { tags: 'slow' }, () => {
    expect(violationsOf('no-overlap', partition, seedsUpTo(20)).map(({ invariant }) => invariant)).toContain(
      'linearizable',
    )
    expect(violationsOf('good', partition, seedsUpTo(20))).toEqual([])
  })

  test('reads without write-back cause a new-old inversion, even with R + W > N', tierOf('quorum-store'), () => {
    // Only about one round in a hundred has an inversion.
    const inversions = violationsOf('no-write-back', 'random', [117, 141]).filter(
      ({ invariant, values }) => invariant === 'linearizable' && values['shape'] === 'new-old-inversion',
    )
    expect(inversions.length).toBeGreaterThan(0)
    expect(store.scoring.invariants['linearizable']?.sentence(inversions[0]?.values ?? {})).toMatch(
      /^Non-monotonic read: client \d got the old value \d+ for key [xy] after \d+ had already been read/,
    )
  })

  test('an early acknowledgement is reported with the number of replicas that had the write', () => {
    const early = {
      ...store,
      protocol: {
        ...store.protocol,
        rules: {
          ...store.protocol.rules,
          'reply-ok': {
            ...store.protocol.rules['reply-ok'],
            when: () => true,
            on: ['message query-response', 'message store-ack'],
            act: (self: Self) =>
              Object.entries(self.memory.coordinations).flatMap(([n, coordination]) =>
                coordination.phase === 'store' && self.requests.some(request => request.n === Number(n))
                  ? [{ kind: 'reply-ok', request: Number(n) }]
                  : [],
              ),
          },
        },
      },
    } as unknown as Mission
    const found: FactOf<'violated'>[] = []
    playHeadlessRound(early, { seed: 2, nodes: 5, durationMs: 120_000, rules: 'good', chaos: 'none' }, fact => {
      if (fact.kind === 'violated') found.push(fact)
    })
    const violation = found.find(({ invariant }) => invariant === 'quorum-before-ack')
    expect(store.scoring.invariants['quorum-before-ack']?.sentence(violation?.values ?? {})).toMatch(
      /^Node [A-E] confirmed version \d+ of [xy] to a client when [012] of 5 replicas had persisted it\. W was 3\.$/,
    )
  })
})

describe('no-lost-write', tierOf('quorum-store'), () => {
  /** Returns a plan of consecutive outages, each of which affects all nodes. */
  const outages = (...types: ('crash' | 'power-cut')[]): HeadlessOptions['chaos'] => ({
    format: PLAN_FORMAT,
    title: 'Outages',
    missionId: null,
    seed: null,
    steps: types.map((type, n) => ({
      do: 'fault',
      atMs: 60_000 + n * 2_000,
      type,
      params: { nodes: ['all'] },
      durationMs: 1_000,
    })),
  })
  const lostWriteCount = (...types: ('crash' | 'power-cut')[]): number =>
    violationsOf('ack-volatile', outages(...types), seedsUpTo(5)).filter(
      ({ invariant }) => invariant === 'no-lost-write',
    ).length

  test('reports no loss if unsynced writes survived a process crash before the power failure', () => {
    expect(lostWriteCount('power-cut')).toBeGreaterThan(0)
    expect(lostWriteCount('crash', 'power-cut')).toBe(0)
  })
})

describe('a coordinator', () => {
  const versioned = (counter: number, operationId: string): VersionedValue => ({
    value: String(counter),
    version: [counter, operationId],
  })
  const createCoordinator = (change: Partial<Coordination> = {}): Self => ({
    id: 'A',
    peers: ['B', 'C', 'D', 'E'],
    clockMs: 50_000,
    timings: { ...quorumStore.setup.timings('L2'), ...initialTimings(store, 'L2', 5) },
    disk: { registers: {} },
    inbox: [],
    requests: [
      {
        n: 1,
        operation: { kind: 'write', key: 'x', value: '101', readQuorum: 3, writeQuorum: 3 },
        atMs: 0,
        deadlineAtMs: 60_000,
      },
    ],
    memory: {
      coordinations: {
        1: { operationId: 'A1', phase: 'query', responses: {}, acks: [], valueToStore: null, sentAtMs: 0, ...change },
      },
    },
  })
  const sent: unknown[] = []
  const out = {
    send: (to: string, message: object) => {
      sent.push([to, message])
    },
    reply: () => undefined,
    redirect: () => undefined,
    sync: () => {
      sent.push('sync')
    },
  } as unknown as Effects<QuorumStoreTypes>

  test('breaks ties by operation id, and counts only the newest version as up to date', () => {
    const coordination = createCoordinator({
      responses: { A: versioned(4, 'B2'), B: versioned(4, 'C1'), C: versioned(3, 'E9'), D: versioned(4, 'C1') },
    }).memory.coordinations['1'] as Coordination
    expect(newestResponse(coordination)).toEqual(versioned(4, 'C1'))
    expect(upToDateCount(coordination)).toBe(2)
  })

  test('stores the next version, and persists it before it sends anything', () => {
    const self = createCoordinator({ responses: { A: versioned(0, ''), B: versioned(7, 'C1'), C: versioned(5, 'E9') } })
    sent.length = 0
    quorumStore.protocol.actions.store.perform(self, { kind: 'store', request: 1, durable: true }, out)
    expect(localValue(self, 'x')).toEqual({ value: '101', version: [8, 'A1'] })
    expect(sent[0]).toBe('sync')
    expect(sent).toHaveLength(5)
  })

  test('acknowledges an outdated version without storing it', () => {
    const self = createCoordinator()
    self.disk.registers['x'] = versioned(9, 'D1')
    self.inbox.push({
      n: 1,
      from: 'B',
      body: { kind: 'store', operationId: 'B3', key: 'x', versionedValue: versioned(8, 'B3') },
      atMs: 1,
      handled: false,
    })
    sent.length = 0
    quorumStore.protocol.actions.ack.perform(self, { kind: 'ack', message: 1, durable: true }, out)
    expect(localValue(self, 'x')).toEqual(versioned(9, 'D1'))
    expect(sent).toEqual(['sync', ['B', { kind: 'store-ack', operationId: 'B3', key: 'x', version: [8, 'B3'] }]])
  })

  test('refuses an R or W above the number of replicas', () => {
    expect(
      quorumStore.protocol.actions['set-quorum-sizes'].refusal?.(createCoordinator(), {
        kind: 'set-quorum-sizes',
        readQuorum: 6,
        writeQuorum: 1,
      }),
    ).toEqual({
      code: 'quorum-too-large',
      count: 5,
    })
    expect(
      quorumStore.protocol.actions['set-quorum-sizes'].refusal?.(createCoordinator(), {
        kind: 'set-quorum-sizes',
        readQuorum: 5,
        writeQuorum: 1,
      }),
    ).toBeNull()
  })
})
