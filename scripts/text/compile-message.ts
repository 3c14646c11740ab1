// Compiles one ICU message (https://unicode-org.github.io/icu/userguide/format_parse/messages/) to JavaScript. The
// code reads its arguments from `a`, and calls the functions of `shared/i18n/formatters.ts` on `f`.

import { parse } from '@messageformat/parser'
import type { FunctionArg, PluralCategory, Select } from '@messageformat/parser'
import { directionMarkOf } from '#shared/i18n/direction.ts'
import { CLOCK_STYLES, SECONDS_STYLES } from '#shared/i18n/format.ts'
import { LIST_STYLES, NUMBER_STYLES } from '#shared/i18n/formatters.ts'
import { YOU } from '#shared/i18n/viewpoint.ts'

type Token = Select['cases'][number]['tokens'][number]

/** What a message needs an argument to be, as a TypeScript type. A later kind is more specific than an earlier one. */
export const ARGUMENT_TYPES = {
  choice: 'string | number | boolean | null',
  boolean: 'boolean',
  text: 'string | number',
  number: 'number',
  list: 'readonly (string | number)[]',
} as const
type ArgumentKind = keyof typeof ARGUMENT_TYPES

export interface Argument {
  kind: ArgumentKind
  /** The cases that a `select` names, apart from `other`. */
  cases: Set<string>
  /** How it is printed: the name of a format, or `plain`. */
  formats: Set<string>
}

export interface CompiledMessage {
  /** An expression whose value is the text. */
  code: string
  /** The arguments that the caller passes. */
  args: Map<string, Argument>
  /** Whether it reads the argument `player`, which `shared/i18n/viewpoint.ts` supplies. */
  readsPlayer: boolean
  /** The text of all cases, with spaces for the arguments. */
  literalText: string
}

/** A format without `styles` takes any words as its style. */
const FORMATS: { readonly [format: string]: { kind: ArgumentKind; styles?: readonly string[] } } = {
  number: { kind: 'number', styles: Object.keys(NUMBER_STYLES) },
  seconds: { kind: 'number', styles: SECONDS_STYLES },
  clock: { kind: 'number', styles: CLOCK_STYLES },
  list: { kind: 'list', styles: LIST_STYLES },
  node: { kind: 'text' },
  nodes: { kind: 'list', styles: LIST_STYLES },
}

/** Returns whether a sentence starts after `token`. `startsSentence` says whether one started before it. */
const startsSentenceAfter = (token: Token, startsSentence: boolean): boolean =>
  token.type === 'content' && (/[.?!] [*¿¡]*$/.test(token.value) || (startsSentence && /^[*¿¡]*$/.test(token.value)))

