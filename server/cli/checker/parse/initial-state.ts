import type { Json } from '#shared/util/json.ts'
import { ednToCollection, ednToJson, jsonToEdn } from './edn-json.ts'
import type { Edn } from './edn-json.ts'
import { parseEdn } from './edn.ts'
import { parseJsonStrict } from './json-text.ts'
import { tryParse, quoteInput, HistoryParseError } from './scanner.ts'
import type { Notation } from './scanner.ts'

/** Rewrites JSON text as EDN text, leaving the spelling of numbers unchanged. */
const jsonToEdnText = (json: string): string =>
  json.replace(/"(?:[^"\\]|\\.)*"|null|:/g, token =>
    token === 'null' ? 'nil' : token === ':' ? ' ' : JSON.stringify(JSON.parse(token)),
  )

function parseValue(input: string, notation: Notation): Edn {
  const json = tryParse(() => parseJsonStrict(input, new Set()))
  if (notation === 'json' && !(json instanceof HistoryParseError)) return jsonToEdn(json.value, 0)
  const [first, ...more] = parseEdn(json instanceof HistoryParseError ? input : jsonToEdnText(input))
  if (first === undefined || more.length > 0)
    throw new HistoryParseError(
      `expected one value, found ${first === undefined ? 'nothing' : quoteInput(input)}`,
      null,
    )
  // A bare word is far more likely to be a string whose quotes the shell removed than a symbol.
  if (typeof first.value === 'object' && first.value?.kind === 'symbol')
    throw new HistoryParseError(`expected a string in double quotes, found ${quoteInput(input)}`, null)
  return first.value
}

/** Validates an initial state that the user typed. Returns an error message, or null for a single JSON or EDN value. */
export function validateInitText(input: string): string | null {
  const value = tryParse(() => parseValue(input, 'edn'))
  return value instanceof HistoryParseError ? `${value.message}.` : null
}

/**
 * Parses an initial state that the user typed, for the model named `type`. The result is the value that the same text
 * would have in the history file. Throws `HistoryParseError` for input that `validateInitText` rejects.
 */
export function parseInit(input: string, type: string, notation: Notation): Json {
  const value = parseValue(input, notation)
  return type === 'set' || type === 'unordered-queue' ? ednToCollection(value) : ednToJson(value)
}
