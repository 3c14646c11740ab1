import type { Operation } from '#shared/consistency/history.ts'
import type { Edn } from '../edn-json.ts'
import { ednToCollection, ednToJson, formatEdn, quoteEdn } from '../edn-json.ts'
import type { ParseNote, HistoryParseOptions } from '../validate.ts'
import { quoteInput, HistoryParseError } from '../scanner.ts'
import { mappingFor } from './dialects.ts'
import type { Dialect } from './dialects.ts'
import { interpretUpdate, invokedValue, responseValue } from './pair.ts'
import type { JepsenEvent, EventPair } from './pair.ts'

type Call = Pick<Operation, 'f' | 'key' | 'arg' | 'result' | 'status'>

/**
 * Translates each pair of events into an operation of the model, with notes on how responses were interpreted. Throws
 * `HistoryParseError`.
 */
export function translatePairs(
  pairs: readonly EventPair[],
  dialect: Dialect,
  nil: HistoryParseOptions['nil'],
): { calls: Call[]; notes: ParseNote[] } {
  const names = new Map<string, string>()
  const notes: ParseNote[] = []
  const assume = (text: string, { invoke, end }: EventPair): void => {
    if (!notes.some(note => note.text === text)) notes.push({ text, offset: (end ?? invoke).at })
  }
  const calls = pairs.map((pair): Call => {
    const { invoke, end } = pair
    const key = invoke.key === undefined ? null : keyName(invoke.key, names, invoke)
    if (end?.key !== undefined && invoke.key !== undefined && formatEdn(end.key) !== formatEdn(invoke.key)) {
      throw new HistoryParseError(
        `expected the key ${quoteEdn(invoke.key)} that was invoked, found ${quoteEdn(end.key)}`,
        end.at,
      )
    }
    const { kind, f = invoke.f, nil: emptyValue = null, result } = mappingFor(dialect, invoke.f)
    const status = end === null || end.type === 'invoke' ? 'info' : end.type
    const done = status === 'ok'
    const invoked = invokedValue(pair)
    const response = responseValue(pair)
    switch (kind) {
      case 'plain':
        // The value of a delete is ambiguous: it could be a key or an element.
        if (invoke.f === 'delete' && invoked !== null)
          throw new HistoryParseError(`expected a :delete with nil or [key nil], found ${quoteEdn(invoked)}`, invoke.at)
        if (f === 'acquire' && response === false && invoked !== false) {
          assume('An :acquire answered false was taken as failed.', pair)
          return { f, key, status: 'fail', arg: emptyValue, result: undefined }
        }
        return { f, key, status, arg: emptyValue, result: undefined }
      case 'reads':
      case 'takes': {
        const known = done && (response !== null || kind === 'takes' || nil === 'absent')
        const value = dialect.model === 'set' ? ednToCollection(response) : ednToJson(response)
        return { f, key, status, arg: null, result: known ? (value ?? emptyValue) : undefined }
      }
      case 'sets': {
        // A proposal is answered with the value that was decided.
        if (f === 'propose')
          return { f, key, status, arg: ednToJson(invoked), result: done ? ednToJson(response) : undefined }
        // Otherwise a write whose value was omitted by mistake would be checked as a delete.
        if ((f === 'write' || f === 'put') && invoke.value === undefined && end?.value === undefined)
          throw new HistoryParseError(
            'expected :value to be the value written, nil for a delete; found nothing',
            invoke.at,
          )
        const { arg, rejected, assumption } = interpretUpdate(pair, dialect.model)
        if (assumption !== undefined) assume(assumption, pair)
        return {
          f,
          key,
          status,
          arg: ednToJson(arg) ?? emptyValue,
          result: rejected ? false : done ? result : undefined,
        }
      }
    }
  })
  return { calls, notes }
}

/**
 * Returns the name of a key: a string's content, or the EDN text of any other value. Throws `HistoryParseError` if two
 * different keys get the same name, because they would be checked as one object.
 */
function keyName(key: Edn, names: Map<string, string>, event: JepsenEvent): string {
  const text = formatEdn(key)
  const name = typeof key === 'string' ? key : text
  const other = names.get(name)
  if (other !== undefined && other !== text)
    throw new HistoryParseError(
      `expected keys that differ in more than their quotes, found ${quoteInput(other)} and ${quoteInput(text)}`,
      event.at,
    )
  names.set(name, text)
  return name
}
