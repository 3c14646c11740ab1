import { describe, expect, test } from 'vitest'
import {
  appliedEverywhere,
  causalDelivery,
  clockCondition,
  fencingMonotonic,
  strongConvergence,
  vectorExactness,
  writesApart,
} from '#shared/invariants/index.ts'
import { hashOf } from '#shared/consistency/json.ts'
import type { DeliveryEvent } from '#shared/invariants/causality/causal-delivery.ts'
import type { LamportEvent, VectorEvent } from '#shared/invariants/causality/clocks.ts'
import type { ReplicaSnapshot } from '#shared/invariants/replication/convergence.ts'
import type { AppliedWrite, FencedWrite } from '#shared/invariants/locks/fencing.ts'
import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import { mixValue } from '#shared/sim/engine/digest.ts'
import { draw } from '#shared/sim/engine/random.ts'
import { finalizeHash, hashText } from '#shared/sim/engine/hash.ts'
import type { Json, SimMs } from '#shared/sim/model/types.ts'
import { contractErrors } from './contract.ts'
import { syntheticRun, syntheticExtractor } from './synthetic-run.ts'
import { messageExtractor, runScript } from './scripted-run.ts'
import type { Step } from './scripted-run.ts'

interface Subject {
  id: string
  check: InvariantCheck
}

/**
 * Feeds events to an invariant, one per second by default, asserts the contract, and returns the values of the
 * violations.
 */
function reportedValues<E>(
  { id, check }: Subject,
  events: readonly E[],
  { timesMs = [], nodes = 3 }: { timesMs?: readonly SimMs[]; nodes?: number } = {},
): Json[] {
  const run = syntheticRun(
    id,
    check,
    events.map((event, n) => ({ atMs: timesMs[n] ?? 1_000 * (n + 1), node: 'A', event })),
    nodes,
  )
  expect(contractErrors(id, check, run)).toEqual([])
  return run.facts.flatMap(fact => (fact.kind === 'violated' ? [fact.values] : []))
}

describe('writes-apart', () => {
  const invariant = { id: 'writes-apart', check: writesApart(syntheticExtractor<AppliedWrite>()) }
  const write = (holder: string, grant: number, resource = 'r'): AppliedWrite => ({ resource, holder, grant })
  test('allows a stale write before or after all writes of the later holder', () => {
    expect(reportedValues(invariant, [write('x', 1), write('y', 2), write('y', 2)])).toEqual([])
    expect(reportedValues(invariant, [write('y', 2), write('y', 2), write('x', 1)])).toEqual([])
  })
  test('distinguishes two grants of one holder, and treats resources independently', () => {
    expect(reportedValues(invariant, [write('x', 2), write('x', 1), write('x', 2)])).toEqual([
      {
        resource: 'r',
        outer: 'x',
        outerGrant: 2,
        firstMs: 1_000,
        againMs: 3_000,
        inner: 'x',
        innerGrant: 1,
        betweenMs: 2_000,
      },
    ])
    expect(reportedValues(invariant, [write('x', 2), write('y', 1, 's'), write('x', 2)])).toEqual([])
  })
  test('counts a late network duplicate of a write', () => {
    const payload = (holder: string, grant: number) => ({ shows: 'write', resource: 'r', holder, grant })
    const fromA = { from: ['A'], to: ['C'] }
    const steps: Step[] = [
      {
        atMs: 1_000,
        fault: 'l',
        type: 'latency',
        params: { ...fromA, extraMs: 2_000, spreadMs: 2_000, share: 100, shape: 'exponential', correlation: 0 },
        durationMs: 5_000,
      },
      { atMs: 1_000, fault: 'd', type: 'duplicate', params: { ...fromA, share: 100 }, durationMs: 5_000 },
      { atMs: 2_000, node: 'A', sendTo: 'C', payload: payload('A', 1) },
      ...Array.from({ length: 20 }, (_, at): Step => ({
        atMs: 2_100 + 500 * at,
        node: 'B',
        sendTo: 'C',
        payload: payload('B', 2),
      })),
    ]
    const duplicatesIn = (played: readonly Step[]): number[] => {
      const { violations, facts } = runScript(
        { 'writes-apart': writesApart(messageExtractor<AppliedWrite>('write')) },
        played,
      )
      return violations
        .flatMap(({ because }) => because.map(n => facts[n]))
        .flatMap(fact => (fact?.kind === 'delivered' && fact.from === 'A' ? [fact.copy] : []))
    }
    expect(duplicatesIn(steps)).toEqual(expect.arrayContaining([0, 1]))
    expect(duplicatesIn(steps.filter(step => !('fault' in step)))).toEqual([])
  })
})

