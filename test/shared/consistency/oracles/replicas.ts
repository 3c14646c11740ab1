// Generates register histories from replicas that exchange writes in causal order.
import type { History, Operation } from '#shared/consistency/history.ts'
import { createRng } from './small.ts'

export interface ReplicaWorkload {
  clients: number
  operations: number
  keys: number
  /** The exclusive upper bound of the written integers, or null if every value is distinct. */
  values: number | null
  lostPercent: number
}

/**
 * Generates a history in which each client has its own replica, which applies remote writes late but in causal order.
 * With `lastWriterWins`, a replica keeps the write with the higher Lamport timestamp (then client), which gives causal
 * convergence. Otherwise it keeps the write applied last, which gives causal memory.
 */
export function replicaHistory(
  seed: number,
  { clients, operations, keys, values, lostPercent }: ReplicaWorkload,
  lastWriterWins: boolean,
): History {
  const random = createRng(seed)
  interface Write {
    key: number
    value: number
    timestamp: number
    client: number
    dependencies: number[]
  }
  const logs: Write[][] = Array.from({ length: clients }, () => [])
  const replicas = Array.from({ length: clients }, () => ({
    applied: Array.from({ length: clients }, () => 0),
    store: new Map<number, Write>(),
    timestamp: 0,
  }))
  const done: Operation[] = []
  let next = 1
  const apply = (replica: (typeof replicas)[number], write: Write): void => {
    const old = replica.store.get(write.key)
    if (
      !lastWriterWins ||
      old === undefined ||
      old.timestamp < write.timestamp ||
      (old.timestamp === write.timestamp && old.client < write.client)
    )
      replica.store.set(write.key, write)
    replica.timestamp = Math.max(replica.timestamp, write.timestamp)
    replica.applied[write.client]!++
  }
  for (let index = 0; index < operations; index++) {
    const client = random(clients)
    const replica = replicas[client]!
    const key = random(keys)
    for (let tries = random(4); tries > 0; tries--) {
      const from = random(clients)
      const write = logs[from]![replica.applied[from]!]
      if (
        from !== client &&
        write?.dependencies.every((count, other) => other === from || replica.applied[other]! >= count)
      )
        apply(replica, write)
    }
    const op: Operation = {
      id: index,
      client,
      f: 'read',
      key: `k${key}`,
      arg: null,
      status: 'ok',
      call: 2 * index,
      ret: 2 * index + 1,
      result: undefined,
    }
    if (random(2) === 0) {
      const write = {
        key,
        value: values === null ? next++ : random(values),
        timestamp: replica.timestamp + 1,
        client,
        dependencies: [...replica.applied],
      }
      logs[client]!.push(write)
      apply(replica, write)
      Object.assign(op, { f: 'write', arg: write.value })
      if (random(100) < lostPercent) Object.assign(op, { status: 'info', ret: null })
    } else op.result = replica.store.get(key)?.value ?? 0
    done.push(op)
  }
  return { model: { type: 'register', init: 0 }, operations: done }
}

/**
 * Returns the history with the first read at or after `index` changed to return the value of an arbitrary write to its
 * key.
 */
export function withWrongRead({ model, operations }: History, index: number, pick: number): History {
  const read = operations.findIndex((op, position) => position >= index && op.f === 'read')
  if (read < 0) return { model, operations }
  const values = operations.filter(op => op.f === 'write' && op.key === operations[read]!.key).map(({ arg }) => arg)
  return {
    model,
    operations: operations.map((op, position) =>
      position === read ? { ...op, result: values[pick % Math.max(1, values.length)] ?? 0 } : op,
    ),
  }
}
