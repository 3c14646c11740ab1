import { partitionPoint } from '../../util/collections.ts'
import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import { ValueNumbering } from './numbering.ts'
import { toIndeterminate } from './relax.ts'

/**
 * The result of `decideByZones`. A violation lists at most six operations, in call order, that violate the check on
 * their own. A write whose response is not needed for that is listed as indeterminate.
 */
export type ZoneVerdict = { verdict: 'fine' } | { verdict: 'violated'; operations: readonly Operation[] }

/**
 * Decides whether a register history is linearizable, provided that no value is written twice and the initial value is
 * never written. Uses Gibbons and Korach's zones ("Testing shared memories", 1997), extended with indeterminate writes
 * and an initial value. Returns null if the precondition fails or there are operations other than `read` and `write`.
 * Accepts operations in any order and takes O(n log n): a linear scan and a sort of the zones.
 *
 * Correctness: group each write with the reads of its value into a *cluster*. The reads of the initial value form a
 * cluster with a virtual write that precedes everything. Failed operations, reads without a result and unread
 * indeterminate writes impose no constraint. An indeterminate write that was read took effect, and counts as returning
 * at infinity. All reads between two writes return the first one's value, so a linearization is a sequence of clusters,
 * each starting with its write. A cluster can be ordered internally exactly when none of its reads returned before its
 * write was called. Cluster A must precede B (A -> B) if an operation of A returned before one of B was called, that
 * is, if `firstEnd(A) < lastCall(B)`. A sequence exists exactly when these edges have no cycle. Placing each cluster's
 * reads after its write in call order then respects real-time order.
 *
 * Any cycle implies a cycle of length two. Let A be the cluster on it with the smallest `firstEnd`, with C -> B -> A.
 * Then `firstEnd(A) <= firstEnd(C) < lastCall(B)`, so A -> B as well. It is therefore enough to check pairs. The *zone*
 * of a cluster is the interval between `firstEnd` and `lastCall`. It is *forward* if `firstEnd` comes first, and
 * *backward* otherwise. Two forward zones conflict exactly when they overlap, a forward and a backward zone exactly
 * when the backward one lies inside the other, and two backward zones never. So the algorithm sorts the forward zones,
 * compares each with the next, and compares each backward zone with the last forward zone that starts before it.
 */
export function decideByZones(operations: readonly Operation[], init: Json): ZoneVerdict | null {
  const values = new ValueNumbering()
  values.add(init)
  /** The index in `operations` of each cluster's write. Cluster 0, for the initial value, has none. */
  const writeOf: number[] = [-1]
  for (let index = 0; index < operations.length; index++) {
    const { f, status, arg } = operations[index]!
    if (f === 'read' || (f === 'write' && status === 'fail')) continue
    if (f !== 'write' || !values.add(arg)) return null
    writeOf.push(index)
  }

  const clusters = new Clusters(operations, writeOf)
  for (let index = 0; index < operations.length; index++) {
    const read = operations[index]!
    if (read.f !== 'read' || read.status !== 'ok' || read.result === undefined) continue
    const cluster = values.numberOf(read.result)
    if (cluster === undefined) return { verdict: 'violated', operations: [read] }
    const write = writeOf[cluster]!
    if (write >= 0 && endOf(read) < operations[write]!.call)
      return { verdict: 'violated', operations: [read, toIndeterminate(operations[write]!)] }
    clusters.add(cluster, index)
  }

  const pair = clusters.conflict()
  return pair === null ? { verdict: 'fine' } : { verdict: 'violated', operations: clusters.minimalWitness(...pair) }
}

/** Returns the operation's return position, or infinity if it is indeterminate. */
const endOf = ({ status, ret }: Operation): number => (status === 'ok' && ret !== null ? ret : Infinity)

class Clusters {
  private readonly operations: readonly Operation[]
  private readonly writeOf: readonly number[]
  private readonly firstEnd: Float64Array
  private readonly lastCall: Float64Array
  /** The index of each cluster's first operation to return and last to be called. -1 is the virtual initial write. */
  private readonly endsFirst: Int32Array
  private readonly calledLast: Int32Array

