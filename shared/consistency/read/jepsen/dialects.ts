// Maps the operation names in Jepsen tests to the checker's models. A Jepsen history does not name its model, so the
// candidates are inferred from the `:f` values that occur in it.

import type { Json } from '../../../sim/model/json.ts'
import { modelNamed } from '../fit.ts'
import { quoted, Unreadable } from '../text.ts'

/**
 * How a Jepsen `:f` and `:value` map to a model's operation. `f` is the model's name for it, if different. `nil` is the
 * model's empty value, if not null. There are four kinds.
 *
 * `reads`: the value is in the response. Knossos treats nil there as an unknown result, and histories recorded for
 * Knossos rely on that.
 *
 * `takes`: like `reads`, but nil always means empty.
 *
 * `sets`: the value is the argument, and `result` is the result that `:ok` implies.
 *
 * `plain`: the value is ignored.
 */
export interface Reading {
  kind: 'reads' | 'takes' | 'sets' | 'plain'
  f?: string
  nil?: Json
  result?: Json
}

/** One set of Jepsen operation names for a model. `assumption` is the note to show if this model was inferred. */
export interface Dialect {
  model: string
  readings: { readonly [f: string]: Reading }
  assumes?: string
  /** Set if the model is never inferred, because no history can show that it is intended. */
  onlyByName?: true
}

const reads: Reading = { kind: 'reads' }
const sets: Reading = { kind: 'sets' }
const plain: Reading = { kind: 'plain' }
// A compare-and-set that found another value is logged as `:fail` and has no effect, so `:ok` means that it swapped.
const cas: Reading = { ...sets, result: true }
const register = { read: reads, write: sets, delete: { ...plain, f: 'write' } }
const store = { get: { ...reads, f: 'read' }, put: { ...sets, f: 'write' }, delete: register.delete }
const lock = { acquire: plain, release: plain }
const queue = { enqueue: sets, dequeue: { kind: 'takes' }, drain: { kind: 'takes' } } as const

/** Ordered from most to least likely. */
const dialects: readonly Dialect[] = [
  { model: 'register', readings: register },
  { model: 'cas-register', readings: { ...register, cas } },
  {
    model: 'kv',
    readings: {
      get: { ...reads, nil: '' },
      put: { ...sets, nil: '' },
      append: sets,
      delete: { ...plain, f: 'put', nil: '' },
    },
  },
  // A store with non-string values is modelled as one register per key.
  { model: 'register', readings: store },
  { model: 'cas-register', readings: { ...store, cas } },
  {
    model: 'mutex',
    readings: lock,
    assumes: 'Taken as a lock that anybody may release; with --model owned-mutex only the process that holds it may.',
  },
  { model: 'owned-mutex', readings: lock, onlyByName: true },
  {
    model: 'counter',
    readings: { read: { ...reads, nil: 0 }, add: { ...sets, f: 'increment' }, increment: sets, decrement: sets },
  },
  {
    model: 'queue',
    readings: queue,
    assumes: 'Taken as first in, first out; with --model unordered-queue items may leave in any order.',
  },
  { model: 'unordered-queue', readings: queue, onlyByName: true },
  { model: 'set', readings: { read: { ...reads, nil: [] }, add: sets } },
]

/** Returns the mapping for an operation name. An unknown operation is passed through for the model to reject. */
export const readingOf = ({ readings }: Dialect, f: string): Reading =>
  Object.hasOwn(readings, f) ? readings[f]! : sets

/**
 * Returns the dialects that support all the invoked operations, most likely first. If `model` is given, only its
 * dialects are considered, and unsupported operations are left for the model to reject. Otherwise throws
 * `HistoryParseError` at the first operation that rules out every dialect.
 */
export function dialectsOf(
  invocations: readonly { f: string; at: number }[],
  model: string | null,
): readonly Dialect[] {
  if (model !== null) modelNamed(model, null)
  let left = dialects.filter(dialect => (model === null ? dialect.onlyByName !== true : dialect.model === model))
  for (const { f, at } of invocations) {
    const having = left.filter(({ readings }) => Object.hasOwn(readings, f))
    if (having.length > 0) left = having
    else if (model === null) {
      const known = left.map(one => `${one.model}: ${Object.keys(one.readings).join(', ')}`)
      const names = new Set(invocations.map(one => one.f))
      throw new Unreadable(
        `expected the operations of one model (${known.join('; ')}); found ${quoted([...names].join(', '))}`,
        at,
      )
    }
  }
  return left
}
