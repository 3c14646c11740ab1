import { describe, expect, test } from 'vitest'
import { appliedEverywhere, mergeLaws } from '#shared/invariants/index.ts'
import type { DeliveryEvent } from '#shared/invariants/causality/causal-delivery.ts'
import type { MergeEvent } from '#shared/invariants/replication/merge-laws.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { createRandomInt } from '../../sim/fuzz.ts'
import type { RandomInt } from '../../sim/fuzz.ts'
import { contractErrors } from '../contract.ts'
import type { RunFacts } from '../scripted-run.ts'
import { syntheticRun, syntheticExtractor } from '../synthetic-run.ts'
import type { SyntheticEvent } from '../synthetic-run.ts'

const WITHIN_MS = 4_000
const violationsOf = ({ facts }: RunFacts): FactOf<'violated'>[] => facts.filter(fact => fact.kind === 'violated')
const ids = nodeIds(3)

/** Generates random creations and applications of updates, one per second, while a fault starts and ends. */
function generateEvents(rng: RandomInt): SyntheticEvent<DeliveryEvent>[] {
  const events: SyntheticEvent<DeliveryEvent>[] = []
  let faultActive = false
  for (let index = 0, createdCount = 0; index < rng(4, 16); index++) {
    const atMs = 1_000 * (index + 1)
    const node = ids[rng(0, 2)] as string
    if (rng(0, 3) === 0) {
      faultActive = !faultActive
      events.push({ atMs, fault: faultActive ? 'started' : 'ended' })
    } else if (createdCount === 0 || rng(0, 3) === 0)
      events.push({
        atMs,
        node,
        event: { change: 'made', operation: `u${createdCount++}`, node, after: [], held: rng(0, 3) === 0 },
      })
    else events.push({ atMs, node, event: { change: 'applied', operation: `u${rng(0, createdCount - 1)}`, node } })
  }
  return events
}

/**
 * Returns the nodes that lack an update throughout a fault-free period of `WITHIN_MS` after its creation. Examines
 * every period, update and node.
 */
function expectedLateNodes(events: readonly SyntheticEvent<DeliveryEvent>[]): string[] {
  const faultFreePeriods: [SimMs, SimMs][] = [[0, Infinity]]
  for (const item of events) {
    if (!('fault' in item)) continue
    if (item.fault === 'ended') faultFreePeriods.push([item.atMs, Infinity])
    else {
      const last = faultFreePeriods[faultFreePeriods.length - 1]
      if (last !== undefined) last[1] = item.atMs
    }
  }
  const deliveries = events.flatMap(item => ('event' in item ? [item] : []))
  return ids.filter(node =>
    faultFreePeriods.some(([fromMs, toMs]) =>
      deliveries.some(({ atMs, event: { change, operation } }) => {
        const dueMs = Math.max(atMs, fromMs) + WITHIN_MS
        return (
          change === 'made' &&
          dueMs <= toMs &&
          !deliveries.some(
            ({ event, atMs: appliedMs }) =>
              event.operation === operation &&
              event.node === node &&
              appliedMs < dueMs &&
              (event.change === 'applied' || !event.held),
          )
        )
      }),
    ),
  )
}

describe('applied-everywhere', () => {
  const search = (withinMs: number): { error: string | null; violated: number } => {
    const invariant = appliedEverywhere(syntheticExtractor<DeliveryEvent>(), withinMs)
    let violated = 0
    for (let seed = 1; seed <= 300; seed++) {
      const events = generateEvents(createRandomInt(seed, 'spread'))
      const run = syntheticRun('applied-everywhere', invariant, events)
      const nodes = [...new Set(violationsOf(run).map(item => String(item.values['node'])))].toSorted()
      if (nodes.join() !== expectedLateNodes(events).join())
        return {
          error: `seed ${seed}: late are ${nodes.join()}, by definition ${expectedLateNodes(events).join()}`,
          violated,
        }
      const [contractError] = contractErrors('applied-everywhere', invariant, run)
      if (contractError !== undefined) return { error: `seed ${seed}: ${contractError}`, violated }
      if (nodes.length > 0) violated++
    }
    return { error: null, violated }
  }
  test('reports the same late nodes as the definition on random runs', () => {
    const { error, violated } = search(WITHIN_MS)
    expect(error).toBeNull()
    expect(violated).toBeGreaterThan(30)
    expect(violated).toBeLessThan(270)
  })
  test('the comparison detects a deadline that is one second too long', () =>
    expect(search(WITHIN_MS + 1_000).error).not.toBeNull())
  test('postpones the deadline if a fault starts before it', () => {
    const invariant = appliedEverywhere(syntheticExtractor<DeliveryEvent>(), WITHIN_MS)
    const createdCount: SyntheticEvent<DeliveryEvent> = {
      atMs: 1_000,
      node: 'A',
      event: { change: 'made', operation: 'x', node: 'A', after: [], held: false },
    }
    const nodesAt = (faultMs: SimMs): SimMs[] =>
      violationsOf(
        syntheticRun('late', invariant, [
          createdCount,
          { atMs: faultMs, fault: 'started' },
          { atMs: 20_000, fault: 'ended' },
        ]),
      ).map(item => item.atMs)
    expect(nodesAt(4_999)).toEqual([24_000, 24_000])
    expect(nodesAt(5_000)).toEqual([5_000, 5_000, 24_000, 24_000])
  })
})

