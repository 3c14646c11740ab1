import { describe, expect, test } from 'vitest'
import { appliedEverywhere, mergeLaws } from '#shared/invariants/index.ts'
import type { Delivery } from '#shared/invariants/causality/causal-delivery.ts'
import type { MergeEvent } from '#shared/invariants/replication/merge-laws.ts'
import type { Invariant } from '#shared/sim/model/claim.ts'
import { nodeIds } from '#shared/sim/create.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { chanceOf } from '../../sim/wild.ts'
import type { Chance } from '../../sim/wild.ts'
import { complaints } from '../contract.ts'
import type { RunFacts } from '../stage.ts'
import { laid, shown } from '../laid.ts'
import type { Laid } from '../laid.ts'

const WITHIN_MS = 4_000
const violationsOf = ({ facts }: RunFacts): FactOf<'breached'>[] => facts.filter(fact => fact.kind === 'breached')
const ids = nodeIds(3)

/** Generates random creations and applications of updates, one per second, while a fault starts and ends. */
function spread(chance: Chance): Laid<Delivery>[] {
  const events: Laid<Delivery>[] = []
  let acts = false
  for (let at = 0, made = 0; at < chance(4, 16); at++) {
    const atMs = 1_000 * (at + 1)
    const node = ids[chance(0, 2)] as string
    if (chance(0, 3) === 0) {
      acts = !acts
      events.push({ atMs, fault: acts ? 'started' : 'ended' })
    } else if (made === 0 || chance(0, 3) === 0)
      events.push({
        atMs,
        node,
        event: { change: 'made', operation: `u${made++}`, node, after: [], held: chance(0, 3) === 0 },
      })
    else events.push({ atMs, node, event: { change: 'applied', operation: `u${chance(0, made - 1)}`, node } })
  }
  return events
}

/**
 * Returns the nodes that lack an update throughout a fault-free period of `WITHIN_MS` after its creation. Examines
 * every period, update and node.
 */
