import type { History, Operation } from '#shared/consistency/history.ts'
import type { Json } from '#shared/util/json.ts'
import { finalizeHash } from '#shared/sim/engine/hash.ts'

/** A seeded generator of integers in [0, bound). */
export type Random = (bound: number) => number

export function createRandom(seed: number): Random {
  let n = finalizeHash(seed)
  return bound => {
    n = (n + 0x9e3779b9) | 0
    return Math.floor((finalizeHash(n) / 4_294_967_296) * bound)
  }
}

type OperationRequest = Pick<Operation, 'f' | 'arg'>

/**
 * A reference implementation of an object, for generating histories. It shares no code with the models, and so none of
 * their bugs.
 */
export interface ReferenceObject {
  inits: readonly Json[]
  randomRequest(random: Random): OperationRequest
  /** Returns the next state and the result. */
  apply(state: Json, request: OperationRequest): { state: Json; result?: Json }
  /** Returns a random result, which may be wrong. */
  randomResult(random: Random, request: OperationRequest): Json | undefined
}

const values: readonly Json[] = [0, 1, 2]
const pick = <T>(random: Random, options: readonly T[]): T => options[random(options.length)] as T

/** One reference object per model in the registry. */
export const referenceObjects: { readonly [type: string]: ReferenceObject } = {
  register: {
    inits: [null, 0],
    randomRequest: random => (random(2) === 0 ? { f: 'read', arg: null } : { f: 'write', arg: pick(random, values) }),
    apply: (state, { f, arg }) => (f === 'read' ? { state, result: state } : { state: arg }),
    randomResult: (random, { f }) => (f === 'read' ? pick(random, [null, ...values]) : undefined),
  },
  'cas-register': {
    inits: [null, 0],
    randomRequest(random) {
      const f = pick(random, ['read', 'write', 'cas', 'cas'])
      return {
        f,
        arg: f === 'read' ? null : f === 'write' ? pick(random, values) : [pick(random, values), pick(random, values)],
      }
    },
    apply(state, { f, arg }) {
      if (f === 'read') return { state, result: state }
      if (f === 'write') return { state: arg }
      const [from, to] = arg as readonly [Json, Json]
      return from === state ? { state: to, result: true } : { state, result: false }
    },
    randomResult: (random, { f }) =>
      f === 'read' ? pick(random, [null, ...values]) : f === 'cas' ? random(2) === 0 : undefined,
  },
  'write-once': {
    inits: [null, null, 0],
    randomRequest: random => (random(3) === 0 ? { f: 'read', arg: null } : { f: 'propose', arg: pick(random, values) }),
    apply: (state, { f, arg }) =>
      f === 'propose' && state === null ? { state: arg, result: arg } : { state, result: state },
    randomResult: (random, { f }) => pick(random, f === 'read' ? [null, ...values] : values),
  },
  counter: {
    inits: [0, 1],
    randomRequest(random) {
      const f = pick(random, ['read', 'read', 'increment', 'increment', 'decrement'])
      return { f, arg: f === 'read' ? null : pick(random, [null, 1, 2]) }
    },
    apply(state, { f, arg }) {
      const now = Number(state)
      const amount = arg === null ? 1 : Number(arg)
      return f === 'read' ? { state, result: state } : { state: f === 'increment' ? now + amount : now - amount }
    },
    randomResult: (random, { f }) => (f === 'read' ? random(5) - 1 : undefined),
  },
}

/** Returns the first initial state of a model's reference object. */
export const defaultInit = (type: string): Json => referenceObjects[type]!.inits[0]!

/** A counter whose updates return the new value, as Redis's INCR does. */
export const returningCounter: ReferenceObject = {
  ...referenceObjects['counter']!,
  apply(state, request) {
    const next = referenceObjects['counter']!.apply(state, request).state
    return { state: next, result: next }
  },
  randomResult: random => random(5) - 1,
}

/** Size limits of a random history. */
export interface Sizes {
  clientsMax: number
  operationsMin: number
  operationsMax: number
  keysMax: number
}
export const SMALL_SIZES: Sizes = { clientsMax: 4, operationsMin: 3, operationsMax: 7, keysMax: 2 }
/** Larger histories, for which brute force is too slow to check many in every test run. */
export const MEDIUM_SIZES: Sizes = { clientsMax: 5, operationsMin: 6, operationsMax: 10, keysMax: 2 }

/**
 * Generates a history from a reference object, with some lost responses, failed operations and missing results. In two
 * of three histories some results are random, which may cause a violation. Each client runs one operation at a time,
 * and continues under a new id after a lost response.
 */
export function randomHistory(
  type: string,
  seed: number,
  sizes: Sizes = SMALL_SIZES,
  reference = referenceObjects[type],
): History {
  if (reference === undefined) throw new Error(`no toy for the model ${type}`)
  const random = createRandom(seed)
  const clientCount = 2 + random(sizes.clientsMax - 1)
  const count = sizes.operationsMin + random(sizes.operationsMax - sizes.operationsMin + 1)
  const keys = random(4) === 0 ? ['x', 'y', 'z'].slice(0, 1 + random(sizes.keysMax)) : [null]
  const init = pick(random, reference.inits)
  const state = new Map<string | null, Json>(keys.map(key => [key, init]))
  const wrongPercent = random(3) === 0 ? 0 : 40
  const lostPercent = pick(random, [0, 10, 40])
  const missingResultPercent = pick(random, [0, 0, 20])

  interface PendingCall {
    operation: Operation
    result?: Json | undefined
    applied: boolean
  }
  const clients = Array.from({ length: clientCount }, (_, client) => ({ client, pending: null as PendingCall | null }))
  const operations: Operation[] = []
  let now = 0
  let nextClientId = clientCount
  for (let turn = 0; turn < 12 * count; turn++) {
    const actor = pick(random, clients)
    if (actor.pending === null) {
      if (operations.length === count) continue
      const operation: Operation = {
        id: operations.length,
        client: actor.client,
        ...reference.randomRequest(random),
        key: pick(random, keys),
        status: 'info',
        call: now++,
        ret: null,
        result: undefined,
      }
      operations.push(operation)
      actor.pending = { operation, applied: false }
      continue
    }
    const { pending } = actor
    const { operation } = pending
    if (pending.applied) {
      if (random(100) < lostPercent) {
        actor.client = nextClientId++
      } else {
        const isWrong = random(100) < wrongPercent
        const result = isWrong ? reference.randomResult(random, operation) : pending.result
        Object.assign(operation, {
          status: 'ok',
          ret: now++,
          result: random(100) < missingResultPercent ? undefined : result,
        })
      }
      actor.pending = null
      continue
    }
    if (random(100) < 4) {
      Object.assign(operation, { status: 'fail', ret: now++ })
      actor.pending = null
      continue
    }
    const outcome = reference.apply(state.get(operation.key) as Json, operation)
    state.set(operation.key, outcome.state)
    pending.result = outcome.result
    pending.applied = true
  }
  return { model: { type, init }, operations }
}
