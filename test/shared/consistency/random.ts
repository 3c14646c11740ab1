import type { History, Operation } from '#shared/consistency/history.ts'
import type { Json } from '#shared/sim/model/json.ts'
import { finalizeHash } from '#shared/sim/engine/hash.ts'

/** A seeded generator of integers in [0, bound). */
export type Random = (below: number) => number

export function randomOf(seed: number): Random {
  let n = finalizeHash(seed)
  return below => {
    n = (n + 0x9e3779b9) | 0
    return Math.floor((finalizeHash(n) / 4_294_967_296) * below)
  }
}

type OperationRequest = Pick<Operation, 'f' | 'arg'>

/**
 * A reference implementation of an object, for generating histories. It shares no code with the models, and so none of
 * their bugs.
 */
export interface Toy {
  inits: readonly Json[]
  randomRequest(random: Random): OperationRequest
  /** Returns the next state and the result, or null if the operation is not possible in this state. */
  act(state: Json, request: OperationRequest): { state: Json; result?: Json } | null
  /** Returns a random result, which may be wrong. */
  lie(random: Random, request: OperationRequest): Json | undefined
}

const values: readonly Json[] = [0, 1, 2]
const one = <T>(random: Random, of: readonly T[]): T => of[random(of.length)] as T
const strings = ['a', 'b', 'ab']

/** One reference object per model in the registry. */
export const toys: { readonly [type: string]: Toy } = {
  register: {
    inits: [null, 0],
    randomRequest: random => (random(2) === 0 ? { f: 'read', arg: null } : { f: 'write', arg: one(random, values) }),
    act: (state, { f, arg }) => (f === 'read' ? { state, result: state } : { state: arg }),
    lie: (random, { f }) => (f === 'read' ? one(random, [null, ...values]) : undefined),
  },
  'cas-register': {
    inits: [null, 0],
    randomRequest(random) {
      const f = one(random, ['read', 'write', 'cas', 'cas'])
      return {
        f,
        arg: f === 'read' ? null : f === 'write' ? one(random, values) : [one(random, values), one(random, values)],
      }
    },
    act(state, { f, arg }) {
      if (f === 'read') return { state, result: state }
      if (f === 'write') return { state: arg }
      const [from, to] = arg as readonly [Json, Json]
      return from === state ? { state: to, result: true } : { state, result: false }
    },
    lie: (random, { f }) => (f === 'read' ? one(random, [null, ...values]) : f === 'cas' ? random(2) === 0 : undefined),
  },
  kv: {
    inits: [''],
    randomRequest(random) {
      const f = one(random, ['get', 'get', 'append', 'append', 'put'])
      return { f, arg: f === 'get' ? null : one(random, strings) }
    },
    act: (state, { f, arg }) =>
      f === 'get' ? { state, result: state } : { state: f === 'put' ? arg : `${String(state)}${String(arg)}` },
    lie: (random, { f }) => (f === 'get' ? one(random, ['', 'a', 'b', 'ab', 'ba', 'aa', 'abb']) : undefined),
  },
  mutex: {
    inits: [false, false, true],
    randomRequest: random => ({ f: one(random, ['acquire', 'release']), arg: null }),
    act: (locked, { f }) => (locked === (f === 'acquire') ? null : { state: f === 'acquire' }),
    lie: () => undefined,
  },
  counter: {
    inits: [0, 1],
    randomRequest(random) {
      const f = one(random, ['read', 'read', 'increment', 'increment', 'decrement'])
      return { f, arg: f === 'read' ? null : one(random, [null, 1, 2]) }
    },
    act(state, { f, arg }) {
      const now = Number(state)
      const amount = arg === null ? 1 : Number(arg)
      return f === 'read' ? { state, result: state } : { state: f === 'increment' ? now + amount : now - amount }
    },
    lie: (random, { f }) => (f === 'read' ? random(5) - 1 : undefined),
  },
  queue: {
    inits: [[], [], [1]],
    randomRequest: random =>
      random(2) === 0 ? { f: 'dequeue', arg: null } : { f: 'enqueue', arg: one(random, values) },
    act(state, { f, arg }) {
      const waiting = state as readonly Json[]
      if (f === 'enqueue') return { state: [...waiting, arg] }
      return waiting.length === 0 ? { state, result: null } : { state: waiting.slice(1), result: waiting[0] as Json }
    },
    lie: (random, { f }) => (f === 'dequeue' ? one(random, [null, ...values]) : undefined),
  },
  'owned-mutex': {
    inits: [null, null, 0],
    randomRequest: random => ({ f: one(random, ['acquire', 'release']), arg: random(2) }),
    act: (holder, { f, arg }) =>
      holder === (f === 'acquire' ? null : arg) ? { state: f === 'acquire' ? arg : null } : null,
    lie: () => undefined,
  },
  'unordered-queue': {
    inits: [[], [], [1]],
    randomRequest: random =>
      random(2) === 0 ? { f: 'dequeue', arg: null } : { f: 'enqueue', arg: one(random, values) },
    act(state, { f, arg }) {
      const waiting = state as readonly Json[]
      const middle = waiting.length >> 1
      return f === 'enqueue'
        ? { state: [...waiting, arg] }
        : { state: waiting.toSpliced(middle, 1), result: waiting[middle] ?? null }
    },
    lie: (random, { f }) => (f === 'dequeue' ? one(random, [null, ...values]) : undefined),
  },
  set: {
    inits: [[], [], [1]],
    randomRequest: random => (random(2) === 0 ? { f: 'read', arg: null } : { f: 'add', arg: one(random, values) }),
    act: (state, { f, arg }) =>
      f === 'read'
        ? { state, result: state }
        : { state: [...new Set([...(state as readonly number[]), Number(arg)])].sort((a, b) => a - b) },
    lie: (random, { f }) => (f === 'read' ? values.filter(() => random(2) === 0) : undefined),
  },
}

