// Compiles a catalogue: a JSON file of ICU messages, in groups and lists. English defines the keys and the arguments.
// A message without arguments becomes a string, and any other a function of one object. A string that depends on
// `player` is a getter. A key that starts with `@` describes its namesake to translators, as in the ARB format.

import { directionMarkOf, isRightToLeft } from '#shared/i18n/direction.ts'
import { ARGUMENT_TYPES, callsFormatters, compileMessage } from './compile-message.ts'
import type { Argument, CompiledMessage } from './compile-message.ts'

/** A message, a list or a group. */
export type Entry = string | Entry[] | { [key: string]: Entry }

export interface CompiledCatalogue {
  /** A function expression that takes a language's formatters and returns the messages. It refers to nothing else. */
  code: string
  messageCount: number
  /** The keys of the messages that fall back to English, such as `cards.wait`. */
  missing: string[]
  /** Each names a key and says what was expected. A translated entry with an error falls back to English. */
  errors: string[]
}

const pluralCategoriesOf = (language: string) => new Intl.PluralRules(language).resolvedOptions().pluralCategories
const ENGLISH_PLURALS = pluralCategoriesOf('en')

/** Returns the members of a group or a list, without the descriptions. */
export const membersOf = (entry: Exclude<Entry, string>): [string, Entry][] =>
  Object.entries(entry).filter(([key]) => !key.startsWith('@'))

const countMessages = (entry: Entry): number =>
  typeof entry === 'object' && entry !== null
    ? membersOf(entry).reduce((sum, [, member]) => sum + countMessages(member), 0)
    : 1

const formatKey = (key: string): string => (/^[a-z]\w*$/i.test(key) ? key : JSON.stringify(key))

function describeShape(entry: unknown): string {
  if (typeof entry === 'string') return 'a message'
  if (Array.isArray(entry)) return `a list of ${entry.length}`
  return typeof entry === 'object' && entry !== null ? 'a group' : String(entry)
}

/** Compiles a translation of the catalogue `english`. For English itself, pass it twice. */
export function compileCatalogue(english: Entry, translation: Entry | undefined, language: string): CompiledCatalogue {
  const plurals = pluralCategoriesOf(language)
  const missing: string[] = []
  const errors: string[] = []
  const marksDirection = isRightToLeft(language)
  /** The keys of the strings that must be formatted each time that they are read. */
  const getters = new Set<string>()

  function compileLeaf(source: string, translated: string | undefined, path: readonly string[]): string {
    const key = path.join('.')
    // Translation tools write an empty string for a message that is not translated yet.
    const isMissing = translated === undefined || (translated === '' && source !== '')
    if (isMissing) missing.push(key)
    const original = compileMessage(source, ENGLISH_PLURALS)
    const [text, categories] = isMissing || translated === source ? [source, ENGLISH_PLURALS] : [translated, plurals]
    const unmarked = text === source ? original : compileMessage(text, categories)
    checkTranslation(original, unmarked)
    const message = marksDirection ? compileMessage(text, categories, directionMarkOf(unmarked.literalText)) : unmarked
    if (original.args.size === 0) {
      if (!message.readsPlayer) return message.code
      if (/^\d*$/.test(path.at(-1) ?? '')) throw new Error('Expected {player} only in a message that has a name.')
      getters.add(key)
      return message.code
    }
    // English words need English plurals.
    return isMissing && callsFormatters(message.code) ? `(f=>a=>${message.code})(f.english())` : `a=>${message.code}`
  }

  function compileEntry(source: Entry, translated: Entry | undefined, path: readonly string[]): string {
    if (translated !== undefined && describeShape(translated) !== describeShape(source))
      throw new Error(`Expected ${describeShape(source)}, but got ${describeShape(translated)}.`)
    if (typeof source === 'string') return compileLeaf(source, translated?.toString(), path)
    if (typeof source !== 'object' || source === null) throw new Error(`Expected a message, but got ${source}.`)
    const translations = new Map(typeof translated === 'object' ? membersOf(translated) : [])
    for (const key of translations.keys())
      if (!Object.hasOwn(source, key)) errors.push(`${[...path, key].join('.')}: Expected a key that English has.`)
    const members = membersOf(source).map(([key, member]) => {
      const code = compileOrReport(member, translations.get(key), [...path, key])
      if (Array.isArray(source)) return code
      return getters.has([...path, key].join('.'))
        ? `get ${formatKey(key)}(){return ${code}}`
        : `${formatKey(key)}:${code}`
    })
    return Array.isArray(source) ? `[${members.join()}]` : `{${members.join()}}`
  }

  function compileOrReport(source: Entry, translated: Entry | undefined, path: readonly string[]): string {
    try {
      return compileEntry(source, translated, path)
    } catch (error) {
      errors.push(`${path.join('.')}: ${error instanceof Error ? error.message : error}`)
      return translated === undefined || translated === source ? '' : compileOrReport(source, undefined, path)
    }
  }

  const code = `f=>(${compileOrReport(english, translation, [])})`
  return { code, messageCount: countMessages(english), missing, errors }
}

