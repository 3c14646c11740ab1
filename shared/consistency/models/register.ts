import type { Json } from '../../util/json.ts'
import { sameJson } from '../../util/json.ts'
import type { Model } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'

/**
 * A read/write register (Lamport, "On interprocess communication", 1986). A read without a result may have read any
 * value.
 */
export const register = (init: Json): Model => ({
  ...jsonStatePerKey,
  init,
  step(state, { f, arg, result }) {
    if (f === 'write') return arg
    return result === undefined || sameJson(state, result) ? state : undefined
  },
  isReadOnly: ({ f }) => f === 'read',
  sets: ({ f, arg }) => (f === 'write' ? { state: arg, always: true } : undefined),
  cannotSatisfy: (state, { result }) => !sameJson(state, result),
  synthesize: (_state, { f, result }) => (f === 'read' ? { f: 'write', arg: result ?? null } : null),
  total: true,
})
