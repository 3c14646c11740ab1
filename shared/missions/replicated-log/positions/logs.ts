import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import type { Acted, Disk, Entry } from '../types.ts'

/** Logs as the Raft paper draws them, and what becomes of them in a round. */

/** By node, the term of each entry. */
export type Drawn = { readonly [node: NodeId]: readonly number[] }

/**
 * A disk with such a log. After an empty entry come writes of a customer who has gone, to a key that nobody reads: a
 * history cannot begin with values that nobody in it wrote. Each writes its term, so rivals at an index differ.
 */
export function diskWith(terms: readonly number[], term: number, votedFor: NodeId | null): Disk {
  const log = terms.map((of, at): Entry => ({
    written: at + 1,
    term: of,
    command: at === 0 ? null : { kind: 'write', customer: 0, number: at + 1, key: 'z', value: of },
  }))
  return { term, votedFor, log, written: log.length }
}

/** Somebody became leader. */
export interface Elected {
  node: NodeId
  term: number
  atMs: SimMs
}

/** What the facts so far say of the disks, and of who was elected. */
export class LogsWatch {
  /** By node: the place, from 0, of the first entry of its drawn log that it has lost at some time. */
  readonly lostFrom: { [node: NodeId]: number } = {}
  readonly elected: Elected[] = []
  readonly #logs = new Map<NodeId, readonly Entry[]>()
  readonly #drawn: Drawn

  constructor(drawn: Drawn) {
    this.#drawn = drawn
  }

  take(fact: Fact): void {
    if (fact.kind === 'acted') {
      const action = fact.action as Acted
      if (action.kind === 'lead') this.elected.push({ node: fact.node, term: action.term, atMs: fact.atMs })
    }
    if (fact.kind !== 'stored') return
    const { log } = fact.disk as Disk
    const lost = this.#drawn[fact.node]?.findIndex((term, at) => log[at]?.term !== term) ?? -1
    this.#logs.set(fact.node, log)
    if (lost >= 0) this.lostFrom[fact.node] = Math.min(lost, this.lostFrom[fact.node] ?? lost)
  }

  /** The term of the latest entry of a node's log that so many disks have now; 0 for none. */
  termHeld(node: NodeId, disks: number): number {
    return this.#logs.get(node)?.findLast(({ term }, at) => this.holders(at + 1, term).length >= disks)?.term ?? 0
  }

  /** The nodes whose disks have an entry of this index and term now. */
  holders(index: number, term: number): NodeId[] {
    return [...this.#logs].flatMap(([node, log]) => (log[index - 1]?.term === term ? [node] : []))
  }
}
