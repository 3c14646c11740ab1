import type { Json } from '../../sim/model/json.ts'
import { ednElements, ednJson, jsonEdn } from './edn-json.ts'
import type { Edn } from './edn-json.ts'
import { readEdn } from './edn.ts'
import { readJson } from './json-text.ts'
import { attempt, quoted, Unreadable } from './text.ts'

/** In what a file writes its values. 42.0 is 42 in JSON, and another value in EDN. */
export type Notation = 'json' | 'edn'

/** JSON written as EDN, with every number as it stands. */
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
  // A bare word is far more often a text whose quotes the shell took than a symbol.
  if (typeof first.value === 'object' && first.value?.kind === 'symbol')
    throw new Unreadable(`expected a text in double quotes, found ${quoted(typed)}`, null)
  return first.value
}

/** What is wrong with a state as somebody typed it; null for one value of JSON or of EDN. */
export function refuseTyped(typed: string): string | null {
  const value = attempt(() => valueOf(typed, 'edn'))
  return value instanceof Unreadable ? `${value.message}.` : null
}

/**
 * The state at the start as somebody typed it, for a model by its name: the value that the same words would be in the
 * file. Throws `Unreadable` where `refuseTyped` refuses.
 */
export function initOf(typed: string, type: string, notation: Notation): Json {
  const value = valueOf(typed, notation)
  return type === 'set' || type === 'unordered-queue' ? ednElements(value) : ednJson(value)
}
