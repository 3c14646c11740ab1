import type { Json } from '../util/json.ts'

/**
 * The outcome of an operation. `ok`: it completed. `fail`: it certainly had no effect. `info`: it is indeterminate, and
 * may take effect at any time after its call, or never.
 */
export type OperationStatus = 'ok' | 'fail' | 'info'

/**
 * One operation of a client on an object. `call` and `ret` are distinct positions in a total order of events: A
 * precedes B in real time exactly when `A.ret < B.call` (Herlihy and Wing, "Linearizability", 1990).
 */
export interface Operation {
  /** Unique within the history. */
  id: number
  client: number
  /** The name of one of the model's operations, such as `write`. */
  f: string
  /** The object operated on. Null in a single-object history. */
  key: string | null
  /** Null if the operation takes no argument. */
  arg: Json
  status: OperationStatus
  call: number
  /** Null if the operation never returned (`info`). */
  ret: number | null
  /** The response. Undefined matches any response. */
  result: Json | undefined
  /** Call and return times in ms, if known. Used in explanations and diagrams, never for the verdict. */
  atMs?: readonly [call: number, ret: number | null]
}

/** Operations in call order, with the name and initial state of the object's model. */
export interface History {
  model: { type: string; init: Json }
  operations: readonly Operation[]
}

/** Real-time order: returns whether `a` returned before `b` was called. An indeterminate operation precedes nothing. */
export const precedes = (a: Operation, b: Operation): boolean => a.status === 'ok' && a.ret !== null && a.ret < b.call
