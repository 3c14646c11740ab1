// A Jepsen history does not say everything that a checker needs, such as whether a read of nil means "absent" or
// "unknown". This reader interprets values as Knossos does, and reports each guess in a note that names the option to
// override it. For example, a lost write that was logged as nil passes with a note unless `--nil absent` is given.

import type { Operation } from '#shared/consistency/history.ts'
import { isRead } from '../../registers.ts'
import type { Edn } from '../edn-json.ts'
import { ednToJson, keywordOf, quoteEdn } from '../edn-json.ts'
import { assertNotTransaction, defaultInitNote, validateHistory } from '../validate.ts'
import type { ParseNote, ParsedHistory, LocatedOperation, HistoryParseOptions } from '../validate.ts'
import { parseInit } from '../initial-state.ts'
import { tryParse, quoteInput, HistoryParseError } from '../scanner.ts'
import type { Notation } from '../scanner.ts'
import { matchingDialects } from './dialects.ts'
import type { Dialect } from './dialects.ts'
import type { RawEvents, RawEvent } from './formats.ts'
import { extractKeys } from './keys.ts'
import type { JepsenEvent, EventPair, RewriteResult } from './pair.ts'
import { translatePairs } from './values.ts'
import { normalizeVersions } from './versions.ts'
import { responseValue } from './pair.ts'

/** Validates an entry and converts it to an event. Returns null for the nemesis, which is not a client. */
function parseEvent({ fields, offset }: RawEvent): JepsenEvent | null {
  const failField = (field: string, expected: string): never => {
    throw new HistoryParseError(`expected :${field} to be ${expected}, found ${quoteEdn(fields.get(field))}`, offset)
  }
  const keywordField = (field: string): string | null => keywordOf(fields.get(field))
  if (keywordField('process') === 'nemesis') return null
  assertNotTransaction(keywordField('f'), ednToJson(fields.get('value') ?? null), offset)
  const process = fields.get('process')
  if (typeof process !== 'number' || process < 0) return failField('process', 'a whole number from 0, or :nemesis')
  const type = keywordField('type')
  if (type !== 'invoke' && type !== 'ok' && type !== 'fail' && type !== 'info')
    return failField('type', ':invoke, :ok, :fail or :info')
  const f = keywordField('f')
  if (f === null) return failField('f', 'a keyword, the name of the operation')
  const time = fields.get('time') ?? null
  const timeNs =
    typeof time === 'number' ? time : typeof time === 'object' && time?.kind === 'number' ? Number(time.text) : null
  if (time !== null && (timeNs === null || !Number.isFinite(timeNs))) return failField('time', 'a number of ns')
  return {
    type,
    process,
    f,
    key: fields.get('key') ?? undefined,
    value: fields.get('value'),
    timeMs: timeNs === null ? null : Math.floor(timeNs / 1e6),
    at: offset,
  }
}

/**
 * Pairs each invocation with its completion, in invocation order. Throws `HistoryParseError` if a process overlaps its
 * own operations, is reused after `:info`, or completes an operation that it did not invoke.
 */
function pairEvents(events: readonly JepsenEvent[]): EventPair[] {
  const pairs: EventPair[] = []
  const pending = new Map<number, EventPair>()
  const crashed = new Set<number>()
  events.forEach((event, position) => {
    const { type, process, f, at } = event
    const running = pending.get(process)
    if (type === 'invoke') {
      if (crashed.has(process))
        throw new HistoryParseError(
          `process ${process} invokes :${quoteInput(f)} after its :info: expected another process, since this one may still be busy`,
          at,
        )
      if (running !== undefined)
        throw new HistoryParseError(
          `process ${process} invokes :${quoteInput(f)} before its :${quoteInput(running.invoke.f)} is completed: expected one operation at a time`,
          at,
        )
      const pair: EventPair = { invoke: event, end: null, call: position, ret: null }
      pending.set(process, pair)
      pairs.push(pair)
      return
    }
    if (running === undefined)
      throw new HistoryParseError(
        `process ${process} completes :${quoteInput(f)} with :${type}: expected an :invoke of it before`,
        at,
      )
    if (running.invoke.f !== f)
      throw new HistoryParseError(
        `process ${process} completes :${quoteInput(f)}: expected its :${quoteInput(running.invoke.f)}, which it invoked`,
        at,
      )
    pending.delete(process)
    running.end = event
    if (type === 'info') crashed.add(process)
    else running.ret = position
  })
  return pairs
}

/**
 * Finds the first nil read that was treated as unknown although its object should have had a value, because an earlier
 * update was acknowledged or a value was read. Many clients log a missing key as nil, so a lost write could otherwise
 * pass unnoticed.
 */
function findSuspiciousNilRead(located: readonly LocatedOperation[]): LocatedOperation | undefined {
  const filledAt = new Map<string | null, number>()
  return located.find(({ operation }) => {
    const { f, key, arg, status, call, ret, result } = operation
    const since = filledAt.get(key) ?? Infinity
    if (status !== 'ok') return false
    if (isRead(operation) && result === undefined) return since < call
    if (f === 'cas' && result === false) return false
    if (f !== 'write' || arg !== null) filledAt.set(key, Math.min(since, ret!))
    return false
  })
}

const isDrain = ({ invoke }: EventPair): boolean => invoke.f === 'drain'

/**
 * Returns whether no other event occurred during the drain. Only then can its dequeues be ordered relative to the other
 * operations.
 */
const isUndisturbed = ({ call, ret }: EventPair): boolean => ret === call + 1