function lateBy(events: readonly Laid<Delivery>[]): string[] {
  const calms: [SimMs, SimMs][] = [[0, Infinity]]
  for (const one of events) {
    if (!('fault' in one)) continue
    if (one.fault === 'ended') calms.push([one.atMs, Infinity])
    else {
      const last = calms[calms.length - 1]
      if (last !== undefined) last[1] = one.atMs
    }
  }
  const shows = events.flatMap(one => ('event' in one ? [one] : []))
  return ids.filter(node =>
    calms.some(([fromMs, toMs]) =>
      shows.some(({ atMs, event: { change, operation } }) => {
        const dueMs = Math.max(atMs, fromMs) + WITHIN_MS
        return (
          change === 'made' &&
          dueMs <= toMs &&
          !shows.some(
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
  const search = (withinMs: number): { wrong: string | null; broken: number } => {
    const invariant = appliedEverywhere(shown<Delivery>(), withinMs) as unknown as Invariant
    let broken = 0
    for (let seed = 1; seed <= 300; seed++) {
      const events = spread(chanceOf(seed, 'spread'))
      const run = laid('applied-everywhere', invariant, events)
      const nodes = [...new Set(violationsOf(run).map(one => String(one.values['node'])))].toSorted()
      if (nodes.join() !== lateBy(events).join())
        return { wrong: `seed ${seed}: late are ${nodes.join()}, by definition ${lateBy(events).join()}`, broken }
      const [complaint] = complaints('applied-everywhere', invariant, run)
      if (complaint !== undefined) return { wrong: `seed ${seed}: ${complaint}`, broken }
      if (nodes.length > 0) broken++
    }
    return { wrong: null, broken }
  }
  test('reports the same late nodes as the definition on random runs', () => {
    const { wrong, broken } = search(WITHIN_MS)
    expect(wrong).toBeNull()
    expect(broken).toBeGreaterThan(30)
    expect(broken).toBeLessThan(270)
  })
  test('the comparison detects a deadline that is one second too long', () =>
    expect(search(WITHIN_MS + 1_000).wrong).not.toBeNull())
  test('postpones the deadline if a fault starts before it', () => {
    const invariant = appliedEverywhere(shown<Delivery>(), WITHIN_MS) as unknown as Invariant
    const made: Laid<Delivery> = {
      atMs: 1_000,
      node: 'A',
      event: { change: 'made', operation: 'x', node: 'A', after: [], held: false },
    }
    const nodesAt = (faultMs: SimMs): SimMs[] =>
      violationsOf(
        laid('late', invariant, [made, { atMs: faultMs, fault: 'started' }, { atMs: 20_000, fault: 'ended' }]),
      ).map(one => one.atMs)
    expect(nodesAt(4_999)).toEqual([24_000, 24_000])
    expect(nodesAt(5_000)).toEqual([5_000, 5_000, 24_000, 24_000])
  })
})

describe('merge-laws', () => {
  const size = 3
  const states = Array.from({ length: size }, (_, state) => state)
  type Op = readonly (readonly number[])[]
  const invariantOf = (op: Op): Invariant =>
    mergeLaws(shown<MergeEvent>(), {
      op: (left, right) => op[Number(left)]?.[Number(right)] ?? 0,
    }) as unknown as Invariant
  const lawsOf = (op: Op, pairs: readonly (readonly [number, number])[]): string[] =>
    violationsOf(
      laid(
        'merge-laws',
        invariantOf(op),
        pairs.map(([left, right], at) => ({
          atMs: 1_000 * at,
          node: 'A',
          event: { node: 'A', by: 'op', left, right },
        })),
      ),
    )
      .map(one => String(one.values['law']))
      .toSorted()
  /** Lists the violated laws by testing all states. */
  const brokenIn = (op: Op): string[] => {
    const join = (a: number, b: number): number => op[a]?.[b] ?? 0
    const some = (breaks: (a: number, b: number, c: number) => boolean): boolean =>
      states.some(a => states.some(b => states.some(c => breaks(a, b, c))))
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
  const opOf = (chance: Chance): Op =>
    states.map(a => states.map(b => (chance(0, 11) === 0 ? chance(0, size - 1) : Math.max(a, b))))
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
    const sorts = new Set<string>()
    for (let seed = 1; seed <= 400; seed++) {
      const op = opOf(chanceOf(seed, 'merge function'))
      const broken = brokenIn(op)
      expect(lawsOf(op, everyPair), `seed ${seed}, ${JSON.stringify(op)}`).toEqual(broken)
      sorts.add(broken.join())
    }
    expect(sorts.has('')).toBe(true)
    expect(sorts.size).toBeGreaterThan(5)
  })
  test("tests associativity with a merge's own inputs and with sampled earlier states", () => {
    for (let seed = 1; seed <= 400; seed++) {
      const chance = chanceOf(seed, 'two merges')
      const op = states.map(() => states.map(() => chance(0, size - 1)))
      const join = (a: number, b: number): number => op[a]?.[b] ?? 0
      const breaks = (a: number, b: number, c: number): boolean => join(join(a, b), c) !== join(a, join(b, c))
      const [first, second] = [
        [chance(0, 2), chance(0, 2)],
        [chance(0, 2), chance(0, 2)],
      ] as [[number, number], [number, number]]
      const tried = [
        [...first, first[0]],
        [...first, first[1]],
        [...second, second[0]],
        [...second, second[1]],
        [...second, first[1]],
      ] as [number, number, number][]
      const broken = tried.some(([left, right, third]) => breaks(left, right, third) || breaks(left, third, right))
      expect(lawsOf(op, [first, second]).includes('associative'), `seed ${seed}`).toBe(broken)
    }
  })
  test('reports only real violations, with valid witnesses, after many merges', () => {
    for (let seed = 1; seed <= 60; seed++) {
      const chance = chanceOf(seed, 'many merges')
      const op = opOf(chance)
      const invariant = invariantOf(op)
      const run = laid(
        'merge-laws',
        invariant,
        Array.from({ length: 40 }, (_, at) => ({
          atMs: 1_000 * at,
          node: 'A',
          event: { node: 'A', by: 'op', left: chance(0, 2), right: chance(0, 2) },
        })),
      )
      for (const { values } of violationsOf(run)) expect(brokenIn(op), `seed ${seed}`).toContain(values['law'])
      expect(complaints('merge-laws', invariant, run), `seed ${seed}`).toEqual([])
    }
  })
  test('samples at most eight of 1,000 states', () => {
    const invariant = mergeLaws(shown<MergeEvent>(), {
      largest: (left, right) => Math.max(Number(left), Number(right)),
    })
    const judge = { nowMs: 0, reportViolation: () => {}, checkAt: () => {} }
    const cluster = { nodes: ids, timings: {}, majority: 2 }
    const state = invariant.init(cluster, judge)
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
        judge,
        cluster,
      )
    const sample = state.merges['largest']?.states.map(one => Number(one.state)) ?? []
    expect(sample).toHaveLength(8)
    // The sample is uniform, rather than the first or last eight.
    expect(sample.filter(one => one >= 250).length).toBeGreaterThan(2)
    expect(sample.filter(one => one < 750).length).toBeGreaterThan(2)
  })
})
