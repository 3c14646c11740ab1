import type { Json } from '../../util/json.ts'
import { sameJson } from '../../util/json.ts'
import type { Model } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import type { Operation } from '../history.ts'

/** Returns the `[from, to]` argument of a compare-and-set. */
const pairOf = (arg: Json): readonly [from: Json, to: Json] => arg as readonly [Json, Json]

/** Treats a compare-and-set from a value to itself as read-only, whether or not it succeeds. */
const isReadOnly = ({ f, arg }: Operation): boolean =>
  f === 'read' || (f === 'cas' && sameJson(pairOf(arg)[0], pairOf(arg)[1]))

/**
 * A register with atomic compare-and-set (Herlihy, "Wait-free synchronization", 1991). `cas [from, to]` writes `to` and
 * returns true if the register holds `from`, and returns false otherwise. A read with the result null found the value
 * null. A read or cas without a result may have found any value.
 */
export const casRegister = (init: Json): Model => ({
  ...jsonStatePerKey,
  init,
  step(state, { f, arg, result }) {
    if (f === 'write') return arg
    if (f === 'read') return result === undefined || sameJson(state, result) ? state : undefined
    const [from, to] = pairOf(arg)
    const matches = sameJson(state, from)
    if (result !== undefined && result !== matches) return undefined
    return matches ? to : state
  },
  isReadOnly,
  isReadOnlyGivenResult: operation => isReadOnly(operation) || (operation.f === 'cas' && operation.result === false),
  sets({ f, arg, result }) {
    if (f === 'write') return { state: arg, always: true }
    return f === 'cas' && result !== false ? { state: pairOf(arg)[1], always: result === true } : undefined
  },
  // Only a write or another cas can change what a read returns or whether a cas succeeds.
  cannotSatisfy: (state, { f, arg, result }) =>
    f === 'read' ? !sameJson(state, result) : sameJson(state, pairOf(arg)[0]) !== result,
  // A rejected cas does not reveal the value that it found.
  synthesize: (_state, { f, arg, result }) =>
    f === 'read'
      ? { f: 'write', arg: result ?? null }
      : f === 'cas' && result === true
        ? { f: 'write', arg: pairOf(arg)[0] }
        : null,
})
