import type { Json } from '../../util/json.ts'
import type { Model } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'

const amountOf = (arg: Json): number => (arg === null ? 1 : Number(arg))

/**
 * An integer with `increment`, `decrement` and `read`. The amount defaults to 1. An update may return the new value, as
 * Redis's INCR does.
 */
export const counter = (init: Json): Model<number> => ({
  ...jsonStatePerKey,
  init: Number(init),
  step(state, { f, arg, result }) {
    if (f === 'read') return result === undefined || state === result ? state : undefined
    const next = f === 'increment' ? state + amountOf(arg) : state - amountOf(arg)
    return typeof result !== 'number' || result === next ? next : undefined
  },
  isReadOnly: ({ f }) => f === 'read',
  synthesize: (state, { f, result }) => (f === 'read' ? { f: 'increment', arg: Number(result) - state } : null),
})
