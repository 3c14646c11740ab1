import type { Json } from '#shared/util/json.ts'
import { isObject } from '#shared/consistency/json.ts'
import { jsonToEdn, keywordOf, quoteEdn, stripTags } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { parseEdn } from '../edn.ts'
import { quoteValue } from '../validate.ts'
import type { ParseNote } from '../validate.ts'
import { digitsOf } from '../json-text.ts'
import type { ParsedJson } from '../json-text.ts'
import { tryParse, quoteInput, HistoryParseError } from '../scanner.ts'
import type { Notation } from '../scanner.ts'

/** An unvalidated Jepsen event: its fields by name, and its character offset. */
export interface RawEvent {
  fields: ReadonlyMap<string, Edn>
  offset: number
}

/** The events of a Jepsen history, independent of the file format. */
export interface RawEvents {
  entries: readonly RawEvent[]
  notation: Notation
  notes: readonly ParseNote[]
}

/** Returns the events of an EDN file, which are either top-level values or the items of a single vector or list. */
function mapsOf(text: string): { value: Edn; offset: number }[] {
  const all = parseEdn(text)
  const [first] = all
  const only = first === undefined || all.length > 1 ? null : stripTags(first.value)
  if (typeof only !== 'object' || only === null || (only.kind !== 'vector' && only.kind !== 'list')) return all
  return only.items.map(value => ({
    value,
    offset: typeof value === 'object' && value !== null && 'at' in value ? value.at : only.at,
  }))
}

/** Parses `history.edn`. Throws `HistoryParseError`. */
export function parseEdnEvents(text: string): RawEvents {
  const entries = mapsOf(text).map(({ value, offset }): RawEvent => {
    const map = stripTags(value)
    if (typeof map !== 'object' || map?.kind !== 'map')
      throw new HistoryParseError(
        `expected an operation, a map such as {:type :invoke, :process 0, :f :read, :value nil}; found ${quoteEdn(value)}`,
        offset,
      )
    return { fields: new Map(map.entries.map(([key, item]) => [keywordOf(key) ?? '', item])), offset }
  })
  return { entries, notation: 'edn', notes: [] }
}

/** Returns whether a JSON value looks like a Jepsen event. */
export const isJepsenJson = (value: Json | undefined): boolean =>
  isObject(value) && value['format'] === undefined && (value['type'] !== undefined || value['process'] !== undefined)

/** The fields that are keywords in EDN but strings in JSON. */
const KEYWORDS: readonly string[] = ['process', 'type', 'f']

function jsonFieldToEdn(name: string, value: Json | undefined, offset: number): Edn {
  if (KEYWORDS.includes(name) && typeof value === 'string') return { kind: 'keyword', text: value.replace(/^:/, '') }
  const digits = name === 'time' ? digitsOf(value) : null
  return digits === null ? jsonToEdn(value, offset) : { kind: 'number', text: digits }
}

/**
 * Extracts Jepsen events from JSON, either one array or a sequence of objects, as elle-cli does. Returns null if the
 * JSON is not a Jepsen history. Throws `HistoryParseError`.
 */
export function parseJsonEvents({ value, more, offsetOf }: ParsedJson): RawEvents | null {
  const all: readonly Json[] = Array.isArray(value) ? value : [value, ...more]
  if (!isJepsenJson(all[0])) return null
  const entries = all.map((item): RawEvent => {
    const offset = offsetOf(item) ?? offsetOf(value) ?? 0
    if (!isObject(item))
      throw new HistoryParseError(`expected an operation, an object; found ${quoteValue(item)}`, offset)
    return {
      fields: new Map(Object.entries(item).map(([name, field]) => [name, jsonFieldToEdn(name, field, offset)])),
      offset,
    }
  })
  return { entries, notation: 'json', notes: [] }
}

/** The tab-separated columns that `jepsen.util/op->str` prints. An error message may follow, which is not EDN. */
const COLUMNS = ['process', 'type', 'f', 'value'] as const
/** The prefix before an event's process and type: only whitespace in `history.txt`, the logger's name in a log. */
const PLAIN_PREFIX = /^\s*(?=(?:\d+|:nemesis)\s+:)/
const LOGGER_PREFIX = /\bjepsen\.[\w.-]{1,80}(?::| -)?[ \t]+(?=(?:\d+|:nemesis)[ \t]+:)/

function parseLogLine(line: string, offset: number): RawEvent {
  const values = tryParse(() => parseEdn(line, COLUMNS.length))
  if (values instanceof HistoryParseError || values.length < COLUMNS.length) {
    const why =
      values instanceof HistoryParseError
        ? values.message
        : `expected process, type, f and value, found ${quoteInput(line.replace(/\s+/g, ' '))}`
    throw new HistoryParseError(`${why}. Try history.edn, which Jepsen writes beside this file`, offset)
  }
  return { fields: new Map(COLUMNS.map((name, column) => [name, values[column]!.value])), offset }
}

/**
 * Parses `history.txt` or `jepsen.log`, even if pasting has turned the tabs into spaces. Other lines are skipped with a
 * note. In a log, only events with a logger prefix count, because the analysis may print some events again. Returns
 * null if there are no event lines. Throws `HistoryParseError` if a client's event is malformed.
 */
export function parseLogEvents(text: string): RawEvents | null {
  const prefix = LOGGER_PREFIX.test(text) ? LOGGER_PREFIX : PLAIN_PREFIX
  const eventLines: { line: string; offset: number }[] = []
  let skippedAt: number | undefined
  for (const { 0: line, index: offset } of text.matchAll(/\S[^\n]*/g)) {
    const match = prefix.exec(line)
    if (match === null) skippedAt ??= offset
    else eventLines.push({ line: line.slice(match.index + match[0].length), offset })
  }
  if (eventLines.length === 0) return null
  return {
    entries: eventLines
      .filter(({ line }) => !line.startsWith(':nemesis'))
      .map(({ line, offset }) => parseLogLine(line, offset)),
    notation: 'edn',
    notes:
      skippedAt === undefined
        ? []
        : [
            {
              text: 'Lines that are not operations were skipped; history.edn has the complete history.',
              offset: skippedAt,
            },
          ],
  }
}
