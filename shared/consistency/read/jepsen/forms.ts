import type { Json } from '../../../sim/model/json.ts'
import { isObject } from '../../json.ts'
import { ednText, jsonEdn, keywordOf, untagged } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { readEdn } from '../edn.ts'
import { quoteValue } from '../fit.ts'
import type { Note } from '../fit.ts'
import type { Notation } from '../init.ts'
import { digitsOf } from '../json-text.ts'
import type { JsonText } from '../json-text.ts'
import { attempt, quoted, Unreadable } from '../text.ts'

/** An unvalidated Jepsen event: its fields by name, and its character offset. */
export interface Entry {
  fields: ReadonlyMap<string, Edn>
  at: number
}

/** The events of a Jepsen history, independent of the file format. */
export interface Entries {
  entries: readonly Entry[]
  notation: Notation
  notes: readonly Note[]
}

/** Returns the events of an EDN file, which are either top-level values or the items of a single vector or list. */
function mapsOf(text: string): { value: Edn; at: number }[] {
  const all = readEdn(text)
  const [first] = all
  const only = first === undefined || all.length > 1 ? null : untagged(first.value)
  if (typeof only !== 'object' || only === null || (only.kind !== 'vector' && only.kind !== 'list')) return all
  return only.items.map(value => ({
    value,
    at: typeof value === 'object' && value !== null && 'at' in value ? value.at : only.at,
  }))
}

/** Parses `history.edn`. Throws `HistoryParseError`. */
export function entriesOfEdn(text: string): Entries {
  const entries = mapsOf(text).map(({ value, at }): Entry => {
    const map = untagged(value)
    if (typeof map !== 'object' || map?.kind !== 'map')
      throw new Unreadable(
        `expected an operation, a map such as {:type :invoke, :process 0, :f :read, :value nil}; found ${quoted(ednText(value))}`,
        at,
      )
    return { fields: new Map(map.entries.map(([key, one]) => [keywordOf(key) ?? '', one])), at }
  })
  return { entries, notation: 'edn', notes: [] }
}

/** Returns whether a JSON value looks like a Jepsen event. */
export const isJepsenJson = (value: Json | undefined): boolean =>
  isObject(value) && value['format'] === undefined && (value['type'] !== undefined || value['process'] !== undefined)

/** The fields that are keywords in EDN but strings in JSON. */
const KEYWORDS: readonly string[] = ['process', 'type', 'f']

function fieldOfJson(name: string, value: Json | undefined, at: number): Edn {
  if (KEYWORDS.includes(name) && typeof value === 'string') return { kind: 'keyword', text: value.replace(/^:/, '') }
  const digits = name === 'time' ? digitsOf(value) : null
  return digits === null ? jsonEdn(value, at) : { kind: 'number', text: digits }
}

/**
 * Extracts Jepsen events from JSON, either one array or a sequence of objects, as elle-cli does. Returns null if the
 * JSON is not a Jepsen history. Throws `HistoryParseError`.
 */
export function entriesOfJson({ value, more, placeOf }: JsonText): Entries | null {
  const all: readonly Json[] = Array.isArray(value) ? value : [value, ...more]
  if (!isJepsenJson(all[0])) return null
  const entries = all.map((one): Entry => {
    const at = placeOf(one) ?? placeOf(value) ?? 0
    if (!isObject(one)) throw new Unreadable(`expected an operation, an object; found ${quoteValue(one)}`, at)
    return { fields: new Map(Object.entries(one).map(([name, field]) => [name, fieldOfJson(name, field, at)])), at }
  })
  return { entries, notation: 'json', notes: [] }
}

/** The tab-separated columns that `jepsen.util/op->str` prints. An error message may follow, which is not EDN. */
const COLUMNS = ['process', 'type', 'f', 'value'] as const
/** The prefix before an event's process and type: only whitespace in `history.txt`, the logger's name in a log. */
const PLAIN = /^\s*(?=(?:\d+|:nemesis)\s+:)/
const LOGGED = /\bjepsen\.[\w.-]{1,80}(?::| -)?[ \t]+(?=(?:\d+|:nemesis)[ \t]+:)/

function entryOfLine(line: string, at: number): Entry {
  const values = attempt(() => readEdn(line, COLUMNS.length))
  if (values instanceof Unreadable || values.length < COLUMNS.length) {
    const why =
      values instanceof Unreadable
        ? values.message
        : `expected process, type, f and value, found ${quoted(line.replace(/\s+/g, ' '))}`
    throw new Unreadable(`${why}. Try history.edn, which Jepsen writes beside this file`, at)
  }
  return { fields: new Map(COLUMNS.map((name, column) => [name, values[column]!.value])), at }
}

/**
 * Parses `history.txt` or `jepsen.log`, even if pasting has turned the tabs into spaces. Other lines are skipped with a
 * note. In a log, only events with a logger prefix count, because the analysis may print some events again. Returns
 * null if there are no event lines. Throws `HistoryParseError` if a client's event is malformed.
 */
export function entriesOfLines(text: string): Entries | null {
  const lead = LOGGED.test(text) ? LOGGED : PLAIN
  const printed: { line: string; at: number }[] = []
  let skippedAt: number | undefined
  for (const { 0: line, index: at } of text.matchAll(/\S[^\n]*/g)) {
    const found = lead.exec(line)
    if (found === null) skippedAt ??= at
    else printed.push({ line: line.slice(found.index + found[0].length), at })
  }
  if (printed.length === 0) return null
  return {
    entries: printed.filter(({ line }) => !line.startsWith(':nemesis')).map(({ line, at }) => entryOfLine(line, at)),
    notation: 'edn',
    notes:
      skippedAt === undefined
        ? []
        : [{ text: 'Lines that are no operations were skipped; history.edn has the history whole.', at: skippedAt }],
  }
}
