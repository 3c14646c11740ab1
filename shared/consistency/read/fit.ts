import type { Json } from '../../sim/model/json.ts'
import type { History, Operation } from '../history.ts'
import { valueText } from '../json.ts'
import type { ModelKind } from '../model.ts'
import { models } from '../models/index.ts'
import { elementsOf, sizeOf } from '../models/set.ts'
import { quoted, Unreadable } from './text.ts'

/** What whoever asks says of a history beforehand; null or undefined: as the history says. */
export interface ReadOptions {
  model: string | null
  /** The state at the start as it was typed, in JSON or EDN. */
  init: string | undefined
  /** The values of a Jepsen history are `[key value]`, even where that does not show. */
  keyed: boolean
  /** What a read of nil means in a Jepsen history: that nobody knows its answer, or that nothing was there. */
  nil: 'unknown' | 'absent'
}

/** An operation with the character at which it stands in its text. */
export interface Placed {
  operation: Operation
  at: number
}

/** What was guessed or taken otherwise than the file says. `at`: the character of the first place that it is about. */
export interface Note {
  text: string
  at?: number
}

/** What a reader of one format makes of a text. */
export interface Parsed {
  history: History
  placed: readonly Placed[]
  notes: readonly Note[]
}

/** A value in a sentence. */
export const said = (value: Json | undefined): string => (value === undefined ? 'nothing' : quoted(valueText(value)))

/** The model of this name. Throws `Unreadable` when there is none. */
export function modelNamed(type: string, at: number | null): ModelKind {
  const kind = Object.hasOwn(models, type) ? models[type] : undefined
  if (kind === undefined)
    throw new Unreadable(`expected a model, one of ${Object.keys(models).join(', ')}; found ${said(type)}`, at)
  return kind
}

/**
 * What is to be said of the state at the start where neither the file, for this model, nor whoever asks says it: a
 * verdict may hang on it.
 */
export const startNote = ({ model: { init } }: History): Note => ({
  text: `Taken to begin as ${said(init)}; --init says otherwise.`,
})

/** A note if a read of a set lists an element twice, which the model does not mind. */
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
 * A history of these operations, which come in the order of their calls. Throws `Unreadable` at the first that does not
 * fit the model.
 */
export function fit(type: string, init: Json | undefined, placed: readonly Placed[], modelAt: number | null): History {
  const kind = modelNamed(type, modelAt)
  const start = init === undefined ? kind.usualInit : init
  const wrongInit = kind.refuseInit(start)
  if (wrongInit !== null)
    throw new Unreadable(
      `the state at the start does not fit the model ${type}: ${wrongInit}; found ${said(start)}`,
      modelAt,
    )
  const operations = placed.map(({ operation: given, at }) => {
    const operation =
      given.arg === null && kind.usualArg !== undefined ? { ...given, arg: kind.usualArg(given) } : given
    const wrong = kind.refuse(operation)
    if (wrong !== null)
      throw new Unreadable(
        `operation ${operation.id} does not fit the model ${type}: ${wrong}; found f ${said(operation.f)}, key ${said(operation.key)}, arg ${said(operation.arg)}, result ${said(operation.result)}`,
        at,
      )
    return operation
  })
  return { model: { type, init: kind.make(start).init }, operations }
}
