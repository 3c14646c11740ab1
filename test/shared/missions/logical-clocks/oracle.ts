import type { Action, Message, Operation, Reply } from '#shared/missions/logical-clocks/state.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'

/**
 * An event and the timestamp that its node gave it. `edges` and `past` are the indexes of its direct and of all its
 * predecessors.
 */
export interface HistoryEvent {
  node: NodeId
  timestamp: readonly number[]
  fact: FactNo
  past: ReadonlySet<number>
  edges: readonly number[]
}
export const INVARIANTS = ['clock-condition', 'vector-exactness'] as const
export type ClockInvariant = (typeof INVARIANTS)[number]

/** Returns whether no component of the first vector exceeds the second, and the two differ. */
const isVectorLess = (first: readonly number[], second: readonly number[]): boolean =>
  first.every((value, i) => i === 0 || value <= (second[i] ?? 0)) &&
  first.some((value, i) => i > 0 && value !== second[i])

/**
 * A deliberately naive model of happened-before, which uses no clocks and shares no code with the mission. An event has
 * an edge to the previous event at its node, to the creation of the operation that it applies, and to the creation of
 * its client's previous operation.
 */
export class History {
  readonly events: HistoryEvent[] = []
  readonly #nodes: readonly NodeId[]
  /** Maps the name of an operation to its origin and sequence number, which are the key of `#creations`. */
  readonly #keyByName = new Map<string, string>()
  readonly #creations = new Map<string, number>()
  readonly #bodies = new Map<string, Message>()
  readonly #requests = new Map<string, Operation>()

  constructor(nodes: readonly NodeId[]) {
    this.#nodes = nodes
  }

  /** Records a fact. Returns the index of its event, or null if it is not an event. */
  take(fact: Fact): number | null {
    switch (fact.kind) {
      case 'sent':
        this.#bodies.set(fact.message, fact.body as Message)
        return null
      case 'requested':
        this.#requests.set(fact.request, fact.operation as Operation)
        return null
      case 'replied': {
        const reply = fact.reply as Reply
        if (reply.kind === 'placed') this.#keyByName.set(reply.entry.id, `${reply.entry.origin} ${reply.entry.seq}`)
        return null
      }
      case 'acted':
        return this.#acted(fact)
      default:
        return null
    }
  }

  #acted(fact: FactOf<'acted'>): number | null {
    const action = fact.action as Action
    const index = this.events.length
    if (action.kind !== 'create-operation' && action.kind !== 'apply') return null
    const edges = [this.lastOf(fact.node)]
    if (action.kind === 'apply') {
      const body = this.#bodies.get(fact.message ?? '')
      if (body?.kind === 'operation') edges.push(this.#creations.get(`${body.entry.origin} ${body.entry.seq}`) ?? -1)
    } else {
      const operation = this.#requests.get(fact.request ?? '')
      if (operation?.kind === 'place' && operation.session !== null)
        edges.push(this.#creations.get(this.#keyByName.get(operation.session.id) ?? '') ?? -1)
      this.#creations.set(
        `${fact.node} ${[...this.#creations.keys()].filter(key => key.startsWith(fact.node)).length + 1}`,
        index,
      )
    }
    const known = edges.filter(i => i >= 0)
    this.events.push({
      node: fact.node,
      timestamp: action.timestamp,
      fact: fact.n,
      past: this.#ancestors(known),
      edges: known,
    })
    return index
  }

  /** Returns the transitive closure of `edges`. */
  #ancestors(edges: readonly number[]): Set<number> {
    const found = new Set(edges)
    for (const i of found) for (const next of this.events[i]?.edges ?? []) found.add(next)
    return found
  }

  /** Returns the index of a node's latest event, or -1 if it has none. */
  lastOf(node: NodeId): number {
    return this.events.findLastIndex(item => item.node === node)
  }

  /**
   * Returns the correct timestamp of an event: the length of the longest path to it, and the number of events of each
   * node in its past, itself included.
   */
  trueTimestamp(index: number, depths: Map<number, number> = new Map()): number[] {
    const known = this.events[index]
    if (known === undefined) throw new Error(`no event ${index}`)
    const depth = (i: number): number => {
      const found = depths.get(i) ?? 1 + Math.max(0, ...(this.events[i]?.edges ?? []).map(depth))
      depths.set(i, found)
      return found
    }
    const counted = [...known.past, index].map(i => this.events[i]?.node)
    return [depth(index), ...this.#nodes.map(node => counted.filter(item => item === node).length)]
  }

  /** Returns the earlier events that violate the definition of `invariant` together with this one. */
  violatingEvents(invariant: ClockInvariant, index: number): number[] {
    const f = this.events[index]
    if (f === undefined) throw new Error(`no event ${index}`)
    return this.events.slice(0, index).flatMap((e, i) => {
      const before = f.past.has(i)
      const isViolated =
        invariant === 'clock-condition'
          ? before && (e.timestamp[0] ?? 0) >= (f.timestamp[0] ?? 0)
          : isVectorLess(e.timestamp, f.timestamp) !== before || isVectorLess(f.timestamp, e.timestamp)
      return isViolated ? [i] : []
    })
  }
}