function itemsOf(drain: EventPair): readonly Edn[] {
  if (drain.end?.type === 'fail') return []
  const response = responseValue(drain)
  if (typeof response === 'object' && (response?.kind === 'vector' || response?.kind === 'list')) return response.items
  throw new HistoryParseError(
    `expected a :drain to return a vector of all dequeued items, found ${drain.ret === null ? 'no answer' : quoteEdn(response)}. Log each :dequeue instead`,
    (drain.end ?? drain.invoke).at,
  )
}

/** Expands a drain into dequeues, at fractional positions just after the drain's own. */
function dequeuesOf(drain: EventPair): EventPair[] {
  const responses = [...itemsOf(drain), null]
  return responses.map((value, n) => ({
    invoke: { ...drain.invoke, f: 'dequeue' },
    end: { ...drain.end!, f: 'dequeue', value },
    call: drain.call + n / responses.length,
    ret: (isUndisturbed(drain) ? drain.call : drain.ret!) + (n + 0.5) / responses.length,
  }))
}

function renumber(pairs: readonly EventPair[]): EventPair[] {
  const positions = pairs.flatMap(({ call, ret }) => (ret === null ? [call] : [call, ret])).sort((a, b) => a - b)
  const ranks = new Map(positions.map((position, rank) => [position, rank]))
  return pairs.map(pair => ({
    ...pair,
    call: ranks.get(pair.call)!,
    ret: pair.ret === null ? null : ranks.get(pair.ret)!,
  }))
}

/**
 * Replaces each `:drain` of a queue with one dequeue per item, as `jepsen.checker/expand-queue-drain-ops` does. Adds a
 * final dequeue that finds the queue empty, so that a lost item is detected. Throws `HistoryParseError` if a drain's
 * items are unknown.
 */
function expandDrains(pairs: readonly EventPair[], { mappings }: Dialect): RewriteResult {
  if (!Object.hasOwn(mappings, 'drain') || !pairs.some(isDrain)) return { pairs, notes: [] }
  const disturbed = pairs.find(pair => isDrain(pair) && !isUndisturbed(pair))
  return {
    pairs: renumber(pairs.flatMap(pair => (isDrain(pair) ? dequeuesOf(pair) : pair))),
    notes: [
      { text: 'A :drain was taken as a dequeue of each item, and one more that found the queue empty.' },
      ...(disturbed === undefined
        ? []
        : [
            {
              text: 'A :drain overlaps other operations, so its dequeues were taken to overlap each other. To check their order, log each :dequeue.',
              offset: disturbed.invoke.at,
            },
          ]),
    ],
  }
}

function parseWithDialect(
  dialect: Dialect,
  pairs: readonly EventPair[],
  notation: Notation,
  options: HistoryParseOptions,
): ParsedHistory {
  const { model, assumption } = dialect
  const keyed = extractKeys(pairs, dialect, options.keyed)
  const versioned = normalizeVersions(keyed.pairs, dialect)
  const drained = expandDrains(versioned.pairs, dialect)
  const { calls, notes: responseNotes } = translatePairs(drained.pairs, dialect, options.nil)
  const located = drained.pairs.map((pair, id): LocatedOperation => {
    const { invoke, end, call, ret } = pair
    const times =
      invoke.timeMs === null ? {} : { atMs: [invoke.timeMs, ret === null ? null : (end?.timeMs ?? null)] as const }
    const operation: Operation = { id, client: invoke.process, ...calls[id]!, call, ret, ...times }
    return { operation, offset: invoke.at }
  })
  const history = validateHistory(
    model,
    options.init === undefined ? undefined : parseInit(options.init, model, notation),
    located,
    null,
  )
  if (pairs.length === 0) return { history, located, notes: [] }

  const notes: ParseNote[] = []
  const nilRead = findSuspiciousNilRead(located)
  if (options.model === null) notes.push({ text: `Model ${model}, inferred from the operation names.` })
  if (options.model === null && assumption !== undefined) notes.push({ text: assumption })
  notes.push(...keyed.notes, ...versioned.notes, ...drained.notes)
  if (options.init === undefined) notes.push(defaultInitNote(history))
  notes.push(...responseNotes)
  if (nilRead !== undefined)
    notes.push({
      text: 'A read answered nil after a write was acknowledged or seen. As in Knossos, nil was taken as an unknown answer. If it means "not there", a write may be lost: use --nil absent to check that.',
      offset: nilRead.offset,
    })
  return { history, located, notes }
}

/**
 * Builds a history from Jepsen events, using the first model that matches their names and values. For example, `:add`
 * belongs to a counter if reads return numbers, and to a set if they return collections. If no model matches, throws
 * the `HistoryParseError` that occurred furthest into the file.
 */
export function parseJepsenHistory(
  { entries, notation, notes }: RawEvents,
  options: HistoryParseOptions,
): ParsedHistory {
  const pairs = pairEvents(entries.flatMap(entry => parseEvent(entry) ?? []))
  const invocations = pairs.map(({ invoke }) => invoke)
  const errors: HistoryParseError[] = []
  for (const dialect of matchingDialects(invocations, options.model)) {
    const parsed = tryParse(() => parseWithDialect(dialect, pairs, notation, options))
    if (!(parsed instanceof HistoryParseError)) return { ...parsed, notes: [...notes, ...parsed.notes] }
    errors.push(parsed)
  }
  throw errors.reduce((furthest, error) => ((error.offset ?? -1) > (furthest.offset ?? -1) ? error : furthest))
}
