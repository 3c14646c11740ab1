// Small random register histories, determined by their seed, and helpers that the oracles share.
import type { History, Operation } from '#shared/consistency/history.ts'

/** Returns a seeded generator of integers in [0, n) (mulberry32, public domain). */
export function createRng(seed: number): (n: number) => number {
  let state = seed | 0
  return n => {
    state = (state + 0x6d2b79f5) | 0
    let t = Math.imul(state ^ (state >>> 15), 1 | state)
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t
    return Math.floor((((t ^ (t >>> 14)) >>> 0) / 4294967296) * n)
  }
}

export interface Size {
  operations: number
  clients: number
  keys: number
}

/**
 * Generates two to `size.operations` operations, usually the maximum, on registers that start at 0. Half of the
 * histories have distinct values; the others repeat values, including 0. Reads return a value written to their object
 * (in a quarter of the histories, possibly a later one), and sometimes the initial value or one that was never written.
 */
export function smallHistory(seed: number, size: Size): History {
  const random = createRng(seed)
  const count = size.operations - (random(3) === 0 ? random(size.operations - 1) : 0)
  const clients = 1 + random(size.clients)
  const keys = 1 + random(size.keys)
  const unique = random(2) === 0
  const hasFailures = random(3) === 0
  const isSequential = random(2) === 0
  const readsPastOnly = random(4) > 0
  let nextValue = 1
  const drafts: Operation[] = []
  const pending = new Map<number, Operation>()
  let position = 0
  const complete = (client: number): void => {
    const op = pending.get(client)
    if (op === undefined) return
    pending.delete(client)
    const end = hasFailures ? random(4) : 3
    if (end === 0) return
    op.status = end === 1 && random(2) === 0 ? 'fail' : 'ok'
    op.ret = position++
  }
  while (drafts.length < count) {
    const client = random(clients)
    if (pending.has(client)) {
      complete(client)
      continue
    }
    const write = random(2) === 0
    const op: Operation = {
      id: drafts.length,
      client,
      f: write ? 'write' : 'read',
      key: keys === 1 ? null : `k${random(keys)}`,
      arg: write ? (unique ? nextValue++ : random(3)) : null,
      status: 'info',
      call: position++,
      ret: null,
      result: undefined,
    }
    drafts.push(op)
    pending.set(client, op)
    if (isSequential) complete(client)
  }
  for (const client of [...pending.keys()]) complete(client)
  for (const op of drafts) {
    if (op.f !== 'read' || op.status !== 'ok') continue
    const values = drafts
      .filter(other => other.f === 'write' && other.key === op.key && (!readsPastOnly || other.id < op.id))
      .map(({ arg }) => arg)
    const pick = random(40)
    op.result =
      pick === 0 ? 9 : pick === 1 ? undefined : pick < 12 || values.length === 0 ? 0 : values[random(values.length)]!
  }
  return { model: { type: 'register', init: 0 }, operations: drafts }
}

/** Yields all subsets of a list, the complete one last. */
export function* subsets<T>(items: readonly T[]): Generator<T[]> {
  for (let mask = 0; mask < 1 << items.length; mask++) yield items.filter((_, index) => (mask & (1 << index)) !== 0)
}

/** Yields all permutations of a list. */
export function* allOrders<T>(items: readonly T[]): Generator<T[]> {
  if (items.length === 0) yield []
  for (const [index, item] of items.entries())
    for (const rest of allOrders([...items.slice(0, index), ...items.slice(index + 1)])) yield [item, ...rest]
}

/** Yields every combination of one item from each list. */
export function* cartesianProduct<T>(lists: readonly (readonly T[])[]): Generator<T[]> {
  const [first, ...rest] = lists
  if (first === undefined) yield []
  else for (const item of first) for (const others of cartesianProduct(rest)) yield [item, ...others]
}

/** Returns whether `a` and `b` belong to the same client and `a` returned before `b` was called. */
export const precedesInSession = (a: Operation, b: Operation): boolean =>
  a.client === b.client && a.status === 'ok' && a.ret! < b.call

/** Formats a history for a failure message. */
export function formatHistory({ operations }: Pick<History, 'operations'>): string {
  return operations
    .map(
      op =>
        `${op.id}: c${op.client} ${op.f} ${op.key ?? ''} ${op.f === 'write' ? op.arg : op.result} ${op.status} [${op.call}, ${op.ret}]`,
    )
    .join('\n')
}
