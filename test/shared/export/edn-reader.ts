/**
 * An EDN parser for tests, independent of the writer. It supports only what a history needs. Map keys are stored as
 * text: keywords as `:name`, strings as JSON.
 */

export type Edn = null | boolean | number | Keyword | string | Edn[] | Map<string, Edn>
/** An EDN keyword, as distinct from a string. */
export class Keyword {
  readonly name: string
  constructor(name: string) {
    this.name = name
  }
}

const TOKEN = /[\s,]*(\{|\}|\[|\]|"(?:[^"\\]|\\.)*"|:[A-Za-z][\w-]*|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|nil|true|false|$)/y

/** Parses the single value in `text`. Throws on anything else. */
export function readEdn(text: string): Edn {
  TOKEN.lastIndex = 0
  const next = (): string => {
    const offset = TOKEN.lastIndex
    const match = TOKEN.exec(text)
    if (match === null) throw new Error(`no EDN at ${JSON.stringify(text.slice(offset, offset + 20))}`)
    return match[1] as string
  }
  const list = (close: string): Edn[] => {
    const items: Edn[] = []
    for (let token = next(); token !== close; token = next()) items.push(value(token))
    return items
  }
  const value = (token: string): Edn => {
    if (token === '{') {
      const items = list('}')
      if (items.length % 2 === 1) throw new Error('a map with a key without a value')
      const map = new Map<string, Edn>()
      for (let offset = 0; offset < items.length; offset += 2) {
        const key = ednToText(items[offset] as Edn)
        if (map.has(key)) throw new Error(`the key ${key} twice`)
        map.set(key, items[offset + 1] as Edn)
      }
      return map
    }
    if (token === '[') return list(']')
    if (token === 'nil') return null
    if (token === 'true' || token === 'false') return token === 'true'
    if (token.startsWith(':')) return new Keyword(token.slice(1))
    if (token.startsWith('"')) return JSON.parse(token) as string
    if (/^[-\d]/.test(token)) return Number(token)
    throw new Error(token === '' ? 'the text ends too early' : `${token} has no beginning`)
  }
  const result = value(next())
  if (next() !== '') throw new Error('more than one value')
  return result
}

/** Formats a value canonically, so that equal values give equal text. */
export function ednToText(value: Edn): string {
  if (value instanceof Keyword) return `:${value.name}`
  if (Array.isArray(value)) return `[${value.map(ednToText).join(' ')}]`
  if (value instanceof Map)
    return `{${[...value]
      .map(([key, item]) => `${key} ${ednToText(item)}`)
      .sort()
      .join(' ')}}`
  return JSON.stringify(value)
}
