// Reads the catalogues of all languages, and writes the modules that code imports as `#text/NAME`. See
// docs/decisions/30-text-is-data.md.

import { isUtf8 } from 'node:buffer'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { globSync } from 'tinyglobby'
import { capitalize } from '#shared/i18n/format.ts'
import { compileCatalogue, declareEntry, membersOf } from './compile-catalogue.ts'
import type { CompiledCatalogue, Entry } from './compile-catalogue.ts'
import { callsFormatters } from './compile-message.ts'

export const LOCALES_DIRECTORY = join(import.meta.dirname, '../../../shared/i18n/locales')
const GENERATED_DIRECTORY = join(LOCALES_DIRECTORY, '../generated')

export interface Catalogue {
  /** The file's path within a language's directory, without `.json`. */
  name: string
  english: Entry
  /** By language, English first. */
  translations: Map<string, CompiledCatalogue>
}

export interface Locales {
  /** The names of the directories, English first. */
  languages: string[]
  catalogues: Catalogue[]
}

/** A language, with an optional script and region, as in BCP 47. */
const LANGUAGE_TAG = /^[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2}|-\d{3})?$/

/** Reads a JSON file, with or without a byte order mark. Throws an error that tells a translator where to look. */
function readJson(path: string): Entry {
  const bytes = readFileSync(path)
  if (!isUtf8(bytes)) throw new Error('Expected a file that is saved as UTF-8.')
  const source = new TextDecoder().decode(bytes)
  try {
    return JSON.parse(source)
  } catch (error) {
    // Node 20 gives only an offset.
    const offset = /at position (\d+)/.exec(String(error))?.[1]
    const hint =
      offset && `Check the commas and quotes up to line ${source.slice(0, Number(offset)).split('\n').length}.`
    throw new Error(`Expected valid JSON. ${hint ?? error}`, { cause: error })
  }
}

/** Reads and compiles every catalogue. Throws one error with a line for each problem, which names its file and key. */
export function readLocales(directory = LOCALES_DIRECTORY): Locales {
  const errors: string[] = []
  const namesIn = (language: string): string[] =>
    globSync('**/*.json', { cwd: join(directory, language) })
      .map(file => file.slice(0, -'.json'.length))
      .toSorted()

  function read(language: string, name: string): Entry | undefined {
    const path = join(directory, language, `${name}.json`)
    try {
      return existsSync(path) ? readJson(path) : undefined
    } catch (error) {
      return void errors.push(`${language}/${name}.json: ${error instanceof Error ? error.message : error}`)
    }
  }

  const names = namesIn('en')
  const languages = ['en']
  for (const language of readdirSync(directory).toSorted()) {
    if (language === 'en' || language.startsWith('.')) continue
    if (LANGUAGE_TAG.test(language)) languages.push(language)
    else errors.push(`${language}: Expected a directory with a language's tag as its name, such as de or pt-BR.`)
    for (const name of namesIn(language))
      if (!names.includes(name)) errors.push(`${language}/${name}.json: Expected a file that English has.`)
  }

  const catalogues = names.map(name => {
    const english = read('en', name)
    const translations = new Map<string, CompiledCatalogue>()
    for (const language of languages) {
      // Every translation would repeat an error in English.
      if (english === undefined || translations.get('en')?.errors.length) break
      const compiled = compileCatalogue(english, language === 'en' ? english : read(language, name), language)
      errors.push(...compiled.errors.map(error => `${language}/${name}.json: ${error}`))
      translations.set(language, compiled)
    }
    return { name, english: english ?? {}, translations }
  })
  if (errors.length > 0) throw new Error(`The catalogues in ${directory} have errors:\n${errors.join('\n')}`)
  return { languages, catalogues }
}

/** What a catalogue's module imports. */
export const MODULE_IMPORTS = `import { language } from '#language'
import { formattersFor } from '#shared/i18n/formatters.ts'
`

/** Returns the argument for a catalogue's code. Leaving out unneeded formatters keeps them out of the small scripts. */
export const formatterArgumentOf = ({ translations }: Catalogue): string =>
  [...translations.values()].some(({ code }) => callsFormatters(code)) ? 'formattersFor(language)' : ''

const moduleOf = (catalogue: Catalogue): string => `${MODULE_IMPORTS}const translations = {
${[...catalogue.translations].map(([language, { code }]) => `'${language}': ${code},`).join('\n')}
}
export const textsIn = language => translations[language](${formatterArgumentOf(catalogue)})
export const texts = /* @__PURE__ */ textsIn(language)
`

const typeNameOf = (name: string): string => `${name.split(/\W/).map(capitalize).join('')}Text`

/** Declares a type for the catalogue, such as `LeaseText`, and one for each of its top groups, such as `PlayText`. */
function declarationsOf({ name, english }: Catalogue): string {
  const type = typeNameOf(basename(name))
  const groups = (typeof english === 'string' ? [] : membersOf(english))
    .filter(([key, member]) => typeof member !== 'string' && /^[a-z]/i.test(key) && typeNameOf(key) !== type)
    .map(([key]) => `export type ${typeNameOf(key)} = ${type}['${key}']`)
  return `export type ${type} = ${declareEntry(english)}
${groups.join('\n')}
/** The messages in the page's language. Outside a browser they are English. */
export declare const texts: ${type}
/** Returns the messages in any language. A built page has only its own language, and cannot import this. */
export declare function textsIn(language: string): ${type}
`
}

/** Returns a language's name for itself, such as "Español". */
const nameOf = (language: string): string =>
  capitalize(new Intl.DisplayNames(language, { type: 'language' }).of(language) ?? language)

/** Writes each catalogue's module and its types, and the list of languages. Leaves unchanged files untouched. */
export function writeModules({ languages, catalogues }: Locales): void {
  const names = Object.fromEntries(languages.map(language => [language, nameOf(language)]))
  const files = new Map([
    ['languages.js', `export const LANGUAGES = ${JSON.stringify(names)}\n`],
    ['languages.d.ts', 'export declare const LANGUAGES: { readonly [language: string]: string }\n'],
  ])
  for (const catalogue of catalogues)
    files.set(`${catalogue.name}.js`, moduleOf(catalogue)).set(`${catalogue.name}.d.ts`, declarationsOf(catalogue))
  for (const [file, content] of files) {
    const path = join(GENERATED_DIRECTORY, file)
    mkdirSync(dirname(path), { recursive: true })
    if (!existsSync(path) || readFileSync(path, 'utf8') !== content) writeFileSync(path, content)
  }
  for (const file of globSync('**', { cwd: GENERATED_DIRECTORY }))
    if (!files.has(file)) rmSync(join(GENERATED_DIRECTORY, file))
}
