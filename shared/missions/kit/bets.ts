// A class's server settles bets, but only a page knows its student's language. A mission's bets are therefore built a
// second time, on a catalogue whose messages return their own key and arguments in place of a sentence.

import type { MissionTypes } from '../../sim/model/types.ts'
import type { Bet, MissionBet } from '../../sim/model/view/screen.ts'

type MessageCode = [path: string[], values?: unknown]

/** Returns a catalogue of the same shape in which every message gives its `MessageCode`, as JSON. */
function encodeMessages(text: unknown, path: string[]): unknown {
  if (typeof text === 'function') return (values: unknown) => JSON.stringify([path, values])
  if (typeof text !== 'object' || text === null) return JSON.stringify([path])
  const entries = Object.entries(text).map(([key, item]) => [key, encodeMessages(item, [...path, key])] as const)
  return Array.isArray(text) ? entries.map(([, item]) => item) : Object.fromEntries(entries)
}

function formatCode(text: unknown, code: string): string {
  // The cast is safe because every code comes from `encodeMessages`.
  const [path, values] = JSON.parse(code) as MessageCode
  const message = path.reduce((group, key): unknown => Reflect.get(Object(group), key), text)
  return String(typeof message === 'function' ? message(values) : message)
}

/** Builds a mission's bets. The true state that a bet's `settle` describes must be a single message of `text`. */
export function defineBets<Text, S extends MissionTypes>(
  text: Text,
  createBets: (text: Text) => { readonly [id: string]: Bet<S> },
): { readonly [id: string]: MissionBet<S> } {
  const encoded = createBets(encodeMessages(text, []) as Text)
  return Object.fromEntries(
    Object.entries(createBets(text)).map(([id, bet]): [string, MissionBet<S>] => [
      id,
      {
        ...bet,
        settle: (truth, self, values) => (encoded[id] ?? bet).settle(truth, self, values),
        describeActual: code => formatCode(text, code),
      },
    ]),
  )
}
