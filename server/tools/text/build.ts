// `npm run build:text`: compiles the catalogues. With a language as its argument, it also lists what that language has
// not translated yet.

import { readLocales, writeModules } from './locales.ts'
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

try {
  const locales = readLocales()
  writeModules(locales)
  for (const language of process.argv.slice(2)) printProgress(locales, language)
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
