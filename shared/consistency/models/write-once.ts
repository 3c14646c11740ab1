import type { Json } from '../../util/json.ts'
import { sameJson } from '../../util/json.ts'
import type { Model } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'

/**
 * A write-once register, which is the object that consensus implements (Herlihy, "Wait-free synchronization", 1991).
 * `propose` sets the value if there is none yet, and returns the value that the register then holds. The state is
 * null until then.
 */
export const writeOnce = (init: Json): Model => ({
  ...jsonStatePerKey,
  init,
  step(state, { f, arg, result }) {
    const next = f === 'propose' ? (state ?? arg) : state
    return result === undefined || sameJson(next, result) ? next : undefined
  },
  isReadOnly: ({ f }) => f === 'read',
  isReadOnlyGivenResult: ({ f, arg, result }) => f === 'read' || (result !== undefined && !sameJson(arg, result)),
  synthesize: (state, { result = null }) => (state === null && result !== null ? { f: 'propose', arg: result } : null),
})
