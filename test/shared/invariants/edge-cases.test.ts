import { describe, expect, test } from 'vitest'
import {
  appliedEverywhere,
  causalDelivery,
  clockCondition,
  fencingMonotonic,
  oneHolder,
  strongConvergence,
  vectorExactness,
  writesApart,
} from '#shared/invariants/index.ts'
import { hashOf } from '#shared/consistency/json.ts'
import type { DeliveryEvent } from '#shared/invariants/causality/causal-delivery.ts'
import type { LamportEvent } from '#shared/invariants/causality/clock-condition.ts'
import type { ReplicaSnapshot } from '#shared/invariants/replication/convergence.ts'
import type { FencedWrite } from '#shared/invariants/locks/fencing-monotonic.ts'
import type { LockEvent, AppliedWrite } from '#shared/invariants/locks/mutual-exclusion.ts'
import type { VectorEvent } from '#shared/invariants/causality/vector-exactness.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import { mixValue } from '#shared/sim/engine/digest.ts'
import { draw } from '#shared/sim/engine/random.ts'
import { finalizeHash, hashText } from '#shared/sim/engine/hash.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { contractErrors } from './contract.ts'
import { syntheticRun, syntheticExtractor } from './synthetic-run.ts'
import { messageExtractor, runScript } from './scripted-run.ts'
import type { Step } from './scripted-run.ts'

/**
 * Feeds events to an invariant, one per second by default, asserts the contract, and returns the sentences of the
 * violations.
 */
function violationSentences<E>(
  invariant: unknown,
  events: readonly E[],
  { timesMs = [], nodes = 3 }: { timesMs?: readonly SimMs[]; nodes?: number } = {},
): string[] {
  const typedInvariant = invariant as Invariant
  const run = syntheticRun(
    'invariant',
    typedInvariant,
    events.map((event, n) => ({ atMs: timesMs[n] ?? 1_000 * (n + 1), node: 'A', event })),
    nodes,
  )
  expect(contractErrors('invariant', typedInvariant, run)).toEqual([])
  return run.facts.flatMap(fact => (fact.kind === 'violated' ? [typedInvariant.sentence(fact.values)] : []))
}

describe('one-holder', () => {
  const invariant = oneHolder(syntheticExtractor<LockEvent>())
  const taken = (holder: string, untilMs: SimMs | null, lock = 'l'): LockEvent => ({
    change: 'taken',
    lock,
    holder,
    untilMs,
  })
  test('allows a lease to end in the millisecond in which the next begins, but no later', () => {
    expect(violationSentences(invariant, [taken('x', 2_000), taken('y', 9_000)])).toEqual([])
    expect(violationSentences(invariant, [taken('x', 2_001), taken('y', 9_000)])).toEqual([
      'x took l at 1 s and held it until 2.001 s; y took it at 2 s.',
    ])
  })
  test('reports each pair of holders, uses the latest renewal, and ignores a release by a non-holder', () => {
    expect(
      violationSentences(invariant, [
        taken('x', 2_500),
        taken('x', null),
        { change: 'left', lock: 'l', holder: 'y' },
        taken('y', null),
        taken('z', null),
      ]),
    ).toEqual([
      'x took l at 2 s and had not released it when y took it at 4 s.',
      'x took l at 2 s and had not released it when z took it at 5 s.',
      'y took l at 4 s and had not released it when z took it at 5 s.',
    ])
    expect(violationSentences(invariant, [taken('x', null), taken('x', 2_500), taken('y', null)])).toEqual([])
  })
  test('treats locks independently, whatever their names', () =>
    expect(
      violationSentences(invariant, [
        taken('x', null),
        taken('y', null, 'constructor'),
        { change: 'left', lock: 'toString', holder: 'x' },
      ]),
    ).toEqual([]))
})