  constructor(operations: readonly Operation[], writeOf: readonly number[]) {
    this.operations = operations
    this.writeOf = writeOf
    this.firstEnd = new Float64Array(writeOf.length).fill(-Infinity)
    this.lastCall = new Float64Array(writeOf.length).fill(-Infinity)
    this.endsFirst = Int32Array.from(writeOf)
    this.calledLast = Int32Array.from(writeOf)
    for (let cluster = 1; cluster < writeOf.length; cluster++) {
      const write = operations[writeOf[cluster]!]!
      this.firstEnd[cluster] = endOf(write)
      this.lastCall[cluster] = write.call
    }
  }

  /** Adds the read at index `index` to the cluster. */
  add(cluster: number, index: number): void {
    const read = this.operations[index]!
    const end = endOf(read)
    if (end < this.firstEnd[cluster]!) {
      this.firstEnd[cluster] = end
      this.endsFirst[cluster] = index
    }
    if (read.call > this.lastCall[cluster]!) {
      this.lastCall[cluster] = read.call
      this.calledLast[cluster] = index
    }
  }

  /** Returns two clusters that must each precede the other, or null. */
  conflict(): [number, number] | null {
    const { firstEnd, lastCall } = this
    const forward: number[] = []
    for (let cluster = 0; cluster < firstEnd.length; cluster++)
      if (firstEnd[cluster]! < lastCall[cluster]!) forward.push(cluster)
    forward.sort((a, b) => firstEnd[a]! - firstEnd[b]!)
    for (let index = 1; index < forward.length; index++) {
      if (firstEnd[forward[index]!]! < lastCall[forward[index - 1]!]!) return [forward[index - 1]!, forward[index]!]
    }
    for (let cluster = 0; cluster < firstEnd.length; cluster++) {
      if (firstEnd[cluster]! <= lastCall[cluster]!) continue
      const enclosing = forward[partitionPoint(forward, other => firstEnd[other]! < lastCall[cluster]!) - 1]
      if (enclosing !== undefined && firstEnd[cluster]! < lastCall[enclosing]!) return [enclosing, cluster]
    }
    return null
  }

  /**
   * Returns the fewest operations that demonstrate the conflict between two clusters: for each edge, one operation that
   * returned and one called after it, plus the writes that supply the values. A write whose return is not needed is
   * relaxed to an indeterminate one.
   */
  minimalWitness(a: number, b: number): readonly Operation[] {
    let best: { ended: number[]; all: Set<number> } | null = null
    for (const forwardPair of this.edgeProofs(a, b)) {
      for (const backwardPair of this.edgeProofs(b, a)) {
        const ended = [...forwardPair.slice(0, 1), ...backwardPair.slice(0, 1)]
        const all = new Set(
          [...forwardPair, ...backwardPair, this.writeOf[a]!, this.writeOf[b]!].filter(index => index >= 0),
        )
        if (best === null || all.size < best.all.size) best = { ended, all }
      }
    }
    const { ended, all } = best!
    return [...all]
      .map(index =>
        this.operations[index]!.f === 'write' && !ended.includes(index)
          ? toIndeterminate(this.operations[index]!)
          : this.operations[index]!,
      )
      .sort((op, other) => op.call - other.call)
  }

  /**
   * Returns the index pairs that prove the edge `from` -> `to`: an operation that returned, and one called after it.
   * Pairs with writes come first. Returns one empty pair if `from` is the initial value's cluster, which needs no
   * proof.
   */
  private edgeProofs(from: number, to: number): number[][] {
    if (this.writeOf[from]! < 0) return [[]]
    const pairs: number[][] = []
    for (const ended of [this.writeOf[from]!, this.endsFirst[from]!]) {
      for (const called of [this.writeOf[to]!, this.calledLast[to]!]) {
        if (called >= 0 && endOf(this.operations[ended]!) < this.operations[called]!.call) pairs.push([ended, called])
      }
    }
    return pairs
  }
}
