// A test oracle for causal consistency as defined by Bouajjani, Enea, Guerraoui and Hamza ("On verifying causal
// consistency", 2017). It enumerates all causal orders of up to five operations, and does not use bad patterns.
import type { History, Operation } from '#shared/consistency/history.ts'
import { precedesInSession, cartesianProduct, allOrders, subsets } from './small.ts'

export type Level = 'weak' | 'memory' | 'convergence'

/** A partial order: for each element, the bit set of its predecessors. */
type PartialOrder = readonly number[]

const has = (set: number, element: number): boolean => (set & (1 << element)) !== 0

/**
 * Returns all partial orders of n elements, by inserting the last element into each order of the others in every way.
 */
function partialOrders(n: number): PartialOrder[] {
  if (n === 0) return [[]]
  const elements = [...Array(n - 1).keys()]
  return partialOrders(n - 1).flatMap(order => {
    const results: PartialOrder[] = []
    for (let down = 0; down < 1 << (n - 1); down++) {
      if (elements.some(element => has(down, element) && (order[element]! & ~down) !== 0)) continue
      for (let up = 0; up < 1 << (n - 1); up++) {
        if ((up & down) !== 0 || elements.some(element => has(up, element) && (order[element]! & down) !== down))
          continue
        if (elements.some(element => !has(up, element) && (order[element]! & up) !== 0)) continue
        results.push([...order.map((past, element) => (has(up, element) ? past | (1 << (n - 1)) : past)), down])
      }
    }
    return results
  })
}

const all = [0, 1, 2, 3, 4, 5].map(partialOrders)
const extending = new Map<string, readonly PartialOrder[]>()

/** Returns all partial orders that extend program order. */
function causalOrders(program: PartialOrder): readonly PartialOrder[] {
  const name = program.join()
  const known =
    extending.get(name) ??
    all[program.length]!.filter(order =>
      order.every((past, element) => (past & program[element]!) === program[element]),
    )
  extending.set(name, known)
  return known
}

const permutations = [0, 1, 2, 3, 4, 5].map(n => [...allOrders([...Array(n).keys()])])

/** The write that each read reads from, or null for the initial value. */
type ReadFrom = ReadonlyMap<number, number | null>

/** Returns whether, in this order, each read in the bit set `toExplain` reads from the last write to its object. */
function explains(
  operations: readonly Operation[],
  order: readonly number[],
  toExplain: number,
  readFrom: ReadFrom,
): boolean {
  return order.every((element, index) => {
    if (!has(toExplain, element) || !readFrom.has(element)) return true
    const last = order
      .slice(0, index)
      .findLast(other => operations[other]!.f === 'write' && operations[other]!.key === operations[element]!.key)
    return (last ?? null) === readFrom.get(element)
  })
}

/** Returns whether some order of `element` and its causal past explains the reads in `toExplain`. */
function someOrder(
  operations: readonly Operation[],
  causal: PartialOrder,
  element: number,
  toExplain: number,
  readFrom: ReadFrom,
): boolean {
  const past = [...operations.keys()].filter(other => other === element || has(causal[element]!, other))
  return permutations[past.length]!.some(permutation => {
    const order = permutation.map(index => past[index]!)
    return (
      order.every((a, index) => order.slice(index + 1).every(b => !has(causal[a]!, b))) &&
      explains(operations, order, toExplain, readFrom)
    )
  })
}

function decide(operations: readonly Operation[], level: Level, readFrom: ReadFrom): boolean {
  const program = operations.map(b =>
    operations.reduce((set, a, index) => (precedesInSession(a, b) ? set | (1 << index) : set), 0),
  )
  const elements = [...operations.keys()]
  // The result depends only on the operation's causal past, which many causal orders share.
  const explained = new Map<string, boolean>()
  const isExplained = (causal: PartialOrder, element: number): boolean => {
    const below = causal.map((past, index) => (index === element || has(causal[element]!, index) ? past : -1))
    const name = `${element}:${below.join()}`
    const known =
      explained.get(name) ??
      someOrder(
        operations,
        causal,
        element,
        level === 'memory' ? program[element]! | (1 << element) : 1 << element,
        readFrom,
      )
    explained.set(name, known)
    return known
  }
  if (level !== 'convergence')
    return causalOrders(program).some(causal => elements.every(element => isExplained(causal, element)))
  return permutations[operations.length]!.some(arbitration => {
    const place = elements.map(element => arbitration.indexOf(element))
    return (
      elements.every(b => elements.every(a => !has(program[b]!, a) || place[a]! < place[b]!)) &&
      causalOrders(program).some(
        causal =>
          elements.every(b => elements.every(a => !has(causal[b]!, a) || place[a]! < place[b]!)) &&
          elements.every(element =>
            explains(
              operations,
              arbitration.filter(other => other === element || has(causal[element]!, other)),
              1 << element,
              readFrom,
            ),
          ),
      )
    )
  })
}

/**
 * Returns whether some subset of the indeterminate writes and some reads-from assignment satisfy the level's
 * definition. Reads without a result impose no constraint.
 */
export function causalByEnumeration({ operations, model }: History, level: Level): boolean {
  const completed = operations.filter(element => element.status === 'ok')
  for (const happened of subsets(operations.filter(element => element.f === 'write' && element.status === 'info'))) {
    const present = [...completed, ...happened]
    const reads = [...present.keys()].filter(
      index => present[index]!.f === 'read' && present[index]!.result !== undefined,
    )
    const sources = reads.map(read => {
      const { key, result } = present[read]!
      const writes = [...present.keys()].filter(
        index => present[index]!.f === 'write' && present[index]!.key === key && present[index]!.arg === result,
      )
      return [...(result === model.init ? [null] : []), ...writes]
    })
    for (const chosen of cartesianProduct(sources))
      if (decide(present, level, new Map(reads.map((read, index) => [read, chosen[index]!])))) return true
  }
  return false
}