describe('writes-apart', () => {
  const invariant = writesApart(syntheticExtractor<AppliedWrite>())
  const write = (holder: string, grant: number, resource = 'r'): AppliedWrite => ({ resource, holder, grant })
  test('allows a stale write before or after all writes of the later holder', () => {
    expect(violationSentences(invariant, [write('x', 1), write('y', 2), write('y', 2)])).toEqual([])
    expect(violationSentences(invariant, [write('y', 2), write('y', 2), write('x', 1)])).toEqual([])
  })
  test('distinguishes two grants of one holder, and treats resources independently', () => {
    expect(violationSentences(invariant, [write('x', 2), write('x', 1), write('x', 2)])).toEqual([
      "x's write under grant 1 landed in r at 2 s, between those of x under grant 2 at 1 s and 3 s.",
    ])
    expect(violationSentences(invariant, [write('x', 2), write('y', 1, 's'), write('x', 2)])).toEqual([])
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
  const invariant = fencingMonotonic(syntheticExtractor<FencedWrite>())
  test('allows equal and rejected tokens, separates stores, and remembers rejected tokens', () => {
    expect(
      violationSentences(invariant, [
        { store: 'C', token: 2, accepted: true },
        { store: 'C', token: 2, accepted: true },
        { store: 'C', token: 1, accepted: false },
        { store: 'D', token: 1, accepted: true },
      ]),
    ).toEqual([])
    expect(
      violationSentences(invariant, [
        { store: 'C', token: 2, accepted: false },
        { store: 'C', token: 2, accepted: true },
        { store: 'C', token: 1, accepted: true },
      ]),
    ).toEqual(['C accepted a write with token 1 at 3 s, though it had seen token 2 at 1 s.'])
  })
})

describe('clock-condition', () => {
  const invariant = clockCondition(syntheticExtractor<LamportEvent>())
  const event = (node: string, name: string, clock: number, ...after: string[]): LamportEvent => ({
    node,
    name,
    clock,
    after,
  })
  test('allows equal timestamps on concurrent events, and ignores unknown names', () => {
    expect(
      violationSentences(invariant, [event('A', 'a', 1), event('B', 'b', 1), event('C', 'c', 1, 'constructor', 'z')]),
    ).toEqual([])
  })
  test('reports each violating edge of an event, and a duplicate edge once', () => {
    expect(violationSentences(invariant, [event('A', 'a', 5), event('B', 'b', 5), event('B', 'c', 5, 'a')])).toEqual([
      '"b" at B (2 s) happened before "c" at B (3 s), yet their timestamps are 5 and 5.',
      '"a" at A (1 s) happened before "c" at B (3 s), yet their timestamps are 5 and 5.',
    ])
    expect(violationSentences(invariant, [event('A', 'a', 5), event('A', 'b', 4, 'a')])).toHaveLength(1)
  })
  test('resolves a repeated name to the first event', () =>
    expect(violationSentences(invariant, [event('A', 'a', 1), event('B', 'a', 5), event('C', 'c', 3, 'a')])).toEqual(
      [],
    ))
  test('detects a violating edge even if the ends of the path are in order', () => {
    expect(
      violationSentences(invariant, [event('A', 'a', 3), event('B', 'b', 2, 'a'), event('C', 'c', 9, 'b')]),
    ).toEqual(['"a" at A (1 s) happened before "b" at B (2 s), yet their timestamps are 3 and 2.'])
  })
})

describe('vector-exactness', () => {
  const invariant = vectorExactness(syntheticExtractor<VectorEvent>())
  const event = (node: string, name: string, vector: number[], ...after: string[]): VectorEvent => ({
    node,
    name,
    vector,
    after,
  })
  test('checks only the order: allows increments of two, and treats missing entries as 0', () => {
    expect(
      violationSentences(invariant, [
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
      violationSentences(invariant, [
        event('A', 'a1', [1, 0]),
        event('A', 'a2', [2, 0]),
        event('A', 'a3', [3, 0]),
        event('B', 'b', [2, 1], 'a1'),
      ]),
    ).toEqual([
      'Neither of "a2" at A (2 s) and "b" at B (4 s) happened before the other, yet the vector of the first, [2, 0], is less than that of the second, [2, 1].',
    ])
  })
  test('resolves a repeated name to the first event', () => {
    expect(
      violationSentences(invariant, [event('A', 'a', [1]), event('B', 'a', [0, 1]), event('C', 'c', [1, 0, 1], 'a')]),
    ).toEqual([])
  })
  test('follows causality through a third node', () => {
    expect(
      violationSentences(invariant, [
        event('A', 'a', [1, 0, 0]),
        event('B', 'b', [1, 1, 0], 'a'),
        event('C', 'c', [1, 1, 1], 'b'),
      ]),
    ).toEqual([])
    expect(
      violationSentences(invariant, [
        event('A', 'a', [1, 0, 0]),
        event('B', 'b', [1, 1, 0], 'a'),
        event('C', 'c', [0, 1, 1], 'b'),
      ]),
    ).toEqual(['"b" at B (2 s) happened before "c" at C (3 s), yet its vector [1, 1, 0] is not less than [0, 1, 1].'])
  })
})

describe('causal-delivery', () => {
  const invariant = causalDelivery(syntheticExtractor<DeliveryEvent>())
  const created = (node: string, operation: string, after: string[] = [], held = false): DeliveryEvent => ({
    change: 'made',
    node,
    operation,
    after,
    held,
  })
  const applied = (node: string, operation: string): DeliveryEvent => ({ change: 'applied', node, operation })
  test('ignores unknown operations and repeated applications, and lets the origin apply implicitly', () => {
    expect(
      violationSentences(invariant, [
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
    expect(violationSentences(invariant, [...four, applied('B', 'y'), applied('B', 'z')])).toHaveLength(1)
    expect(violationSentences(invariant, [...four, applied('B', 'y'), applied('B', 'w'), applied('B', 'z')])).toEqual([
      '"w" (1 s) came before A made "y" (3 s), and B applied "y" at 5 s without having applied "w".',
      '"x" (2 s) came before A made "z" (4 s), and B applied "z" at 7 s without having applied "x".',
    ])
    expect(
      violationSentences(invariant, [
        created('A', 'x'),
        created('A', 'y'),
        created('A', 'z'),
        applied('B', 'z'),
        applied('B', 'z'),
        applied('B', 'x'),
        applied('C', 'y'),
      ]),
    ).toEqual([
      '"x" (1 s) came before A made "z" (3 s), and B applied "z" at 4 s without having applied "x".',
      '"x" (1 s) came before A made "y" (2 s), and C applied "y" at 7 s without having applied "x".',
    ])
  })
  test('checks operations that the origin held back, and explicit dependencies that exist', () => {
    expect(violationSentences(invariant, [created('A', 'x', ['nobody'], true), created('A', 'y')])).toEqual([
      '"x" (1 s) came before A made "y" (2 s), and A applied "y" at 2 s without having applied "x".',
    ])
    expect(
      violationSentences(invariant, [
        created('A', 'x'),
        created('B', 'y', ['x'], true),
        applied('C', 'y'),
        applied('A', 'y'),
      ]),
    ).toEqual(['"x" (1 s) came before B made "y" (2 s), and C applied "y" at 3 s without having applied "x".'])
  })
  test('ignores a dependency that is created later', () =>
    expect(
      violationSentences(invariant, [
        created('B', 'y', ['x']),
        created('A', 'x'),
        applied('C', 'y'),
        applied('C', 'x'),
      ]),
    ).toEqual([]))
  test("excludes from an operation's past what its origin applies afterwards", () =>
    expect(
      violationSentences(invariant, [
        created('A', 'x'),
        created('B', 'y'),
        applied('B', 'x'),
        applied('C', 'y'),
        applied('C', 'x'),
      ]),
    ).toEqual([]))
})

describe('strong-convergence', () => {
  const invariant = strongConvergence(syntheticExtractor<ReplicaSnapshot>())
  const replica = (node: string, updates: string[], state: ReplicaSnapshot['state']): ReplicaSnapshot => ({
    node,
    updates,
    state,
  })
  test('ignores the order of updates and keys, and allows different updates to give equal states', () => {
    expect(
      violationSentences(invariant, [
        replica('A', ['x', 'y'], { a: 1, b: 2 }),
        replica('B', ['y', 'x', 'x'], { b: 2, a: 1 }),
        replica('C', ['z'], { a: 1, b: 2 }),
      ]),
    ).toEqual([])
  })
  test('compares with the first replica, and abbreviates long states and update lists', () => {
    const long = Array.from({ length: 40 }, (_, at) => at)
    expect(violationSentences(invariant, [replica('A', [], 0), replica('B', [], long), replica('C', [], 1)])).toEqual([
      'A at 1 s and B at 2 s had the same updates (none), but not the same state.',
      'A at 1 s and C at 3 s had the same updates (none), but the states 0 and 1.',
    ])
    expect(
      violationSentences(invariant, [replica('A', ['d', 'c', 'b', 'a'], 0), replica('B', ['a', 'b', 'c', 'd'], 1)]),
    ).toEqual(['A at 1 s and B at 2 s had the same updates (a, b, c and 1 more), but the states 0 and 1.'])
  })
})

describe('strong-convergence under hash collisions', () => {
  const invariant = strongConvergence(syntheticExtractor<ReplicaSnapshot>())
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
      violationSentences(invariant, [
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
      violationSentences(invariant, [
        { node: 'A', updates: [], state: one },
        { node: 'B', updates: [], state: other },
      ]),
    ).toHaveLength(1)
  })
})

describe('applied-everywhere', () => {
  test("holds for a single node, and does not confuse an update's name with a heal", () => {
    const invariant = appliedEverywhere(syntheticExtractor<DeliveryEvent>(), 1_000)
    expect(
      violationSentences(invariant, [{ change: 'made', node: 'A', operation: 'x', after: [], held: false }], {
        nodes: 1,
      }),
    ).toEqual([])
    expect(
      violationSentences(
        invariant,
        [
          { change: 'made', node: 'A', operation: 'healed null', after: [], held: false },
          { change: 'applied', node: 'C', operation: 'healed null' },
        ],
        { timesMs: [500, 600] },
      ),
    ).toEqual(['A made "healed null" at 0.5 s; 1 s later B had not applied it.'])
  })
})

describe.each(['constructor', '__proto__'])('treats %s as an ordinary name', name => {
  /** Asserts that the events cause as many violations with this name as with the name x. */
  const expectSameCount = <E>(invariant: unknown, eventsOf: (name: string) => readonly E[]): void => {
    const baseline = violationSentences(invariant, eventsOf('x'), { timesMs: [0, 0, 0, 0] }).length
    expect(baseline).toBeGreaterThan(0)
    expect(violationSentences(invariant, eventsOf(name), { timesMs: [0, 0, 0, 0] })).toHaveLength(baseline)
  }
  test('a lock', () =>
    expectSameCount(oneHolder(syntheticExtractor<LockEvent>()), lock =>
      ['A', 'B'].map(holder => ({ change: 'taken', lock, holder, untilMs: null })),
    ))
  test('a resource', () =>
    expectSameCount(writesApart(syntheticExtractor<AppliedWrite>()), resource =>
      [1, 2, 1].map(grant => ({ resource, holder: `h${grant}`, grant })),
    ))
  test('a store', () =>
    expectSameCount(fencingMonotonic(syntheticExtractor<FencedWrite>()), store =>
      [2, 1].map(token => ({ store, token, accepted: true })),
    ))
  test('an event with a Lamport timestamp', () =>
    expectSameCount(clockCondition(syntheticExtractor<LamportEvent>()), event => [
      { name: event, node: 'A', after: [], clock: 2 },
      { name: 'y', node: 'B', after: [event], clock: 1 },
    ]))
  test('an event with a vector', () =>
    expectSameCount(vectorExactness(syntheticExtractor<VectorEvent>()), event => [
      { name: event, node: 'A', after: [], vector: [1, 0, 0] },
      { name: 'y', node: 'B', after: [event], vector: [0, 1, 0] },
    ]))
  test('an operation', () => {
    const events = (operation: string): DeliveryEvent[] => [
      { change: 'made', operation, node: 'A', after: [], held: false },
      { change: 'made', operation: 'y', node: 'A', after: [], held: false },
      { change: 'applied', operation: 'y', node: 'B' },
    ]
    expectSameCount(causalDelivery(syntheticExtractor<DeliveryEvent>()), events)
    expectSameCount(appliedEverywhere(syntheticExtractor<DeliveryEvent>(), 1_000), events)
  })
})
