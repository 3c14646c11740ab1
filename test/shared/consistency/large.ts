import type { Operation } from '#shared/consistency/history.ts'
import type { Json } from '#shared/util/json.ts'
import type { Random } from './random.ts'
import { createRandom, referenceObjects } from './random.ts'

/**
 * Parameters of a large generated history. `lostPerMille` of every 1,000 operations get no response, and about half of
 * those never take effect.
 */
export interface LargeHistorySpec {
  type: string
  clients: number
  operations: number
  keys: number
  values: number
  lostPerMille: number
}

function randomRequest(type: string, random: Random, values: number): Pick<Operation, 'f' | 'arg'> {
  switch (type) {
    case 'cas-register': {
      const kind = random(100)
      return kind < 40
        ? { f: 'read', arg: null }
        : kind < 65
          ? { f: 'write', arg: random(values) }
          : { f: 'cas', arg: [random(values), random(values)] }
    }
    case 'register':
      return random(2) === 0 ? { f: 'read', arg: null } : { f: 'write', arg: random(values) }
    default: {
      const reference = referenceObjects[type]
      if (reference === undefined) throw new Error(`no toy for the model ${type}`)
      return reference.randomRequest(random)
    }
  }
}

/**
 * Generates a linearizable history: each operation takes effect on a reference object between its call and its
 * response.
 */
export function largeHistory(
  { type, clients: clientCount, operations: count, keys, values, lostPerMille }: LargeHistorySpec,
  seed: number,
): { init: Json; operations: Operation[] } {
  const random = createRandom(seed)
  const reference = referenceObjects[type]
  if (reference === undefined) throw new Error(`no toy for the model ${type}`)
  const init = reference.inits[0] as Json
  const states = new Map<string, Json>()
  interface PendingCall {
    operation: Operation
    applied: boolean
    result: Json | undefined
  }
  const clients = Array.from({ length: clientCount }, (_, client) => ({ client, pending: null as PendingCall | null }))
  const operations: Operation[] = []
  let now = 0
  let nextClientId = clientCount
  for (let turn = 0; turn < 100 * count; turn++) {
    const actor = clients[random(clientCount)] as (typeof clients)[number]
    if (actor.pending === null) {
      if (operations.length === count) continue
      const key = keys === 0 ? null : String(random(keys))
      const request = randomRequest(type, random, values)
      const operation: Operation = {
        id: operations.length,
        client: actor.client,
        ...request,
        key,
        status: 'info',
        call: now++,
        ret: null,
        result: undefined,
      }
      operations.push(operation)
      actor.pending = { operation, applied: false, result: undefined }
      continue
    }
    const { pending } = actor
    const { operation } = pending
    if (random(1000) < lostPerMille / 2) {
      // The client continues under a new id, as a crashed Jepsen process does.
      actor.client = nextClientId++
      actor.pending = null
    } else if (!pending.applied) {
      const outcome = reference.apply(states.get(operation.key ?? '') ?? init, operation)
      states.set(operation.key ?? '', outcome.state)
      pending.applied = true
      pending.result = outcome.result
    } else {
      Object.assign(operation, { status: 'ok', ret: now++, result: pending.result })
      actor.pending = null
    }
  }
  return { init, operations }
}
