import type { History, Operation } from '#shared/consistency/history.ts'
import { randomHistory } from '../random.ts'
import { replicaHistory, withWrongRead } from './replicas.ts'

/** Generates a history of causally consistent replicas, in which one result may be wrong. */
export function replicatedHistory(seed: number, operations: number): History {
  const history = replicaHistory(
    seed,
    { clients: 3, operations, keys: 2, values: null, lostPercent: 20 },
    seed % 2 === 0,
  )
  return seed % 3 === 0 ? history : withWrongRead(history, seed % operations, seed >> 3)
}

/**
 * Generates a history of any model. For odd seeds, clients are merged where they do not overlap, so that a client
 * continues after an indeterminate operation and program order matters.
 */
export function modelHistory(type: string, seed: number, operationsMax = 6): History {
  const history = randomHistory(type, seed, { clientsMax: 3, operationsMin: 3, operationsMax, keysMax: 2 })
  if (seed % 2 === 0) return history
  let operations: readonly Operation[] = history.operations
  for (const { client } of history.operations) {
    for (const base of [0, 1, 2]) {
      const merged = operations.map(op => (op.client === client ? { ...op, client: base } : op))
      const oneAtATime = merged.every(a =>
        merged.every(b => a.client !== b.client || a.call >= b.call || a.ret === null || a.ret < b.call),
      )
      if (oneAtATime) operations = merged
    }
  }
  return { ...history, operations }
}