/** Size limits of a random history. */
export interface Sizes {
  clientsMax: number
  operationsMin: number
  operationsMax: number
  keysMax: number
}
export const sizesSmall: Sizes = { clientsMax: 4, operationsMin: 3, operationsMax: 7, keysMax: 2 }
/** Larger histories, for which brute force is too slow to check many in every test run. */
export const sizesMiddle: Sizes = { clientsMax: 5, operationsMin: 6, operationsMax: 10, keysMax: 2 }

/**
 * Generates a history from a reference object, with some lost responses, failed operations and missing results. In two
 * of three histories some results are random, which may cause a violation. Each client runs one operation at a time,
 * and continues under a new id after a lost response.
 */
export function randomHistory(type: string, seed: number, sizes: Sizes = sizesSmall, toy = toys[type]): History {
  if (toy === undefined) throw new Error(`no toy for the model ${type}`)
  const random = randomOf(seed)
  const clientCount = 2 + random(sizes.clientsMax - 1)
  const count = sizes.operationsMin + random(sizes.operationsMax - sizes.operationsMin + 1)
  const keys = type === 'kv' || random(4) === 0 ? ['x', 'y', 'z'].slice(0, 1 + random(sizes.keysMax)) : [null]
  const init = one(random, toy.inits)
  const state = new Map<string | null, Json>(keys.map(key => [key, init]))
  const liesIn100 = random(3) === 0 ? 0 : 40
  const lostIn100 = one(random, [0, 10, 40])
  const gapsIn100 = one(random, [0, 0, 20])

  interface Open {
    operation: Operation
    result?: Json | undefined
    acted: boolean
  }
  const clients = Array.from({ length: clientCount }, (_, client) => ({ client, open: null as Open | null }))
  const operations: Operation[] = []
  let now = 0
  let newcomers = clientCount
  // Enough turns for all operations, even if some wait for a lock.
  for (let turn = 0; turn < 12 * count; turn++) {
    const who = one(random, clients)
    if (who.open === null) {
      if (operations.length === count) continue
      const operation: Operation = {
        id: operations.length,
        client: who.client,
        ...toy.randomRequest(random),
        key: one(random, keys),
        status: 'info',
        call: now++,
        ret: null,
        result: undefined,
      }
      operations.push(operation)
      who.open = { operation, acted: false }
      continue
    }
    const { open } = who
    const { operation } = open
    if (open.acted) {
      if (random(100) < lostIn100) {
        who.client = newcomers++
      } else {
        const lies = random(100) < liesIn100
        const result = lies ? toy.lie(random, operation) : open.result
        Object.assign(operation, { status: 'ok', ret: now++, result: random(100) < gapsIn100 ? undefined : result })
      }
      who.open = null
      continue
    }
    if (random(100) < 4) {
      Object.assign(operation, { status: 'fail', ret: now++ })
      who.open = null
      continue
    }
    const outcome = toy.act(state.get(operation.key) as Json, operation)
    if (outcome !== null) state.set(operation.key, outcome.state)
    open.result = outcome?.result
    // Sometimes acknowledge an impossible operation, to cause violations in models that have no results.
    open.acted = outcome !== null || random(100) < liesIn100
  }
  return { model: { type, init }, operations }
}
