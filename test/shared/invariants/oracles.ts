import type { DeliveryEvent } from '#shared/invariants/causality/causal-delivery.ts'
import type { LamportEvent, VectorEvent } from '#shared/invariants/causality/clocks.ts'
import type { ReplicaSnapshot } from '#shared/invariants/replication/convergence.ts'
import type { AppliedWrite, FencedWrite } from '#shared/invariants/locks/fencing.ts'
import { sameJson } from '#shared/util/json.ts'
import type { SimMs } from '#shared/sim/model/types.ts'

/**
 * The input of the oracles in this file. Each restates an invariant's definition naively, over all pairs or triples of
 * events, and returns whether the events violate it.
 */

type Timed<E> = readonly { atMs: SimMs; event: E }[]

/** Returns whether a write under one grant lies between two writes to the same resource under another. */
export function hasInterleavedWrites(events: Timed<AppliedWrite>): boolean {
  return events.some(({ event: b }, index) =>
    events
      .slice(0, index)
      .some(({ event: a }) =>
        events
          .slice(index + 1)
          .some(
            ({ event: c }) =>
              a.resource === b.resource && b.resource === c.resource && a.grant === c.grant && a.grant !== b.grant,
          ),
      ),
  )
}

/** Returns whether a store accepted a token after it had seen a higher one. */
export function acceptsStaleToken(events: Timed<FencedWrite>): boolean {
  return events.some(
    ({ event: late }, index) =>
      late.accepted &&
      events.slice(0, index).some(({ event: early }) => early.store === late.store && early.token > late.token),
  )
}

/** Returns the indexes of each event's causal past: the transitive closure of node order and named edges. */
function causalPasts(events: Timed<{ name: string; node: string; after: readonly string[] }>): Set<number>[] {
  const all: Set<number>[] = []
  for (const [index, { event }] of events.entries()) {
    const past = new Set<number>()
    events.slice(0, index).forEach((other, from) => {
      const isFirst = events.findIndex(item => item.event.name === other.event.name) === from
      if (other.event.node !== event.node && !(isFirst && event.after.includes(other.event.name))) return
      past.add(from)
      for (const item of all[from] ?? []) past.add(item)
    })
    all.push(past)
  }
  return all
}

/** Returns whether some event happened before another without having a lower timestamp. */
export function violatesClockCondition(events: Timed<LamportEvent>): boolean {
  return causalPasts(events).some((past, index) =>
    [...past].some(from => (events[from]?.event.clock ?? 0) >= (events[index]?.event.clock ?? 0)),
  )
}

/** Returns whether vector order differs from happened-before for some pair of events. */
export function violatesVectorOrder(events: Timed<VectorEvent>): boolean {
  const past = causalPasts(events)
  const seats = [0, 1, 2, 3]
  return events.some(({ event: e }, from) =>
    events.some(({ event: f }, to) => {
      const below =
        seats.every(seat => (e.vector[seat] ?? 0) <= (f.vector[seat] ?? 0)) &&
        seats.some(seat => (e.vector[seat] ?? 0) !== (f.vector[seat] ?? 0))
      return from !== to && below !== (past[to]?.has(from) ?? false)
    }),
  )
}

/**
 * Returns whether a node applied an operation before one in its causal past: what its origin had created or applied,
 * and their pasts.
 */
export function appliedTooEarly(events: Timed<DeliveryEvent>): boolean {
  const isAppliedBy = (node: string, operation: string, until: number): boolean =>
    events.slice(0, until).some(({ event }) => event.node === node && event.operation === operation)
  const creationIndex = (operation: string): number =>
    events.findIndex(({ event }) => event.change === 'made' && event.operation === operation)
  const pastOf = (operation: string, visited = new Set<string>()): Set<string> => {
    const index = creationIndex(operation)
    const creation = events[index]?.event
    if (creation === undefined || creation.change === 'applied') return visited
    const direct = events
      .slice(0, index)
      .flatMap(({ event }) => (event.node === creation.node ? [event.operation] : []))
    for (const item of direct) {
      if (item === operation || visited.has(item)) continue
      visited.add(item)
      pastOf(item, visited)
    }
    return visited
  }
  return events.some(
    ({ event }, index) =>
      !isAppliedBy(event.node, event.operation, index) &&
      creationIndex(event.operation) >= 0 &&
      creationIndex(event.operation) <= index &&
      [...pastOf(event.operation)].some(item => !isAppliedBy(event.node, item, index)),
  )
}

/** Returns whether two replicas have the same updates but different states. */
export function diverged(events: Timed<ReplicaSnapshot>): boolean {
  return events.some(({ event: a }) =>
    events.some(
      ({ event: b }) =>
        sameJson([...new Set(a.updates)].toSorted(), [...new Set(b.updates)].toSorted()) && !sameJson(a.state, b.state),
    ),
  )
}
