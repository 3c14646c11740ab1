// Text that is stored before its language is known. The code that produces it runs in a pseudo-language, like
// MediaWiki's qqx: each message formats to a token with its key and arguments. That code may join and compare formatted
// text, and pass it to other messages, but must not measure, cut or capitalise it. See docs/contributors/text.md.

import { mapValues } from '../util/map-values.ts'

/** The catalogue's name and the path within it, as in `story.headings.fault`, and the message's arguments. */
interface CodedMessage {
  key: string
  values?: Group
}

/** A string that contained messages. The other parts are values and punctuation. */
interface CodedText {
  $text: readonly (string | CodedMessage)[]
}

/** Plain JSON in which any string may be coded. */
export type WithCodedText<T> = string extends T ? T | CodedText : { readonly [K in keyof T]: WithCodedText<T[K]> }

type Group = { [key: string]: unknown }

/** A token is the JSON of a `CodedMessage` between two of these private-use characters. */
const DELIMITER = '\uE000'

const isGroup = (value: unknown): value is Group => typeof value === 'object' && value !== null
const isCoded = (value: unknown): value is CodedText => isGroup(value) && '$text' in value
const memberOf = (group: unknown, key: string): unknown => (isGroup(group) ? group[key] : undefined)
const toToken = (message: CodedMessage): string => DELIMITER + JSON.stringify(message) + DELIMITER

function mapMembers(value: unknown, map: (member: unknown, key: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((member, index) => map(member, String(index)))
  return isGroup(value) ? mapValues(value, map) : value
}

function encode(value: unknown): unknown {
  if (typeof value !== 'string' || !value.includes(DELIMITER)) return mapMembers(value, encode)
  const parts = value.split(DELIMITER).map((part, index) => (index % 2 === 0 ? part : JSON.parse(part)))
  return { $text: parts.filter(part => part !== '') }
}

/** Returns the arguments that any translation reads. Callers often pass a whole fact or state. */
function usedValuesOf(translations: readonly unknown[], values: Group): Group {
  const used: Group = {}
  const watched = new Proxy(values, { get: (_, name: string) => (used[name] = values[name]) })
  for (const message of translations) if (typeof message === 'function') message(watched)
  // JSON has neither value, and a message treats its name alike.
  return mapValues(used, value => (value === undefined || value === Infinity ? String(value) : encode(value)))
}

/** Returns a catalogue, or its entry at `key`, in the pseudo-language. `translations` has it in every real language. */
export function toPseudoLanguage(key: string, translations: readonly unknown[]): unknown {
  const [first] = translations
  if (typeof first === 'string') return translations.every(text => text === '') ? '' : toToken({ key })
  if (typeof first === 'function')
    return (values: Group) => toToken({ key, values: usedValuesOf(translations, values) })
  const membersAt = (name: string) => translations.map(group => memberOf(group, name))
  return mapMembers(first, (_, name) => toPseudoLanguage(`${key}.${name}`, membersAt(name)))
}

/** Replaces the tokens in plain JSON with codes and values. Text in a real language stays as it is. */
export const toCodedText = <T>(value: T): WithCodedText<T> => encode(value) as WithCodedText<T>

/**
 * Formats all coded text in `coded` with `catalogues`, by name. Half a sentence could be false, so a text of which any
 * message or argument no longer exists is replaced whole, with the `fallback` for the field that holds it.
 */
export function formatCodedText<T>(coded: WithCodedText<T>, catalogues: Group, fallback: (field: string) => string): T {
  function formatMessage({ key, values = {} }: CodedMessage): string {
    const message = key.split('.').reduce(memberOf, catalogues)
    if (typeof message === 'string') return message
    if (typeof message !== 'function') throw new Error(`There is no message ${key}.`)
    function get(_: Group, name: string): unknown {
      if (!Object.hasOwn(values, name)) throw new Error(`The argument ${name} of ${key} was not stored.`)
      return formatOrThrow(values[name])
    }
    return message(new Proxy({}, { get }))
  }
  function formatOrThrow(value: unknown): unknown {
    if (!isCoded(value)) return mapMembers(value, formatOrThrow)
    return value.$text.map(part => (typeof part === 'string' ? part : formatMessage(part))).join('')
  }
  function format(value: unknown, field: string): unknown {
    if (!isCoded(value)) return mapMembers(value, format)
    try {
      return formatOrThrow(value)
    } catch {
      return fallback(field)
    }
  }
  return format(coded, '') as T
}
