import {
  causalDelivery,
  clockCondition,
  fencingMonotonic,
  strongConvergence,
  vectorExactness,
  writesApart,
} from '#shared/invariants/index.ts'
import type { DeliveryEvent } from '#shared/invariants/causality/causal-delivery.ts'
import type { Extractor } from '#shared/invariants/common/extractors.ts'
import type { VectorEvent } from '#shared/invariants/causality/clocks.ts'
import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { createRandomInt } from '../sim/fuzz.ts'
import type { RandomInt } from '../sim/fuzz.ts'
import { contractErrors } from './contract.ts'
import {
  appliedTooEarly,
  violatesClockCondition,
  diverged,
  hasInterleavedWrites,
  violatesVectorOrder,
  acceptsStaleToken,
} from './oracles.ts'
import { syntheticRun, syntheticExtractor } from './synthetic-run.ts'

interface Timed<E> {
  atMs: SimMs
  node: NodeId
  event: E
}
interface ComparisonSpec<E> {
  id: string
  create(extractor: Extractor<E>): unknown
  events(rng: RandomInt): Timed<E>[]
  isViolated(events: readonly Timed<E>[]): boolean
  /** Mutations that drop or weaken an event before the invariant sees it. The comparison must detect each. */
  mutations: readonly ((event: E) => E | null)[]
}

/** Returns the index of the first event at which the definition is violated, or null. */
function firstViolation<E>({ isViolated }: ComparisonSpec<E>, events: readonly Timed<E>[]): number | null {
  const index = events.findIndex((_, last) => isViolated(events.slice(0, last + 1)))
  return index < 0 ? null : index
}

/**
 * Compares the invariant with its definition on random runs. Returns the first disagreement or contract error, or null,
 * and the number of runs with a violation.
 */
function search<E>(
  spec: ComparisonSpec<E>,
  extractor: Extractor<E>,
  seeds: number,
): { error: string | null; violatingRuns: number } {
  const { id } = spec
  const invariant = spec.create(extractor) as InvariantCheck
  let violatingRuns = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const events = spec.events(createRandomInt(seed, id))
    const run = syntheticRun(id, invariant, events, 4)
    const reported = run.facts.flatMap(fact =>
      fact.kind === 'violated' ? [fact.because[fact.because.length - 1] ?? -1] : [],
    )
    const first = reported.length === 0 ? null : Math.min(...reported)
    const expected = firstViolation(spec, events)
    if (first !== expected)
      return { error: `seed ${seed}: the invariant breaks at ${first}, by definition at ${expected}`, violatingRuns }
    const [contractError] = contractErrors(id, invariant, run)
    if (contractError !== undefined) return { error: `seed ${seed}: ${contractError}`, violatingRuns }
    if (first !== null) violatingRuns++
  }
  return { error: null, violatingRuns }
}

/** A comparison of an invariant with its definition, over random runs with seeds from 1. */
export interface Comparison {
  id: string
  /** Returns the first error, or null, and the number of runs with a violation. */
  search(seeds: number): { error: string | null; violatingRuns: number }
  /** Lists the mutations that these runs do not detect. */
  undetectedMutations(seeds: number): string[]
}

function compare<E>(spec: ComparisonSpec<E>): Comparison {
  const all = syntheticExtractor<E>().acted
  return {
    id: spec.id,
    search: seeds => search(spec, syntheticExtractor<E>(), seeds),
    undetectedMutations: seeds =>
      spec.mutations
        .filter(
          mutations =>
            search(
              spec,
              {
                acted: fact => {
                  const event = all?.(fact) ?? null
                  return event === null ? null : mutations(event)
                },
              },
              seeds,
            ).error === null,
        )
        .map(String),
  }
}

const ids = nodeIds(4)
const nodeOf = (rng: RandomInt): NodeId => ids[rng(0, 3)] as NodeId
const pick = <T>(rng: RandomInt, list: readonly T[]): T => list[rng(0, list.length - 1)] as T
const generateEvents = <E>(
  rng: RandomInt,
  max: number,
  create: (index: number, atMs: SimMs) => { node: NodeId; event: E } | null,
): Timed<E>[] =>
  Array.from({ length: rng(1, max) }, (_, index) => ({ index, atMs: 1_000 * (index + 1) })).flatMap(
    ({ index, atMs }) => {
      const item = create(index, atMs)
      return item === null ? [] : [{ ...item, atMs }]
    },
  )

