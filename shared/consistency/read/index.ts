import type { History } from '../history.ts'
import { duplicateNotes } from './fit.ts'
import type { Parsed, ReadOptions } from './fit.ts'
import { historyOfJson } from './history-json.ts'
import { entriesOfEdn, entriesOfJson, entriesOfLines, isJepsenJson } from './jepsen/forms.ts'
import { historyOfJepsen } from './jepsen/index.ts'
import { readJson } from './json-text.ts'
import { attempt, CONTROL, Lines, Scanner, Unreadable } from './text.ts'

export type { ReadOptions } from './fit.ts'

/** Characters at the beginning that must look like text. */
const LOOKED_AT = 1_000
/** The members of JSON that are times, which in ns may be longer than a double is exact. */
const TIMES: ReadonlySet<string> = new Set(['call', 'ret', 'callTime', 'retTime', 'time'])

/**
 * A history as read, or the first thing that is not as it should be: what was found, what was expected, and on which
 * line from 1.
 */
export type ReadHistory =
  | {
      ok: true
      history: History
      /** The line, from 1, on which an operation stands. */
      lineOf(id: number): number | null
      /** What was guessed or taken otherwise than the file says, in sentences. */
      notes: readonly string[]
    }
  /** `line` null: it is about the whole text. */
  | { ok: false; line: number | null; error: string }

/**
 * Reads a history from outside: `history/1`, which is JSON, or Jepsen's operations: in EDN or JSON, one a line or all
 * in one list, or as the lines of `history.txt` or of a log. Which of them, the text shows. Linear time, but for
 * sorting by calls.
 *
 * What `history/1` says: `format`, `model` (`type`, `init`) and `ops`, each with `id`, `client`, `f`, `status`, `call`,
 * `ret` and, where they are, `key`, `arg`, `result`, `callTime` and `retTime` in ns. What Jepsen says: `:process`,
 * `:type`, `:f`, `:value` and, where they are, `:key` and `:time` in ns; other keys are skipped, and so is the process
 * `:nemesis`. An `:info`, or no completion, means that it may take effect at any later time, or never; a process is
 * dead after its `:info`.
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

/** The first marks of JSON and of EDN. A line of a log may begin with a bracket too, but no map follows that. */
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