describe('fencing-monotonic', () => {
  const invariant = { id: 'fencing-monotonic', check: fencingMonotonic(syntheticExtractor<FencedWrite>()) }
  test('allows equal and rejected tokens, separates stores, and remembers rejected tokens', () => {
    expect(
      reportedValues(invariant, [
        { store: 'C', token: 2, accepted: true },
        { store: 'C', token: 2, accepted: true },
        { store: 'C', token: 1, accepted: false },
        { store: 'D', token: 1, accepted: true },
      ]),
    ).toEqual([])
    expect(
      reportedValues(invariant, [
        { store: 'C', token: 2, accepted: false },
        { store: 'C', token: 2, accepted: true },
        { store: 'C', token: 1, accepted: true },
      ]),
    ).toEqual([{ store: 'C', token: 1, atMs: 3_000, highest: 2, seenMs: 1_000 }])
  })
})

describe('clock-condition', () => {
  const invariant = { id: 'clock-condition', check: clockCondition(syntheticExtractor<LamportEvent>()) }
  const event = (node: string, name: string, clock: number, ...after: string[]): LamportEvent => ({
    node,
    name,
    clock,
    after,
  })
  test('allows equal timestamps on concurrent events, and ignores unknown names', () => {
    expect(
      reportedValues(invariant, [event('A', 'a', 1), event('B', 'b', 1), event('C', 'c', 1, 'constructor', 'z')]),
    ).toEqual([])
  })
  test('reports each violating edge of an event, and a duplicate edge once', () => {
    expect(reportedValues(invariant, [event('A', 'a', 5), event('B', 'b', 5), event('B', 'c', 5, 'a')])).toEqual([
      {
        first: 'b',
        firstNode: 'B',
        firstClock: 5,
        firstMs: 2_000,
        second: 'c',
        secondNode: 'B',
        secondClock: 5,
        secondMs: 3_000,
      },
      {
        first: 'a',
        firstNode: 'A',
        firstClock: 5,
        firstMs: 1_000,
        second: 'c',
        secondNode: 'B',
        secondClock: 5,
        secondMs: 3_000,
      },
    ])
    expect(reportedValues(invariant, [event('A', 'a', 5), event('A', 'b', 4, 'a')])).toHaveLength(1)
  })
  test('resolves a repeated name to the first event', () =>
    expect(reportedValues(invariant, [event('A', 'a', 1), event('B', 'a', 5), event('C', 'c', 3, 'a')])).toEqual([]))
  test('detects a violating edge even if the ends of the path are in order', () => {
    expect(reportedValues(invariant, [event('A', 'a', 3), event('B', 'b', 2, 'a'), event('C', 'c', 9, 'b')])).toEqual([
      {
        first: 'a',
        firstNode: 'A',
        firstClock: 3,
        firstMs: 1_000,
        second: 'b',
        secondNode: 'B',
        secondClock: 2,
        secondMs: 2_000,
      },
    ])
  })
})

describe('vector-exactness', () => {
  const invariant = { id: 'vector-exactness', check: vectorExactness(syntheticExtractor<VectorEvent>()) }
  const event = (node: string, name: string, vector: number[], ...after: string[]): VectorEvent => ({
    node,
    name,
    vector,
    after,
  })
  test('checks only the order: allows increments of two, and treats missing entries as 0', () => {
    expect(
      reportedValues(invariant, [
        event('A', 'a', [2]),
        event('B', 'b', [0, 4]),
        event('C', 'c', [2, 0, 2], 'a'),
        event('C', 'd', [2, 4, 4], 'b'),
      ]),
    ).toEqual([])
  })
  test('reports the first event of another node that a vector wrongly covers', () => {
    // B depends only on a1, but its vector also covers a2.
    expect(
      reportedValues(invariant, [
        event('A', 'a1', [1, 0]),
        event('A', 'a2', [2, 0]),
        event('A', 'a3', [3, 0]),
        event('B', 'b', [2, 1], 'a1'),
      ]),
    ).toEqual([
      {
        first: 'a2',
        firstNode: 'A',
        firstMs: 2_000,
        firstVector: '[2, 0]',
        second: 'b',
        secondNode: 'B',
        secondMs: 4_000,
        secondVector: '[2, 1]',
        happened: 'apart',
        below: 'first',
      },
    ])
  })
  test('resolves a repeated name to the first event', () => {
    expect(
      reportedValues(invariant, [event('A', 'a', [1]), event('B', 'a', [0, 1]), event('C', 'c', [1, 0, 1], 'a')]),
    ).toEqual([])
  })
  test('follows causality through a third node', () => {
    expect(
      reportedValues(invariant, [
        event('A', 'a', [1, 0, 0]),
        event('B', 'b', [1, 1, 0], 'a'),
        event('C', 'c', [1, 1, 1], 'b'),
      ]),
    ).toEqual([])
    expect(
      reportedValues(invariant, [
        event('A', 'a', [1, 0, 0]),
        event('B', 'b', [1, 1, 0], 'a'),
        event('C', 'c', [0, 1, 1], 'b'),
      ]),
    ).toEqual([
      {
        first: 'b',
        firstNode: 'B',
        firstMs: 2_000,
        firstVector: '[1, 1, 0]',
        second: 'c',
        secondNode: 'C',
        secondMs: 3_000,
        secondVector: '[0, 1, 1]',
        happened: 'before',
        below: 'neither',
      },
    ])
  })
})

