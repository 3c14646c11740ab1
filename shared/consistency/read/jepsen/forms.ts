import type { Json } from '../../../sim/model/json.ts'
import { isObject } from '../../json.ts'
import { ednText, jsonEdn, keywordOf, untagged } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { readEdn } from '../edn.ts'
import { said } from '../fit.ts'
import type { Note } from '../fit.ts'
import type { Notation } from '../init.ts'
import { digitsOf } from '../json-text.ts'
import type { JsonText } from '../json-text.ts'
import { attempt, quoted, Unreadable } from '../text.ts'

/** One of Jepsen's operations, unchecked: its fields by name, and the character at which it stands. */
export interface Entry {
  fields: ReadonlyMap<string, Edn>
  at: number
}

/** Jepsen's operations, from any of the forms in which they are written down. */
export interface Entries {
  entries: readonly Entry[]
  notation: Notation
  notes: readonly Note[]
}

/** The maps of a file: one after another, or in one vector or list. */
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

/** Reads `history.edn`. Throws `Unreadable`. */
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

/** Whether a value of JSON is meant as one of Jepsen's operations. */
export const isJepsenJson = (value: Json | undefined): boolean =>
  isObject(value) && value['format'] === undefined && (value['type'] !== undefined || value['process'] !== undefined)

/** The fields whose keywords JSON writes as texts. */
const KEYWORDS: readonly string[] = ['process', 'type', 'f']

function fieldOfJson(name: string, value: Json | undefined, at: number): Edn {
  if (KEYWORDS.includes(name) && typeof value === 'string') return { kind: 'keyword', text: value.replace(/^:/, '') }
  const digits = name === 'time' ? digitsOf(value) : null
  return digits === null ? jsonEdn(value, at) : { kind: 'number', text: digits }
}

/**
 * Reads the operations as JSON, as elle-cli does: in one array, or one after another. Null for other JSON. Throws
 * `Unreadable`.
 */
export function entriesOfJson({ value, more, placeOf }: JsonText): Entries | null {
  const all: readonly Json[] = Array.isArray(value) ? value : [value, ...more]
  if (!isJepsenJson(all[0])) return null
  const entries = all.map((one): Entry => {
    const at = placeOf(one) ?? placeOf(value) ?? 0
    if (!isObject(one)) throw new Unreadable(`expected an operation, an object; found ${said(one)}`, at)
    return { fields: new Map(Object.entries(one).map(([name, field]) => [name, fieldOfJson(name, field, at)])), at }
  })
  return { entries, notation: 'json', notes: [] }
}

/** What `jepsen.util/op->str` prints, with tabs between. An error may follow, which is no EDN. */
const COLUMNS = ['process', 'type', 'f', 'value'] as const
/** What stands before a process and a type: in `history.txt` nothing, in a log the name of the logger. */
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
 * Reads `history.txt`, or `jepsen.log`, also where pasting made blanks of the tabs. Other lines are skipped, and a note
 * says so. Of a log only what was logged as an operation counts: its analysis may print some again. Null for a text
 * without any such line. Throws `Unreadable` at a line that begins as a client's operation and is none.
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
