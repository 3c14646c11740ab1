// The functions that compiled messages call. `Intl` differs between engines, so their results are for display only.

import { capitalize, formatClock, formatSeconds } from './format.ts'
import type { ClockStyle, SecondsStyle } from './format.ts'
import { nameOfNode } from './node-names.ts'
import { currentPlayer } from './viewpoint.ts'

/** The styles of `{value, number, STYLE}`, as ICU names them. */
export const NUMBER_STYLES = {
  integer: { maximumFractionDigits: 0 },
  '::.#': { maximumFractionDigits: 1 },
  '::.0': { minimumFractionDigits: 1, maximumFractionDigits: 1 },
  '::.##': { maximumFractionDigits: 2 },
} as const

/** The styles of `{items, list, STYLE}`: `A, B and C`; `A, B or C`; `A, B, C`. */
export const LIST_STYLES = ['and', 'or', 'commas'] as const

/** How many characters of a line on the decision card a list of names may take. */
const NAMED_LIST_LENGTH_MAX = 56

interface Formatters {
  /** Returns a number's plural category, such as `one`. */
  plural(count: number): string
  /** Returns the case that a value selects. A case cannot contain a hyphen, so it has an underscore instead. */
  select(value: unknown): string
  /** Formats the `#` of a plural. */
  count(count: number): string
  /** Replaces the point in a formatted number with the language's decimal mark. */
  withDecimalMark(digits: string): string
  number(value: number, style?: keyof typeof NUMBER_STYLES): string
  /** Formats milliseconds as a number of seconds, without the unit. */
  seconds(ms: number, style?: SecondsStyle): string
  /** Formats milliseconds as a time within a round. */
  clock(ms: number, style?: ClockStyle): string
  list(items: readonly (string | number)[], style?: (typeof LIST_STYLES)[number]): string
  /** Returns a node's name within `withNodeNames`, and otherwise its letter after `noun`, such as `Node`. */
  node(id: string | number, noun: string, startsSentence: boolean): string
  /** Like `list`, with names within `withNodeNames`. If they do not all fit, the last nodes keep their letters. */
  nodes(ids: readonly (string | number)[], style: (typeof LIST_STYLES)[number], startsSentence: boolean): string
  /** Returns the argument `player`: see `viewpoint.ts`. */
  player(): string
  /** Lets a phrase keep its own direction within a message. Single words stay together, as in `x = 1`. */
  isolate(value: string | number): string
  /** Returns the formatters for a message that falls back to English. */
  english(): Formatters
}

/** Creating an `Intl` object takes far longer than using it. */
function memoize<Key, Value>(create: (key: Key) => Value): (key: Key) => Value {
  const cached = new Map<Key, Value>()
  return key => {
    const value = cached.get(key) ?? create(key)
    cached.set(key, value)
    return value
  }
}

/** The English catalogues are British, and have no comma before "and". */
const REGIONAL_LOCALES: { readonly [language: string]: string } = { en: 'en-GB' }

const pluralRules = /* @__PURE__ */ memoize((locale: string) => new Intl.PluralRules(locale))
const decimalMark = /* @__PURE__ */ memoize((locale: string) =>
  (0.5).toLocaleString(locale, { numberingSystem: 'latn' }).charAt(1),
)

/** Returns the formatters of a language, given its BCP 47 tag. */
export const formattersFor = /* @__PURE__ */ memoize((language: string): Formatters => {
  const locale = REGIONAL_LOCALES[language] ?? language
  const numberFormat = memoize((options?: Intl.NumberFormatOptions) => new Intl.NumberFormat(locale, options))
  const listFormat = memoize((type: Intl.ListFormatType) => new Intl.ListFormat(locale, { type }))
  const withDecimalMark = (digits: string): string => digits.replace('.', () => decimalMark(locale))
  const list: Formatters['list'] = (items, style) => {
    // Class lists have names such as "Okafor, Ben".
    if (style === 'commas') return items.join(items.some(item => String(item).includes(', ')) ? '; ' : ', ')
    return listFormat(style === 'or' ? 'disjunction' : 'conjunction').format(items.map(String))
  }
  const node: Formatters['node'] = (id, noun, startsSentence) => {
    const name = nameOfNode(id)
    if (name === undefined) return noun === '' ? String(id) : `${noun} ${id}`
    // A message that begins with a lower-case noun continues another sentence.
    return (noun === '' ? startsSentence : noun === capitalize(noun)) ? capitalize(name) : name
  }
  return {
    plural: count => pluralRules(locale).select(count),
    select: value => String(value).replaceAll('-', '_'),
    count: count => withDecimalMark(String(count)),
    withDecimalMark,
    number: (value, style) => numberFormat(style && NUMBER_STYLES[style]).format(value),
    seconds: (ms, style) => withDecimalMark(formatSeconds(ms, style)),
    clock: (ms, style = 'm:ss') => formatClock(ms, style),
    list,
    node,
    nodes(ids, style, startsSentence) {
      const withNames = (count: number): string => {
        const items = ids.map((id, index) => (index < count ? node(id, '', startsSentence && index === 0) : id))
        const text = list(items, style)
        return text.length > NAMED_LIST_LENGTH_MAX && count > 1 ? withNames(count - 1) : text
      }
      return withNames(ids.length)
    },
    player: currentPlayer,
    isolate: value => (String(value).includes(' ') ? `\u2068${value}\u2069` : String(value)),
    english: () => formattersFor('en'),
  }
})
