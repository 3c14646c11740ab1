// Finds the translated messages that have valid syntax, but would fail or show the wrong text.

import type { Argument, CompiledMessage } from './compile-message.ts'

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
export function checkTranslation(english: CompiledMessage, translation: CompiledMessage): void {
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
