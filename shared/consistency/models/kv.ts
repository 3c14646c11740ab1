import type { Operation } from '../history.ts'
import type { Model, ModelKind } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { unknownOperationError, validateNoArg } from './validation.ts'
import { formatPreviousValue } from './previous-value.ts'

const textOf = (value: unknown): string => value as string

function describe(operation: Operation): string {
  const { f, key, arg, result } = operation
  const where = JSON.stringify(key ?? '')
  if (f !== 'get')
    return `${f} ${JSON.stringify(arg)} ${f === 'put' ? 'at' : 'to'} ${where}${formatPreviousValue(operation)}`
  return result === undefined ? `get ${where}` : `get ${JSON.stringify(result)} from ${where}`
}

/** Models a single key, since each key is its own partition. */
const create: ModelKind['create'] = (init): Model<string> => ({
  ...jsonStatePerKey,
  init: textOf(init),
  step(state, { f, arg, result }) {
    if (result !== undefined && state !== result) return undefined
    if (f === 'put') return textOf(arg)
    if (f === 'append') return state + textOf(arg)
    return state
  },
  describe,
  isReadOnly: ({ f }) => f === 'get',
  sets: ({ f, arg }) => (f === 'put' ? { state: textOf(arg), always: true } : undefined),
  // Without a put, the string only grows.
  cannotSatisfy: (state, { result }) => !textOf(result).startsWith(state),
  synthesize: (_state, { f, result }) => (f === 'get' ? { f: 'put', arg: textOf(result) } : null),
  total: true,
})

const validate: ModelKind['validate'] = ({ f, key, arg, result }) => {
  if (f !== 'get' && f !== 'put' && f !== 'append') return unknownOperationError('get', 'put', 'append')
  if (key === null) return `${f} needs a key`
  if (result !== undefined && typeof result !== 'string') return `the result of ${f} must be a string, or left out`
  if (f === 'get') return validateNoArg('get', arg)
  return typeof arg === 'string' ? null : `the arg of ${f} must be a string`
}

const validateInit: ModelKind['validateInit'] = init =>
  typeof init === 'string' ? null : 'init must be a string, which every key holds at the start'

/**
 * A store of strings with `get`, `put` and `append`, as in the MIT 6.824 lab whose histories Porcupine publishes. The
 * result of a put or append, if present, is the previous value.
 */
export const kv: ModelKind = { defaultInit: '', create, validateInit, validate }
