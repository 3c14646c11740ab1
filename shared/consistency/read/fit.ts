import type { Json } from '../../sim/model/json.ts'
import type { History, Operation } from '../history.ts'
import { valueText } from '../json.ts'
import type { ModelKind } from '../model.ts'
import { models } from '../models/index.ts'
import { elementsOf, sizeOf } from '../models/set.ts'
import { quoted, Unreadable } from './text.ts'

/** The user's options for parsing. A null `model` or undefined `init` is read from the file or inferred. */
export interface ReadOptions {
  model: string | null
  /** The initial state as the user typed it, in JSON or EDN. */
  init: string | undefined
  /** Whether to treat Jepsen values as `[key value]` even if that cannot be detected. */
  keyed: boolean
  /** The meaning of a nil read in a Jepsen history: an unknown result, or an absent value. */
  nil: 'unknown' | 'absent'
}

/** An operation and its character offset in the input. */
export interface Placed {
  operation: Operation
  at: number
}

/**
 * An assumption or reinterpretation to report to the user. `offset` is the character offset of the first occurrence.
 */
export interface Note {
  text: string
  at?: number
}

/** The output of the parser for one format. */
export interface Parsed {
  history: History
  placed: readonly Placed[]
  notes: readonly Note[]
}

/** Formats a value for an error message or a note. */
export const quoteValue = (value: Json | undefined): string =>
  value === undefined ? 'nothing' : quoted(valueText(value))

/** Returns the model with this name. Throws `HistoryParseError` if there is none. */
export function modelNamed(type: string, at: number | null): ModelKind {
  const kind = Object.hasOwn(models, type) ? models[type] : undefined
  if (kind === undefined)
    throw new Unreadable(`expected a model, one of ${Object.keys(models).join(', ')}; found ${quoteValue(type)}`, at)
  return kind
}

/**
 * Returns the note that reports the default initial state, for use when neither the file nor the user gave one. The
 * verdict may depend on that state.
 */
export const startNote = ({ model: { init } }: History): Note => ({
  text: `Taken to begin as ${quoteValue(init)}; --init says otherwise.`,
})

/** Returns a note if a read of a set lists an element twice. The set model ignores duplicates. */
export function duplicateNotes({ history, placed }: Parsed): Note[] {
  if (history.model.type !== 'set') return []
  const read = placed.find(({ operation: { result } }) => sizeOf(result) < elementsOf(result).length)
  if (read === undefined) return []
  return [
    {
      text: 'A read lists an element more than once. It was counted once. If the store must keep no duplicates, that is a violation, whatever the verdict says.',
      at: read.at,
    },
  ]
}

/**
 * Validates the initial state and the operations against a model, fills in defaults and returns the history. `located`
 * must be in invocation order. Throws `HistoryParseError` at the first mismatch.
 */
export function fit(type: string, init: Json | undefined, placed: readonly Placed[], modelAt: number | null): History {
  const kind = modelNamed(type, modelAt)
  const start = init === undefined ? kind.defaultInit : init
  const wrongInit = kind.refuseInit(start)
  if (wrongInit !== null)
    throw new Unreadable(
      `the state at the start does not fit the model ${type}: ${wrongInit}; found ${quoteValue(start)}`,
      modelAt,
    )
  const operations = placed.map(({ operation: given, at }) => {
    const operation =
      given.arg === null && kind.defaultArg !== undefined ? { ...given, arg: kind.defaultArg(given) } : given
    const wrong = kind.refuse(operation)
    if (wrong !== null)
      throw new Unreadable(
        `operation ${operation.id} does not fit the model ${type}: ${wrong}; found f ${quoteValue(operation.f)}, key ${quoteValue(operation.key)}, arg ${quoteValue(operation.arg)}, result ${quoteValue(operation.result)}`,
        at,
      )
    return operation
  })
  return { model: { type, init: kind.make(start).init }, operations }
}
