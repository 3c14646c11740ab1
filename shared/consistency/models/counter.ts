import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import type { Model, ModelKind } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { unknownOperationError, validateNoArg } from './validation.ts'

const amountOf = (arg: Json): number => (arg === null ? 1 : Number(arg))

function describe({ f, arg, result }: Operation): string {
  if (f !== 'read') return `${f} by ${amountOf(arg)}${typeof result === 'number' ? ` to ${result}` : ''}`
  return result === undefined ? 'read' : `read ${JSON.stringify(result)}`
}

const create: ModelKind['create'] = (init): Model<number> => ({
  ...jsonStatePerKey,
  init: Number(init),
  step(state, { f, arg, result }) {
    if (f === 'read') return result === undefined || state === result ? state : undefined
    const next = f === 'increment' ? state + amountOf(arg) : state - amountOf(arg)
    return typeof result !== 'number' || result === next ? next : undefined
  },
  describe,
  isReadOnly: ({ f }) => f === 'read',
  synthesize: (state, { f, result }) => (f === 'read' ? { f: 'increment', arg: Number(result) - state } : null),
})

const validate: ModelKind['validate'] = ({ f, arg, result }) => {
  if (f === 'read')
    return (
      validateNoArg('a read', arg) ??
      (result === undefined || Number.isSafeInteger(result)
        ? null
        : 'the result of a read must be a whole number, or left out')
    )
  if (f !== 'increment' && f !== 'decrement') return unknownOperationError('increment', 'decrement', 'read')
  if (arg !== null && !Number.isSafeInteger(arg)) return `the arg of ${f} must be a whole number, or left out for 1`
  return Number.isSafeInteger(result ?? 0) ? null : `the result of ${f} must be the new value, or left out`
}

const validateInit: ModelKind['validateInit'] = init =>
  Number.isSafeInteger(init) ? null : 'init must be a whole number'

/**
 * An integer with `increment`, `decrement` and `read`. The amount defaults to 1. An update may return the new value, as
 * Redis's INCR does.
 */
export const counter: ModelKind = { defaultInit: 0, create, validateInit, validate }
