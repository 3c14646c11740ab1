import type { Json } from '../../../sim/model/json.ts'
import { modelNamed } from '../fit.ts'
import { quoted, Unreadable } from '../text.ts'

/**
 * How Jepsen's `:f` and `:value` read as a model's operation, whose name is `f` where that is another. `nil`: what
 * stands in the model for nothing, if not null.
 * - `reads`: its value comes with the answer. Knossos takes a nil there for an answer that nobody knows, and histories
 *   recorded for it rely on that.
 * - `takes`: the same, but a nil always says that nothing was there.
 * - `sets`: its value is what was asked for; `result` is what an `:ok` means.
 * - `plain`: it has no value that counts.
 */
export interface Reading {
  kind: 'reads' | 'takes' | 'sets' | 'plain'
  f?: string
  nil?: Json
  result?: Json
}

/** What Jepsen's tests call the operations of a model. `assumes`: what a guess of it takes for granted. */
export interface Dialect {
  model: string
  readings: { readonly [f: string]: Reading }
  assumes?: string
  /** Never guessed: no history shows that it is meant. */
  onlyByName?: true
}

const reads: Reading = { kind: 'reads' }
const sets: Reading = { kind: 'sets' }
const plain: Reading = { kind: 'plain' }
// A compare-and-set that found another value has `:fail` and no effect; one with `:ok` was done.
const cas: Reading = { ...sets, result: true }
const register = { read: reads, write: sets, delete: { ...plain, f: 'write' } }
const store = { get: { ...reads, f: 'read' }, put: { ...sets, f: 'write' }, delete: register.delete }
const lock = { acquire: plain, release: plain }
const queue = { enqueue: sets, dequeue: { kind: 'takes' }, drain: { kind: 'takes' } } as const

/** The likelier first. */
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
  // A store of other values than texts is a register for each key.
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

/** How an operation reads. One that the dialect has not is passed on, for the model to refuse. */
export const readingOf = ({ readings }: Dialect, f: string): Reading =>
  Object.hasOwn(readings, f) ? readings[f]! : sets

/**
 * The dialects that have all of these operations, the likelier first, and at least one. `model`: only those of this
 * one. Without it, throws `Unreadable` at the first operation that leaves none.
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
