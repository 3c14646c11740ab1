// `npm run build:text`: compiles the catalogues, and warns of what it cannot use in a translation. With languages as
// arguments it is the translator's check: it fails on any such problem, and lists what is not translated yet.

import { formatWarning, readLocales, toLanguageTag, writeModules } from './locales.ts'
import type { Locales } from './locales.ts'

/** The number of missing keys that are listed for each file. */
const LISTED_KEYS_MAX = 10

function printProgress({ languages, catalogues }: Locales, language: string): void {
  if (!languages.includes(language)) throw new Error(`Expected one of ${languages.join(', ')}, but got "${language}".`)
  let total = 0
  let translated = 0
  let untouchedFiles = 0
  for (const { name, translations } of catalogues) {
    const { messageCount = 0, missing = [] } = translations.get(language) ?? {}
    total += messageCount
    translated += messageCount - missing.length
    const keys = missing.slice(0, LISTED_KEYS_MAX).join(', ') + (missing.length > LISTED_KEYS_MAX ? ', …' : '')
    if (missing.length === messageCount) untouchedFiles++
    else if (missing.length > 0)
      console.log(`${language}/${name}.json lacks ${missing.length} of ${messageCount}: ${keys}`)
  }
  console.log(`${language} has ${translated} of ${total} messages. Files not begun: ${untouchedFiles}.`)
}

function checkLanguages(locales: Locales, languages: readonly string[]): void {
  const problems = locales.problems.filter(({ language }) => language === null || languages.includes(language))
  if (problems.length > 0) throw new Error(problems.map(({ text }) => text).join('\n'))
  for (const language of languages) printProgress(locales, language)
}

try {
  const locales = readLocales()
  writeModules(locales)
  const languages = process.argv.slice(2).map(name => toLanguageTag(name) ?? name)
  if (languages.length > 0) checkLanguages(locales, languages)
  else process.stderr.write(formatWarning(locales.problems))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
