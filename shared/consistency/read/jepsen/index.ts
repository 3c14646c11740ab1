// A Jepsen history does not say everything that a checker needs, such as whether a read of nil means "absent" or
// "unknown". This reader interprets values as Knossos does, and reports each guess in a note that names the option to
// override it. For example, a lost write that was logged as nil passes with a note unless `--nil absent` is given.

import type { Operation } from '../../history.ts'
import { isRead } from '../../registers.ts'
import type { Edn } from '../edn-json.ts'
import { ednJson, ednText, keywordOf } from '../edn-json.ts'
import { fit, startNote } from '../fit.ts'
import type { Note, Parsed, Placed, ReadOptions } from '../fit.ts'
import { initOf } from '../init.ts'
import type { Notation } from '../init.ts'
import { attempt, quoted, Unreadable } from '../text.ts'
import { refuseTransaction } from '../transactions.ts'
import { dialectsOf } from './dialects.ts'
import type { Dialect } from './dialects.ts'
import { withoutDrains } from './drains.ts'
import type { Entries, Entry } from './forms.ts'
import { withKeys } from './keys.ts'
import type { JepsenEvent, Pair } from './pair.ts'
import { callsOf } from './values.ts'
import { withVersions } from './versions.ts'

const shown = (value: Edn | undefined): string => (value === undefined ? 'nothing' : quoted(ednText(value)))

/** Validates an entry and converts it to an event. Returns null for the nemesis, which is not a client. */
function eventOf({ fields, at }: Entry): JepsenEvent | null {
  const wrong = (field: string, expected: string): never => {
    throw new Unreadable(`expected :${field} to be ${expected}, found ${shown(fields.get(field))}`, at)
  }
  const wordOf = (field: string): string | null => keywordOf(fields.get(field))
  if (wordOf('process') === 'nemesis') return null
  refuseTransaction(wordOf('f'), ednJson(fields.get('value') ?? null), at)
  const process = fields.get('process')
  if (typeof process !== 'number' || process < 0) return wrong('process', 'a whole number from 0, or :nemesis')
  const type = wordOf('type')
  if (type !== 'invoke' && type !== 'ok' && type !== 'fail' && type !== 'info')
    return wrong('type', ':invoke, :ok, :fail or :info')
  const f = wordOf('f')
  if (f === null) return wrong('f', 'a keyword, the name of what is done')
  const time = fields.get('time') ?? null
  const timeNs =
    typeof time === 'number' ? time : typeof time === 'object' && time?.kind === 'number' ? Number(time.text) : null
  if (time !== null && (timeNs === null || !Number.isFinite(timeNs))) return wrong('time', 'a number of ns')
  return {
    type,
    process,
    f,
    key: fields.get('key') ?? undefined,
    value: fields.get('value'),
    timeMs: timeNs === null ? null : Math.floor(timeNs / 1e6),
    at,
  }
}

/**
 * Pairs each invocation with its completion, in invocation order. Throws `HistoryParseError` if a process overlaps its
 * own operations, is reused after `:info`, or completes an operation that it did not invoke.
 */
function pairsOf(events: readonly JepsenEvent[]): Pair[] {
  const pairs: Pair[] = []
  const open = new Map<number, Pair>()
  const dead = new Set<number>()
  events.forEach((event, position) => {
    const { type, process, f, at } = event
    const running = open.get(process)
    if (type === 'invoke') {
      if (dead.has(process))
        throw new Unreadable(
          `process ${process} invokes :${quoted(f)} after its :info: expected another process, since this one may still be busy`,
          at,
        )
      if (running !== undefined)
        throw new Unreadable(
          `process ${process} invokes :${quoted(f)} before its :${quoted(running.invoke.f)} is completed: expected one operation at a time`,
          at,
        )
      const pair: Pair = { invoke: event, end: null, call: position, ret: null }
      open.set(process, pair)
      pairs.push(pair)
      return
    }
    if (running === undefined)
      throw new Unreadable(
        `process ${process} completes :${quoted(f)} with :${type}: expected an :invoke of it before`,
        at,
      )
    if (running.invoke.f !== f)
      throw new Unreadable(
        `process ${process} completes :${quoted(f)}: expected its :${quoted(running.invoke.f)}, which it invoked`,
        at,
      )
    open.delete(process)
    running.end = event
    if (type === 'info') dead.add(process)
    else running.ret = position
  })
  return pairs
}

