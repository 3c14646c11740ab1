// Maps the operation names in Jepsen tests to the checker's models. A Jepsen history does not name its model, so the
// candidates are inferred from the `:f` values that occur in it.

import type { Json } from '#shared/util/json.ts'
import { requireModel } from '../validate.ts'
import { quoteInput, HistoryParseError } from '../scanner.ts'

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
export interface OperationMapping {
  kind: 'reads' | 'takes' | 'sets' | 'plain'
  f?: string
  nil?: Json
  result?: Json
}

/** One set of Jepsen operation names for a model. `assumption` is the note to show if this model was inferred. */
export interface Dialect {
  model: string
  mappings: { readonly [f: string]: OperationMapping }
  assumption?: string
  /** Set if the model is never inferred, because no history can show that it is intended. */
  onlyByName?: true
}

const reads: OperationMapping = { kind: 'reads' }
const sets: OperationMapping = { kind: 'sets' }
const plain: OperationMapping = { kind: 'plain' }
// A compare-and-set that found another value is logged as `:fail` and has no effect, so `:ok` means that it swapped.
const cas: OperationMapping = { ...sets, result: true }
const register = { read: reads, write: sets, delete: { ...plain, f: 'write' } }
const store = { get: { ...reads, f: 'read' }, put: { ...sets, f: 'write' }, delete: register.delete }
const lock = { acquire: plain, release: plain }
const queue = { enqueue: sets, dequeue: { kind: 'takes' }, drain: { kind: 'takes' } } as const

/** Ordered from most to least likely. */
const dialects: readonly Dialect[] = [
  { model: 'register', mappings: register },
  { model: 'cas-register', mappings: { ...register, cas } },
  {
    model: 'kv',
    mappings: {
      get: { ...reads, nil: '' },
      put: { ...sets, nil: '' },
      append: sets,
      delete: { ...plain, f: 'put', nil: '' },
    },
  },
  // A store with non-string values is modelled as one register per key.
  { model: 'register', mappings: store },
  { model: 'cas-register', mappings: { ...store, cas } },
  { model: 'write-once', mappings: { read: reads, propose: sets } },
  {
    model: 'mutex',
    mappings: lock,
    assumption:
      'Treated as a lock that any process may release; with --model owned-mutex only the process that holds it may.',
  },
  { model: 'owned-mutex', mappings: lock, onlyByName: true },
  {
    model: 'counter',
    mappings: { read: { ...reads, nil: 0 }, add: { ...sets, f: 'increment' }, increment: sets, decrement: sets },
  },
  {
    model: 'queue',
    mappings: queue,
    assumption: 'Treated as first in, first out; with --model unordered-queue items may leave in any order.',
  },
  { model: 'unordered-queue', mappings: queue, onlyByName: true },
  { model: 'set', mappings: { read: { ...reads, nil: [] }, add: sets } },
]

/** Returns the mapping for an operation name. An unknown operation is passed through for the model to reject. */
export const mappingFor = ({ mappings }: Dialect, f: string): OperationMapping =>
  Object.hasOwn(mappings, f) ? mappings[f]! : sets

/**
 * Returns the dialects that support all the invoked operations, most likely first. If `model` is given, only its
 * dialects are considered, and unsupported operations are left for the model to reject. Otherwise throws
 * `HistoryParseError` at the first operation that rules out every dialect.
 */
export function matchingDialects(
  invocations: readonly { f: string; at: number }[],
  model: string | null,
): readonly Dialect[] {
  if (model !== null) requireModel(model, null)
  let candidates = dialects.filter(dialect => (model === null ? dialect.onlyByName !== true : dialect.model === model))
  for (const { f, at: offset } of invocations) {
    const supporting = candidates.filter(({ mappings }) => Object.hasOwn(mappings, f))
    if (supporting.length > 0) candidates = supporting
    else if (model === null) {
      const known = candidates.map(item => `${item.model}: ${Object.keys(item.mappings).join(', ')}`)
      const names = new Set(invocations.map(item => item.f))
      throw new HistoryParseError(
        `expected the operations of one model (${known.join('; ')}); found ${quoteInput([...names].join(', '))}`,
        offset,
      )
    }
  }
  return candidates
}