describe('merge-laws', () => {
  const size = 3
  const states = Array.from({ length: size }, (_, state) => state)
  type Op = readonly (readonly number[])[]
  const invariantOf = (op: Op): Invariant =>
    mergeLaws(syntheticExtractor<MergeEvent>(), {
      op: (left, right) => op[Number(left)]?.[Number(right)] ?? 0,
    })
  const lawsOf = (op: Op, pairs: readonly (readonly [number, number])[]): string[] =>
    violationsOf(
      syntheticRun(
        'merge-laws',
        invariantOf(op),
        pairs.map(([left, right], index) => ({
          atMs: 1_000 * index,
          node: 'A',
          event: { node: 'A', by: 'op', left, right },
        })),
      ),
    )
      .map(item => String(item.values['law']))
      .toSorted()
  /** Lists the violated laws by testing all states. */
  const violatedLaws = (op: Op): string[] => {
    const join = (a: number, b: number): number => op[a]?.[b] ?? 0
    const some = (violates: (a: number, b: number, c: number) => boolean): boolean =>
      states.some(a => states.some(b => states.some(c => violates(a, b, c))))
    return [
      ...(some((a, b, c) => join(join(a, b), c) !== join(a, join(b, c))) ? ['associative'] : []),
      ...(some((a, b) => join(a, b) !== join(b, a)) ? ['commutative'] : []),
      ...(some(a => join(a, a) !== a) ? ['idempotent'] : []),
      ...(some((a, b) => join(a, join(a, b)) !== join(a, b) || join(b, join(a, b)) !== join(a, b))
        ? ['inflationary']
        : []),
    ]
  }
  /** Generates a merge function that is the maximum, apart from a few random entries. */
  const opOf = (rng: RandomInt): Op =>
    states.map(a => states.map(b => (rng(0, 11) === 0 ? rng(0, size - 1) : Math.max(a, b))))
  // The first three merges put every state into the sample, which holds eight.
  const everyPair = [
    [0, 0],
    [1, 1],
    [2, 2],
    [0, 1],
    [0, 2],
    [1, 2],
    [1, 0],
    [2, 0],
    [2, 1],
  ] as const

  test('reports exactly the violated laws of random functions on three states, given all pairs', () => {
    const combinations = new Set<string>()
    for (let seed = 1; seed <= 400; seed++) {
      const op = opOf(createRandomInt(seed, 'merge function'))
      const violated = violatedLaws(op)
      expect(lawsOf(op, everyPair), `seed ${seed}, ${JSON.stringify(op)}`).toEqual(violated)
      combinations.add(violated.join())
    }
    expect(combinations.has('')).toBe(true)
    expect(combinations.size).toBeGreaterThan(5)
  })
  test("tests associativity with a merge's own inputs and with sampled earlier states", () => {
    for (let seed = 1; seed <= 400; seed++) {
      const rng = createRandomInt(seed, 'two merges')
      const op = states.map(() => states.map(() => rng(0, size - 1)))
      const join = (a: number, b: number): number => op[a]?.[b] ?? 0
      const violates = (a: number, b: number, c: number): boolean => join(join(a, b), c) !== join(a, join(b, c))
      const [first, second] = [
        [rng(0, 2), rng(0, 2)],
        [rng(0, 2), rng(0, 2)],
      ] as [[number, number], [number, number]]
      const triples = [
        [...first, first[0]],
        [...first, first[1]],
        [...second, second[0]],
        [...second, second[1]],
        [...second, first[1]],
      ] as [number, number, number][]
      const violated = triples.some(
        ([left, right, third]) => violates(left, right, third) || violates(left, third, right),
      )
      expect(lawsOf(op, [first, second]).includes('associative'), `seed ${seed}`).toBe(violated)
    }
  })
  test('reports only real violations, with valid witnesses, after many merges', () => {
    for (let seed = 1; seed <= 60; seed++) {
      const rng = createRandomInt(seed, 'many merges')
      const op = opOf(rng)
      const invariant = invariantOf(op)
      const run = syntheticRun(
        'merge-laws',
        invariant,
        Array.from({ length: 40 }, (_, index) => ({
          atMs: 1_000 * index,
          node: 'A',
          event: { node: 'A', by: 'op', left: rng(0, 2), right: rng(0, 2) },
        })),
      )
      for (const { values } of violationsOf(run)) expect(violatedLaws(op), `seed ${seed}`).toContain(values['law'])
      expect(contractErrors('merge-laws', invariant, run), `seed ${seed}`).toEqual([])
    }
  })
  test('samples at most eight of 1,000 states', () => {
    const invariant = mergeLaws(syntheticExtractor<MergeEvent>(), {
      largest: (left, right) => Math.max(Number(left), Number(right)),
    })
    const checker = { nowMs: 0, reportViolation: () => {}, checkAt: () => {} }
    const cluster = { nodes: ids, timings: {}, majority: 2 }
    const state = invariant.init(cluster, checker)
    for (let n = 0; n < 1_000; n++)
      invariant.folds.acted?.(
        state,
        {
          kind: 'acted',
          n,
          atMs: n,
          node: 'A',
          before: [],
          because: [],
          rule: null,
          message: null,
          request: null,
          action: { kind: 'shows', event: { node: 'A', by: 'largest', left: n, right: n } } as never,
        },
        checker,
        cluster,
      )
    const sample = state.merges['largest']?.states.map(item => Number(item.state)) ?? []
    expect(sample).toHaveLength(8)
    // The sample is uniform, rather than the first or last eight.
    expect(sample.filter(item => item >= 250).length).toBeGreaterThan(2)
    expect(sample.filter(item => item < 750).length).toBeGreaterThan(2)
  })
})
