import type { Json } from '../../sim/model/json.ts'
import { ednElements, ednJson, jsonEdn } from './edn-json.ts'
import type { Edn } from './edn-json.ts'
import { readEdn } from './edn.ts'
import { readJson } from './json-text.ts'
import { attempt, quoted, Unreadable } from './text.ts'

/** The notation of a file's values. It matters because 42.0 equals 42 in JSON but not in EDN. */
export type Notation = 'json' | 'edn'

/** Rewrites JSON text as EDN text, leaving the spelling of numbers unchanged. */
const respelt = (json: string): string =>
  json.replace(/"(?:[^"\\]|\\.)*"|null|:/g, token =>
    token === 'null' ? 'nil' : token === ':' ? ' ' : JSON.stringify(JSON.parse(token)),
  )

function valueOf(typed: string, notation: Notation): Edn {
  const json = attempt(() => readJson(typed, new Set()))
  if (notation === 'json' && !(json instanceof Unreadable)) return jsonEdn(json.value, 0)
  const [first, ...more] = readEdn(json instanceof Unreadable ? typed : respelt(typed))
  if (first === undefined || more.length > 0)
    throw new Unreadable(`expected one value, found ${first === undefined ? 'nothing' : quoted(typed)}`, null)
  // A bare word is far more likely to be a string whose quotes the shell removed than a symbol.
  if (typeof first.value === 'object' && first.value?.kind === 'symbol')
    throw new Unreadable(`expected a text in double quotes, found ${quoted(typed)}`, null)
  return first.value
}

/** Validates an initial state that the user typed. Returns an error message, or null for a single JSON or EDN value. */
export function refuseTyped(typed: string): string | null {
  const value = attempt(() => valueOf(typed, 'edn'))
  return value instanceof Unreadable ? `${value.message}.` : null
}

/**
 * Parses an initial state that the user typed, for the model named `type`. The result is the value that the same text
 * would have in the history file. Throws `HistoryParseError` for input that `validateInitText` rejects.
 */
export function initOf(typed: string, type: string, notation: Notation): Json {
  const value = valueOf(typed, notation)
  return type === 'set' || type === 'unordered-queue' ? ednElements(value) : ednJson(value)
}