/**
 * Finds the first nil read that was treated as unknown although its object should have had a value, because an earlier
 * update was acknowledged or a value was read. Many clients log a missing key as nil, so a lost write could otherwise
 * pass unnoticed.
 */
function firstBlankRead(placed: readonly Placed[]): Placed | undefined {
  const filledAt = new Map<string | null, number>()
  return placed.find(({ operation }) => {
    const { f, key, arg, status, call, ret, result } = operation
    const since = filledAt.get(key) ?? Infinity
    if (status !== 'ok') return false
    if (isRead(operation) && result === undefined) return since < call
    if (f === 'cas' && result === false) return false
    if (f !== 'write' || arg !== null) filledAt.set(key, Math.min(since, ret!))
    return false
  })
}

function historyIn(dialect: Dialect, pairs: readonly Pair[], notation: Notation, options: ReadOptions): Parsed {
  const { model, assumes } = dialect
  const keyed = withKeys(pairs, dialect, options.keyed)
  const versioned = withVersions(keyed.pairs, dialect)
  const drained = withoutDrains(versioned.pairs, dialect)
  const { calls, notes: ofAnswers } = callsOf(drained.pairs, dialect, options.nil)
  const placed = drained.pairs.map((pair, id): Placed => {
    const { invoke, end, call, ret } = pair
    const times =
      invoke.timeMs === null ? {} : { atMs: [invoke.timeMs, ret === null ? null : (end?.timeMs ?? null)] as const }
    const operation: Operation = { id, client: invoke.process, ...calls[id]!, call, ret, ...times }
    return { operation, at: invoke.at }
  })
  const history = fit(
    model,
    options.init === undefined ? undefined : initOf(options.init, model, notation),
    placed,
    null,
  )
  if (pairs.length === 0) return { history, placed, notes: [] }

  const notes: Note[] = []
  const blank = firstBlankRead(placed)
  if (options.model === null) notes.push({ text: `Model ${model}, by the names of its operations.` })
  if (options.model === null && assumes !== undefined) notes.push({ text: assumes })
  notes.push(...keyed.notes, ...versioned.notes, ...drained.notes)
  if (options.init === undefined) notes.push(startNote(history))
  notes.push(...ofAnswers)
  if (blank !== undefined)
    notes.push({
      text: 'A read answered nil after a write was acknowledged or seen. As in Knossos, nil was taken as an unknown answer. If it means "not there", a write may be lost: --nil absent judges so.',
      at: blank.at,
    })
  return { history, placed, notes }
}

/**
 * Builds a history from Jepsen events, using the first model that matches their names and values. For example, `:add`
 * belongs to a counter if reads return numbers, and to a set if they return collections. If no model matches, throws
 * the `HistoryParseError` error that occurred furthest into the file.
 */
export function historyOfJepsen({ entries, notation, notes }: Entries, options: ReadOptions): Parsed {
  const pairs = pairsOf(entries.flatMap(entry => eventOf(entry) ?? []))
  const invocations = pairs.map(({ invoke }) => invoke)
  const refusals: Unreadable[] = []
  for (const dialect of dialectsOf(invocations, options.model)) {
    const parsed = attempt(() => historyIn(dialect, pairs, notation, options))
    if (!(parsed instanceof Unreadable)) return { ...parsed, notes: [...notes, ...parsed.notes] }
    refusals.push(parsed)
  }
  throw refusals.reduce((furthest, one) => ((one.at ?? -1) > (furthest.at ?? -1) ? one : furthest))
}