/** Generates random causally related events with correct Lamport and vector timestamps. `create` may corrupt them. */
function generateClockEvents<E>(
  rng: RandomInt,
  max: number,
  create: (name: string, node: NodeId, after: string[], vector: number[], clock: number) => E,
): Timed<E>[] {
  const vectors = new Map<string, number[]>()
  const clocks = new Map<string, number>()
  return generateEvents(rng, max, index => {
    const node = nodeOf(rng)
    const name = `e${index}`
    const named = Array.from({ length: index }, (_, n) => `e${n}`)
    const after = rng(0, 1) === 0 && index > 0 ? [pick(rng, named)] : []
    const before = [node, ...after]
    const vector = ids.map(
      (id, seat) => Math.max(...before.map(item => vectors.get(item)?.[seat] ?? 0)) + (id === node ? 1 : 0),
    )
    const clock = Math.max(...before.map(item => clocks.get(item) ?? 0)) + 1
    for (const item of [node, name]) {
      vectors.set(item, vector)
      clocks.set(item, clock)
    }
    return { node, event: create(name, node, after, vector, clock) }
  })
}

export const comparisons: readonly Comparison[] = [
  compare({
    id: 'writes-apart',
    create: writesApart,
    isViolated: hasInterleavedWrites,
    mutations: [event => (event.holder === 'x' ? null : event)],
    events: rng =>
      generateEvents(rng, 7, () => {
        const grant = rng(1, 4)
        return { node: 'A', event: { resource: pick(rng, ['r', 's']), holder: pick(rng, ['x', 'y']), grant } }
      }),
  }),
  compare({
    id: 'fencing-monotonic',
    create: fencingMonotonic,
    isViolated: acceptsStaleToken,
    mutations: [event => (event.accepted ? event : null)],
    events: rng =>
      generateEvents(rng, 5, () => ({
        node: 'A',
        event: { store: pick(rng, ['r', 's']), token: rng(1, 4), accepted: rng(0, 1) === 0 },
      })),
  }),
  compare({
    id: 'clock-condition',
    create: clockCondition,
    isViolated: violatesClockCondition,
    mutations: [event => ({ ...event, after: [] })],
    events: rng =>
      generateClockEvents(rng, 12, (name, node, after, _vector, clock) => ({
        name,
        node,
        after,
        clock: clock + (rng(0, 14) === 0 ? pick(rng, [-1, 1, 2]) : 0),
      })),
  }),
  compare<VectorEvent>({
    id: 'vector-exactness',
    create: vectorExactness,
    isViolated: violatesVectorOrder,
    mutations: [event => ({ ...event, after: [] })],
    events: rng => {
      const step = rng(1, 2)
      return generateClockEvents(rng, 14, (name, node, after, vector) => ({
        name,
        node,
        after,
        vector: vector.map(count => Math.max(0, step * count + (rng(0, 60) === 0 ? pick(rng, [-1, 1, 2]) : 0))),
      }))
    },
  }),
  compare<DeliveryEvent>({
    id: 'causal-delivery',
    create: causalDelivery,
    isViolated: appliedTooEarly,
    mutations: [event => (event.operation === 'o1' ? null : event)],
    events: rng => {
      const created: string[] = []
      return generateEvents<DeliveryEvent>(rng, 12, index => {
        const node = nodeOf(rng)
        if (created.length > 0 && rng(0, 2) > 0)
          return { node, event: { change: 'applied', operation: pick(rng, created), node } }
        created.push(`o${index}`)
        return { node, event: { change: 'made', operation: `o${index}`, node } }
      })
    },
  }),
  compare({
    id: 'strong-convergence',
    create: strongConvergence,
    isViolated: diverged,
    mutations: [event => ({ ...event, updates: event.updates.slice(1) })],
    events: rng =>
      generateEvents(rng, 6, () => {
        const node = nodeOf(rng)
        const updates = ['x', 'y', 'z'].filter(() => rng(0, 1) === 0)
        return {
          node,
          event: {
            node,
            updates: rng(0, 1) === 0 ? updates : [...updates.toReversed(), ...updates],
            state: rng(0, 5) === 0 ? 'odd' : updates.length,
          },
        }
      }),
  }),
]
