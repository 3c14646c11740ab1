// Parses histories from external files and detects their format. Two families are supported.
//
// `history/1` is JSON with `format`, `model` (`type`, `init`) and `ops`. Each operation has `id`, `client`, `f`,
// `status`, `call` and `ret`, and optionally `key`, `arg`, `result`, and `callTime` and `retTime` in ns.
//
// Jepsen histories may be EDN or JSON (one event per line, or one list), `history.txt` or a log. Each event has
// `:process`, `:type`, `:f` and `:value`, and optionally `:key` and `:time` in ns. Other fields and the `:nemesis`
// process are ignored. An operation that ends in `:info` or never completes may take effect at any later time, or
// never. A process cannot be reused after an `:info`.

import type { History } from '../history.ts'
import { duplicateNotes } from './fit.ts'
import type { Parsed, ReadOptions } from './fit.ts'
import { historyOfJson } from './history-json.ts'
import { entriesOfEdn, entriesOfJson, entriesOfLines, isJepsenJson } from './jepsen/forms.ts'
import { historyOfJepsen } from './jepsen/index.ts'
import { readJson } from './json-text.ts'
import { attempt, CONTROL, Lines, Scanner, Unreadable } from './text.ts'

export type { ReadOptions } from './fit.ts'

/** The number of leading characters that are examined to detect a binary file. */
const LOOKED_AT = 1_000
/** The JSON members that hold timestamps. In nanoseconds these can exceed the precision of a double. */
const TIMES: ReadonlySet<string> = new Set(['call', 'ret', 'callTime', 'retTime', 'time'])

/** A parsed history, or the first error with its 1-based line number. */
export type ReadHistory =
  | {
      ok: true
      history: History
      /** Returns the 1-based line number of an operation. */
      lineOf(id: number): number | null
      /** One sentence for each assumption or reinterpretation that the parser made. */
      notes: readonly string[]
    }
  /** `line` is null if the error concerns the whole file. */
  | { ok: false; line: number | null; error: string }

/**
 * Parses a history in any supported format. Invalid input is returned as an error, not thrown. Takes linear time, apart
 * from sorting by invocation.
 */
export function readHistory(text: string, options: ReadOptions): ReadHistory {
  let lines: Lines | undefined
  const lineAt = (at: number | null = null): number | null => (at === null ? null : (lines ??= new Lines(text)).of(at))
  const parsed = attempt(() => parse(text, options))
  if (parsed instanceof Unreadable) return { ok: false, line: lineAt(parsed.at), error: `${parsed.message}.` }
  const { history, placed } = parsed
  const places = new Map(placed.map(({ operation, at }) => [operation.id, at]))
  const notes = [...duplicateNotes(parsed), ...parsed.notes].map(note =>
    note.at === undefined ? note.text : `${note.text} First on line ${lineAt(note.at)}.`,
  )
  if (placed.length === 0) notes.push('It holds no operation, so nothing in it can be wrong.')
  return { ok: true, history, notes, lineOf: id => lineAt(places.get(id)) }
}

/** How JSON and EDN files begin. A log line may also begin with a bracket, but no map follows it. */
const JSON_BEGINS = /^\s*(?:\{(?!\s*[:;#])|\[\s*\{\s*")/
const EDN_BEGINS = /^\s*(?:[{(;]|#\S|\[\s*[{;#])/

function parse(text: string, options: ReadOptions): Parsed {
  const from = text.search(/\S/)
  if (from < 0) throw new Unreadable('expected a history, found nothing', null)
  if (CONTROL.test(text.slice(0, LOOKED_AT)) || text.slice(0, LOOKED_AT).includes('\ufffd'))
    throw new Unreadable('expected a history in UTF-8, found what is no text', null)
  if (JSON_BEGINS.test(text)) {
    const json = readJson(text, TIMES, isJepsenJson)
    const entries = entriesOfJson(json)
    return entries === null ? historyOfJson(json, options) : historyOfJepsen(entries, options)
  }
  const printed = EDN_BEGINS.test(text) ? null : entriesOfLines(text)
  if (printed === null && !'{[(;#'.includes(text.charAt(from)))
    new Scanner(text).expected(
      "{, [ or (, with which JSON and Jepsen's history.edn begin, or lines as in its history.txt",
      from,
    )
  return historyOfJepsen(printed ?? entriesOfEdn(text), options)
}