/** Returns whether compiled code may need `f`. */
export const callsFormatters = (code: string): boolean => /\bf\.\w+\(/.test(code)

const specificity = (kind: ArgumentKind): number => Object.keys(ARGUMENT_TYPES).indexOf(kind)

/**
 * Compiles a message. `pluralCategories` are those of its language. Throws an error that says what was expected if the
 * message is not valid. `directionMark` is put wherever a browser looks for a first letter: after `**`, after a line
 * break, and at the start unless a letter of that direction is there.
 */
export function compileMessage(
  source: string,
  pluralCategories: PluralCategory[],
  directionMark = '',
): CompiledMessage {
  const args = new Map<string, Argument>()
  let literalText = ''
  let readsPlayer = false

  function useArgument(name: string, kind: ArgumentKind, cases: readonly string[] = []): string {
    if (!/^[a-z]\w*$/i.test(name)) throw new Error(`Expected an argument name such as {node}, but got {${name}}.`)
    if (name === 'player') {
      if (specificity(kind) > specificity('text') || cases.some(key => key !== YOU))
        throw new Error(`Expected {player} to be printed, or to select between "${YOU}" and "other".`)
      readsPlayer = true
      return 'f.player()'
    }
    const known = args.get(name) ?? { kind, cases: [], formats: new Set<string>() }
    args.set(name, {
      kind: specificity(kind) > specificity(known.kind) ? kind : known.kind,
      cases: new Set([...known.cases, ...cases]),
      formats: known.formats,
    })
    return `a.${name}`
  }

  function printArgument(name: string, kind: ArgumentKind, format = 'plain'): string {
    const value = useArgument(name, kind)
    args.get(name)?.formats.add(format)
    return value
  }

  function compileText(name: string): string {
    const value = printArgument(name, 'text')
    return directionMark === '' ? value : `f.isolate(${value})`
  }

  function compileContent(text: string): string {
    if (/[{}｛｝]/.test(text))
      throw new Error(
        `Expected no brace in the text, but it would show "${text}". Check the braces, and write ’ for an apostrophe next to one.`,
      )
    literalText += `${text} `
    return text.replaceAll(/\*\*|\n/g, `$&${directionMark}`).replaceAll(/[`\\$]/g, '\\$&')
  }

  function compileFormat({ arg, key, param }: FunctionArg, startsSentence: boolean): string {
    const format = Object.hasOwn(FORMATS, key) ? FORMATS[key] : undefined
    if (format === undefined)
      throw new Error(`Expected one of ${Object.keys(FORMATS).join(', ')}, plural or select, but got "${key}".`)
    const value = printArgument(arg, format.kind, key)
    const style = param?.map(({ ctx }) => ctx.text.trim()).join('')
    if (style !== undefined && format.styles?.includes(style) === false)
      throw new Error(`Expected one of the styles ${format.styles.join(', ')} for ${key}, but got "${style}".`)
    if (key === 'node') return `f.node(${value},${JSON.stringify(style ?? '')},${startsSentence})`
    if (key === 'nodes') return `f.nodes(${value},"${style ?? 'and'}",${startsSentence})`
    return style === undefined ? `f.${key}(${value})` : `f.${key}(${value},"${style}")`
  }

  function compileChoice(
    { type, arg, cases, pluralOffset }: Select,
    outerCount: string,
    startsSentence: boolean,
  ): string {
    if (type === 'selectordinal' || pluralOffset !== undefined)
      throw new Error(`Expected a select, or a plural without an offset, for {${arg}}.`)
    const other = cases.find(({ key }) => key === 'other')
    if (other === undefined) throw new Error(`Expected the case "other" for {${arg}}.`)
    if (new Set(cases.map(({ key }) => key)).size < cases.length)
      throw new Error(`Expected each case of {${arg}} only once.`)
    const isExact = (key: string): boolean => key.startsWith('=')
    // An exact number takes precedence over its plural category.
    const named = cases.filter(one => one !== other).toSorted((a, b) => Number(isExact(b.key)) - Number(isExact(a.key)))
    const keys = named.map(({ key }) => key)
    const isBoolean = keys.includes('true') || keys.includes('false')
    const value =
      type === 'plural' ? useArgument(arg, 'number') : useArgument(arg, isBoolean ? 'boolean' : 'choice', keys)
    const count = type === 'plural' ? arg : outerCount
    const test = (key: string): string =>
      isExact(key) ? `${value}==${Number(key.slice(1))}` : `f.${type}(${value})=="${key}"`
    const branches = named.map(({ key, tokens }) => `${test(key)}?${compileTokens(tokens, count, startsSentence)}:`)
    return branches.join('') + compileTokens(other.tokens, count, startsSentence)
  }

  /** `count` is the argument for which `#` stands. */
  function compileTokens(tokens: readonly Token[], count: string, startsSentence: boolean): string {
    let isFirstWordNext = startsSentence
    const parts = tokens.map(token => {
      const isFirstWord = isFirstWordNext
      isFirstWordNext = startsSentenceAfter(token, isFirstWord)
      if (token.type === 'content') return compileContent(token.value)
      if (token.type === 'octothorpe') return `\${f.count(${printArgument(count, 'number')})}`
      if (token.type === 'argument') return `\${${compileText(token.arg)}}`
      return `\${${token.type === 'function' ? compileFormat(token, isFirstWord) : compileChoice(token, count, isFirstWord)}}`
    })
    return `\`${parts.join('')}\``
  }

  const code = compileTokens(parse(source, { cardinal: pluralCategories }), '', true)
  const needsMark = directionMark !== '' && directionMarkOf(source.charAt(0)) !== directionMark
  return { code: needsMark ? `"${directionMark}"+${code}` : code, args, readsPlayer, literalText }
}