function declareArgument([name, { kind, cases }]: [string, Argument]): string {
  const isNullable = kind !== 'choice' && cases.has('null')
  return `${name}: ${ARGUMENT_TYPES[kind]}${isNullable ? ' | null' : ''}`
}

/** Returns the TypeScript type of a valid English entry, with the descriptions and messages as doc comments. */
export function declareEntry(entry: Entry): string {
  if (Array.isArray(entry)) return `readonly [${entry.map(declareEntry).join(', ')}]`
  if (typeof entry === 'string') {
    const { args } = compileMessage(entry, ENGLISH_PLURALS)
    return args.size === 0 ? 'string' : `(values: { ${[...args].map(declareArgument).join('; ')} }) => string`
  }
  const members = membersOf(entry).map(([key, member]) => {
    const comment = [entry[`@${key}`], member].filter(part => typeof part === 'string').join('\n\n')
    return `/** ${comment.replaceAll('*/', '* /')} */\nreadonly ${formatKey(key)}: ${declareEntry(member)}`
  })
  return `{\n${members.join('\n')}\n}`
}

// Finds the translated messages that have valid syntax, but would fail or show the wrong text.

/** The formats that convert milliseconds. */
const TIME_FORMATS = ['seconds', 'clock']

/** What is shown as it is written, unless the English message has it too. */
const MARKUP: readonly [pattern: RegExp, advice: string][] = [
  [/\*\*/, 'Only a message that has bold text in English can have any.'],
  [/<\/?[a-z]+ ?\/?>|&#?\w+;/i, 'A message is not HTML.'],
  [/\\n/, 'A new line has one backslash.'],
  [/%(\d\$)?[sd]\b/, 'An argument is a name in braces.'],
]

const printsTime = ({ formats }: Argument): boolean => TIME_FORMATS.some(format => formats.has(format))

function checkUse(name: string, passed: Argument, { kind, cases }: Argument): void {
  if (
    (kind === 'list') !== (passed.kind === 'list') ||
    (passed.kind === 'boolean' && (kind === 'number' || kind === 'text'))
  )
    throw new Error(`Expected {${name}} to be used as a ${passed.kind}, but it is used as a ${kind}.`)
  const isOnlyChosenBy = passed.kind === 'choice' || passed.kind === 'boolean'
  const known = passed.kind === 'boolean' ? ['true', 'false'] : [...passed.cases]
  const unknown = [...cases].find(key => !known.includes(key))
  if (isOnlyChosenBy && known.length > 0 && unknown !== undefined)
    throw new Error(`Expected the cases ${known.join(', ')} or other for {${name}}, but got "${unknown}".`)
}

function checkPrinting(name: string, passed: Argument, used: Argument): void {
  if (used.formats.size === 0) return
  if (passed.cases.has('null') && !used.cases.has('null'))
    throw new Error(`Expected the case "null" for {${name}}, as in English, because it may have no value.`)
  if (printsTime(passed) && !printsTime(used))
    throw new Error(`Expected {${name}, seconds} or {${name}, clock}, as in English, because it is in milliseconds.`)
  if (printsTime(used) && !printsTime(passed)) throw new Error(`Expected {${name}} not to be formatted as a time.`)
}

function checkText(english: CompiledMessage, { literalText }: CompiledMessage): void {
  for (const [pattern, advice] of MARKUP) {
    const found = pattern.exec(literalText)?.[0]
    if (found !== undefined && !pattern.test(english.literalText)) throw new Error(`Expected no "${found}". ${advice}`)
  }
  if (literalText.split('**').length % 2 === 0) throw new Error('Expected ** both before and after bold text.')
  const hasNumber = [...english.args.values()].some(({ kind }) => kind === 'number')
  if (hasNumber && literalText.includes('#') && !english.literalText.includes('#'))
    throw new Error('Expected # only inside a plural, and not after a straight apostrophe. It would not show a number.')
}

/** Throws an error that says what was expected if a translation cannot take the place of the English message. */
function checkTranslation(english: CompiledMessage, translation: CompiledMessage): void {
  for (const [name, used] of translation.args) {
    const passed = english.args.get(name)
    if (passed === undefined) {
      const names = [...english.args.keys()].map(known => `{${known}}`).join(', ')
      throw new Error(`Expected ${names === '' ? 'no arguments' : `only ${names}`}, as in English, but got {${name}}.`)
    }
    checkUse(name, passed, used)
    checkPrinting(name, passed, used)
  }
  checkText(english, translation)
}
