// Parses histories from external files and detects their format. Two families are supported.
//
// `history/1` is JSON with `format`, `model` (`type`, `init`) and `ops`. Each operation has `id`, `client`, `f`,
// `status`, `call` and `ret`, and optionally `key`, `arg`, `result`, and `callTime` and `retTime` in ns.
//
// Jepsen histories may be EDN or JSON (one event per line, or one list), `history.txt` or a log. Each event has
// `:process`, `:type`, `:f` and `:value`, and optionally `:key` and `:time` in ns. Other fields and the `:nemesis`
// process are ignored. An operation that ends in `:info` or never completes may take effect at any later time, or
// never. A process cannot be reused after an `:info`.

import type { History } from '#shared/consistency/history.ts'
import { duplicateElementNotes } from './validate.ts'
import type { ParsedHistory, HistoryParseOptions } from './validate.ts'
import { parseJsonHistory } from './history-json.ts'
import { parseEdnEvents, parseJsonEvents, parseLogEvents, isJepsenJson } from './jepsen/formats.ts'
import { parseJepsenHistory } from './jepsen/index.ts'
import { parseJsonStrict } from './json-text.ts'
import { tryParse, CONTROL_CHARS, LineIndex, Scanner, HistoryParseError } from './scanner.ts'

export type { HistoryParseOptions } from './validate.ts'

/** The number of leading characters that are examined to detect a binary file. */
const SNIFF_CHARS = 1_000
/** The JSON members that hold timestamps. In nanoseconds these can exceed the precision of a double. */
const TIMESTAMP_MEMBERS: ReadonlySet<string> = new Set(['call', 'ret', 'callTime', 'retTime', 'time'])

/** A parsed history, or the first error with its 1-based line number. */
export type ParseHistoryResult =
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
export function parseHistory(text: string, options: HistoryParseOptions): ParseHistoryResult {
  let lines: LineIndex | undefined
  const lineAt = (offset: number | null = null): number | null =>
    offset === null ? null : (lines ??= new LineIndex(text)).lineAt(offset)
  const parsed = tryParse(() => parse(text, options))
  if (parsed instanceof HistoryParseError)
    return { ok: false, line: lineAt(parsed.offset), error: `${parsed.message}.` }
  const { history, located } = parsed
  const offsets = new Map(located.map(({ operation, offset }) => [operation.id, offset]))
  const notes = [...duplicateElementNotes(parsed), ...parsed.notes].map(note =>
    note.offset === undefined ? note.text : `${note.text} First on line ${lineAt(note.offset)}.`,
  )
  if (located.length === 0) notes.push('The history has no operations, so it passes trivially.')
  return { ok: true, history, notes, lineOf: id => lineAt(offsets.get(id)) }
}

/** How JSON and EDN files begin. A log line may also begin with a bracket, but no map follows it. */
const JSON_START = /^\s*(?:\{(?!\s*[:;#])|\[\s*\{\s*")/
const EDN_START = /^\s*(?:[{(;]|#\S|\[\s*[{;#])/

function parse(text: string, options: HistoryParseOptions): ParsedHistory {
  const from = text.search(/\S/)
  if (from < 0) throw new HistoryParseError('expected a history, found nothing', null)
  if (CONTROL_CHARS.test(text.slice(0, SNIFF_CHARS)) || text.slice(0, SNIFF_CHARS).includes('\ufffd'))
    throw new HistoryParseError('expected a history in UTF-8, found binary data', null)
  if (JSON_START.test(text)) {
    const json = parseJsonStrict(text, TIMESTAMP_MEMBERS, isJepsenJson)
    const entries = parseJsonEvents(json)
    return entries === null ? parseJsonHistory(json, options) : parseJepsenHistory(entries, options)
  }
  const lineEntries = EDN_START.test(text) ? null : parseLogEvents(text)
  if (lineEntries === null && !'{[(;#'.includes(text.charAt(from)))
    new Scanner(text).failExpected(
      "{, [ or (, with which JSON and Jepsen's history.edn begin, or lines as in its history.txt",
      from,
    )
  return parseJepsenHistory(lineEntries ?? parseEdnEvents(text), options)
}
