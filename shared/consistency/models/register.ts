import type { Operation } from '../history.ts'
import { formatJson } from '../json.ts'
import { sameJson } from '../../util/json.ts'
import type { Model, ModelKind } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { unknownOperationError, validateNoArg } from './validation.ts'
import { formatPreviousValue } from './previous-value.ts'

/** Returns a label for a read or a write. */
export function describeAccess(operation: Operation): string {
  const { f, arg, result } = operation
  if (f === 'write') return `write ${formatJson(arg)}${formatPreviousValue(operation)}`
  return result === undefined ? 'read' : `read ${formatJson(result)}`
}

const create: ModelKind['create'] = (init): Model => ({
  ...jsonStatePerKey,
  init,
  step(state, { f, arg, result }) {
    if (result !== undefined && !sameJson(state, result)) return undefined
    return f === 'write' ? arg : state
  },
  describe: describeAccess,
  isReadOnly: ({ f }) => f === 'read',
  sets: ({ f, arg }) => (f === 'write' ? { state: arg, always: true } : undefined),
  cannotSatisfy: (state, { result }) => !sameJson(state, result),
  synthesize: (_state, { f, result }) => (f === 'read' ? { f: 'write', arg: result ?? null } : null),
  total: true,
})

const validate: ModelKind['validate'] = ({ f, arg }) => {
  if (f === 'read') return validateNoArg('a read', arg)
  return f === 'write' ? null : unknownOperationError('read', 'write')
}

/**
 * A read/write register (Lamport, "On interprocess communication", 1986). A read without a result may have read any
 * value. A write of null is a delete. The result of a write, if present, is the previous value.
 */
export const register: ModelKind = { defaultInit: null, create, validateInit: () => null, validate }