describe('causal-delivery', () => {
  const invariant = { id: 'causal-delivery', check: causalDelivery(syntheticExtractor<DeliveryEvent>()) }
  const created = (node: string, operation: string): DeliveryEvent => ({ change: 'made', node, operation })
  const applied = (node: string, operation: string): DeliveryEvent => ({ change: 'applied', node, operation })
  test('ignores unknown operations and repeated applications, and lets the origin apply implicitly', () => {
    expect(
      reportedValues(invariant, [
        applied('A', 'x'),
        created('A', 'y'),
        applied('B', 'x'),
        applied('B', 'y'),
        applied('B', 'y'),
        applied('A', 'y'),
      ]),
    ).toEqual([])
  })
  test('reports the first missing operation of a log once, and the next after it is applied', () => {
    const four = ['w', 'x', 'y', 'z'].map(name => created('A', name))
    expect(reportedValues(invariant, [...four, applied('B', 'y'), applied('B', 'z')])).toHaveLength(1)
    expect(reportedValues(invariant, [...four, applied('B', 'y'), applied('B', 'w'), applied('B', 'z')])).toEqual([
      { node: 'B', operation: 'y', atMs: 5_000, lacks: 'w', knownMs: 1_000, maker: 'A', madeMs: 3_000 },
      { node: 'B', operation: 'z', atMs: 7_000, lacks: 'x', knownMs: 2_000, maker: 'A', madeMs: 4_000 },
    ])
    expect(
      reportedValues(invariant, [
        created('A', 'x'),
        created('A', 'y'),
        created('A', 'z'),
        applied('B', 'z'),
        applied('B', 'z'),
        applied('B', 'x'),
        applied('C', 'y'),
      ]),
    ).toEqual([
      { node: 'B', operation: 'z', atMs: 4_000, lacks: 'x', knownMs: 1_000, maker: 'A', madeMs: 3_000 },
      { node: 'C', operation: 'y', atMs: 7_000, lacks: 'x', knownMs: 1_000, maker: 'A', madeMs: 2_000 },
    ])
  })
  test("excludes from an operation's past what its origin applies afterwards", () =>
    expect(
      reportedValues(invariant, [
        created('A', 'x'),
        created('B', 'y'),
        applied('B', 'x'),
        applied('C', 'y'),
        applied('C', 'x'),
      ]),
    ).toEqual([]))
})

describe('strong-convergence', () => {
  const invariant = { id: 'strong-convergence', check: strongConvergence(syntheticExtractor<ReplicaSnapshot>()) }
  const replica = (node: string, updates: string[], state: ReplicaSnapshot['state']): ReplicaSnapshot => ({
    node,
    updates,
    state,
  })
  test('ignores the order of updates and keys, and allows different updates to give equal states', () => {
    expect(
      reportedValues(invariant, [
        replica('A', ['x', 'y'], { a: 1, b: 2 }),
        replica('B', ['y', 'x', 'x'], { b: 2, a: 1 }),
        replica('C', ['z'], { a: 1, b: 2 }),
      ]),
    ).toEqual([])
  })
  test('compares with the first replica, omits long states, and sorts the updates', () => {
    const long = Array.from({ length: 40 }, (_, at) => at)
    expect(reportedValues(invariant, [replica('A', [], 0), replica('B', [], long), replica('C', [], 1)])).toEqual([
      { first: 'A', firstMs: 1_000, firstState: '0', second: 'B', secondMs: 2_000, secondState: null, updates: [] },
      { first: 'A', firstMs: 1_000, firstState: '0', second: 'C', secondMs: 3_000, secondState: '1', updates: [] },
    ])
    expect(
      reportedValues(invariant, [replica('A', ['d', 'c', 'b', 'a'], 0), replica('B', ['a', 'b', 'c', 'd'], 1)]),
    ).toEqual([
      {
        first: 'A',
        firstMs: 1_000,
        firstState: '0',
        second: 'B',
        secondMs: 2_000,
        secondState: '1',
        updates: ['a', 'b', 'c', 'd'],
      },
    ])
  })
})

