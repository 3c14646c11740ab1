import type { Operation } from '../../history.ts'
import type { Edn } from '../edn-json.ts'
import { ednElements, ednJson, ednText } from '../edn-json.ts'
import type { Note, ReadOptions } from '../fit.ts'
import { quoted, Unreadable } from '../text.ts'
import { changeOf } from './answers.ts'
import { readingOf } from './dialects.ts'
import type { Dialect } from './dialects.ts'
import { answerOf, invokedValue } from './pair.ts'
import type { JepsenEvent, Pair } from './pair.ts'

type Call = Pick<Operation, 'f' | 'key' | 'arg' | 'result' | 'status'>

/**
 * Translates each pair of events into an operation of the model, with notes on how responses were interpreted. Throws
 * `HistoryParseError`.
 */
export function callsOf(
  pairs: readonly Pair[],
  dialect: Dialect,
  nil: ReadOptions['nil'],
): { calls: Call[]; notes: Note[] } {
  const names = new Map<string, string>()
  const notes: Note[] = []
  const assume = (text: string, { invoke, end }: Pair): void => {
    if (!notes.some(note => note.text === text)) notes.push({ text, at: (end ?? invoke).at })
  }
  const calls = pairs.map((pair): Call => {
    const { invoke, end } = pair
    const key = invoke.key === undefined ? null : keyName(invoke.key, names, invoke)
    if (end?.key !== undefined && invoke.key !== undefined && ednText(end.key) !== ednText(invoke.key)) {
      throw new Unreadable(
        `expected the key ${quoted(ednText(invoke.key))} that was invoked, found ${quoted(ednText(end.key))}`,
        end.at,
      )
    }
    const { kind, f = invoke.f, nil: nothing = null, result } = readingOf(dialect, invoke.f)
    const status = end === null || end.type === 'invoke' ? 'info' : end.type
    const done = status === 'ok'
    const invoked = invokedValue(pair)
    const answer = answerOf(pair)
    switch (kind) {
      case 'plain':
        // The value of a delete is ambiguous: it could be a key or an element.
        if (invoke.f === 'delete' && invoked !== null)
          throw new Unreadable(`expected a :delete with nil or [key nil], found ${quoted(ednText(invoked))}`, invoke.at)
        if (f === 'acquire' && answer === false && invoked !== false) {
          assume('An :acquire answered false was taken as failed.', pair)
          return { f, key, status: 'fail', arg: nothing, result: undefined }
        }
        return { f, key, status, arg: nothing, result: undefined }
      case 'reads':
      case 'takes': {
        const known = done && (answer !== null || kind === 'takes' || nil === 'absent')
        const value = dialect.model === 'set' ? ednElements(answer) : ednJson(answer)
        return { f, key, status, arg: null, result: known ? (value ?? nothing) : undefined }
      }
      case 'sets': {
        // Otherwise a write whose value was omitted by mistake would be checked as a delete.
        if ((f === 'write' || f === 'put') && invoke.value === undefined && end?.value === undefined)
          throw new Unreadable('expected :value to be the value written, nil for a delete; found nothing', invoke.at)
        const { arg, refused, assumes } = changeOf(pair, dialect.model)
        if (assumes !== undefined) assume(assumes, pair)
        return { f, key, status, arg: ednJson(arg) ?? nothing, result: refused ? false : done ? result : undefined }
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
  const text = ednText(key)
  const name = typeof key === 'string' ? key : text
  const other = names.get(name)
  if (other !== undefined && other !== text)
    throw new Unreadable(
      `expected keys that differ in more than their quotes, found ${quoted(other)} and ${quoted(text)}`,
      event.at,
    )
  names.set(name, text)
  return name
}
