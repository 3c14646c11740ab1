import { formatJson } from '../json.ts'
import { sameJson } from '../../util/json.ts'
import type { Model, ModelKind } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { describeAccess } from './register.ts'
import { unknownOperationError, validateNoArg } from './validation.ts'

/** The state is null until a value is set. */
const create: ModelKind['create'] = (init): Model => ({
  ...jsonStatePerKey,
  init,
  step(state, { f, arg, result }) {
    const next = f === 'propose' ? (state ?? arg) : state
    return result === undefined || sameJson(next, result) ? next : undefined
  },
  describe(operation) {
    const { f, arg, result } = operation
    if (f === 'read') return describeAccess(operation)
    return `propose ${formatJson(arg)}${result === undefined ? '' : ` (got ${formatJson(result)})`}`
  },
  isReadOnly: ({ f }) => f === 'read',
  isReadOnlyGivenResult: ({ f, arg, result }) => f === 'read' || (result !== undefined && !sameJson(arg, result)),
  synthesize: (state, { result = null }) => (state === null && result !== null ? { f: 'propose', arg: result } : null),
})

const validate: ModelKind['validate'] = ({ f, arg }) => {
  if (f === 'read') return validateNoArg('a read', arg)
  if (f !== 'propose') return unknownOperationError('read', 'propose')
  return arg === null ? 'the arg of propose must be a value other than null' : null
}

/**
 * A write-once register, which is the object that consensus implements (Herlihy, "Wait-free synchronization", 1991).
 * `propose` sets the value if there is none yet, and returns the value that the register then holds.
 */
export const writeOnce: ModelKind = {
  defaultInit: null,
  create,
  validateInit: () => null,
  validate,
}