describe('strong-convergence under hash collisions', () => {
  const invariant = { id: 'strong-convergence', check: strongConvergence(syntheticExtractor<ReplicaSnapshot>()) }
  /** Finds two strings with the same 32-bit hash, which usually takes under 100,000 attempts. */
  const pairOf = (hash: (text: string) => number): [string, string] => {
    const textByHash = new Map<number, string>()
    for (let n = 0; ; n++) {
      const text = `${draw(0, 'collision', 0, n)} ${draw(0, 'collision', 1, n)}`
      const bits = hash(text) | 0
      const other = textByHash.get(bits)
      if (other !== undefined) return [other, text]
      textByHash.set(bits, text)
    }
  }
  test.each([
    ['one hash', hashText],
    ['the other hash', hashOf],
  ] as const)('distinguishes update names if only %s collides', (_which, hash) => {
    const [one, other] = pairOf(hash)
    expect(
      reportedValues(invariant, [
        { node: 'A', updates: [one], state: 1 },
        { node: 'B', updates: [other], state: 2 },
      ]),
    ).toEqual([])
  })
  test.each([
    ['one hash', (text: string) => finalizeHash(mixValue(0, text))],
    ['the other hash', hashOf],
  ] as const)('distinguishes states if only %s collides', (_which, hash) => {
    const [one, other] = pairOf(hash)
    expect(
      reportedValues(invariant, [
        { node: 'A', updates: [], state: one },
        { node: 'B', updates: [], state: other },
      ]),
    ).toHaveLength(1)
  })
})

describe('applied-everywhere', () => {
  test("holds for a single node, and does not confuse an update's name with a heal", () => {
    const invariant = { id: 'applied-everywhere', check: appliedEverywhere(syntheticExtractor<DeliveryEvent>(), 1_000) }
    expect(
      reportedValues(invariant, [{ change: 'made', node: 'A', operation: 'x' }], {
        nodes: 1,
      }),
    ).toEqual([])
    expect(
      reportedValues(
        invariant,
        [
          { change: 'made', node: 'A', operation: 'healed null' },
          { change: 'applied', node: 'C', operation: 'healed null' },
        ],
        { timesMs: [500, 600] },
      ),
    ).toEqual([{ node: 'B', operation: 'healed null', maker: 'A', madeMs: 500, healedMs: null, withinMs: 1_000 }])
  })
})

describe.each(['constructor', '__proto__'])('treats %s as an ordinary name', name => {
  /** Asserts that the events cause as many violations with this name as with the name x. */
  const expectSameCount = <E>(invariant: Subject, eventsOf: (name: string) => readonly E[]): void => {
    const baseline = reportedValues(invariant, eventsOf('x'), { timesMs: [0, 0, 0, 0] }).length
    expect(baseline).toBeGreaterThan(0)
    expect(reportedValues(invariant, eventsOf(name), { timesMs: [0, 0, 0, 0] })).toHaveLength(baseline)
  }
  test('a resource', () =>
    expectSameCount({ id: 'writes-apart', check: writesApart(syntheticExtractor<AppliedWrite>()) }, resource =>
      [1, 2, 1].map(grant => ({ resource, holder: `h${grant}`, grant })),
    ))
  test('a store', () =>
    expectSameCount({ id: 'fencing-monotonic', check: fencingMonotonic(syntheticExtractor<FencedWrite>()) }, store =>
      [2, 1].map(token => ({ store, token, accepted: true })),
    ))
  test('an event with a Lamport timestamp', () =>
    expectSameCount({ id: 'clock-condition', check: clockCondition(syntheticExtractor<LamportEvent>()) }, event => [
      { name: event, node: 'A', after: [], clock: 2 },
      { name: 'y', node: 'B', after: [event], clock: 1 },
    ]))
  test('an event with a vector', () =>
    expectSameCount({ id: 'vector-exactness', check: vectorExactness(syntheticExtractor<VectorEvent>()) }, event => [
      { name: event, node: 'A', after: [], vector: [1, 0, 0] },
      { name: 'y', node: 'B', after: [event], vector: [0, 1, 0] },
    ]))
  test('an operation', () => {
    const events = (operation: string): DeliveryEvent[] => [
      { change: 'made', operation, node: 'A' },
      { change: 'made', operation: 'y', node: 'A' },
      { change: 'applied', operation: 'y', node: 'B' },
    ]
    expectSameCount({ id: 'causal-delivery', check: causalDelivery(syntheticExtractor<DeliveryEvent>()) }, events)
    expectSameCount(
      { id: 'applied-everywhere', check: appliedEverywhere(syntheticExtractor<DeliveryEvent>(), 1_000) },
      events,
    )
  })
})
