// Reads the catalogues of all languages, and writes the modules that code imports as `#text/NAME`. See
// docs/decisions/30-text-is-data.md.

import { isUtf8 } from 'node:buffer'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { globSync } from 'tinyglobby'
import { isRightToLeft } from '#shared/i18n/direction.ts'
import { capitalize } from '#shared/i18n/format.ts'
import { compileCatalogue, declareEntry, membersOf } from './compile-catalogue.ts'
import type { CompiledCatalogue, Entry } from './compile-catalogue.ts'
import { callsFormatters } from './compile-message.ts'

export const LOCALES_DIRECTORY = join(import.meta.dirname, '../../shared/i18n/locales')
const GENERATED_DIRECTORY = join(LOCALES_DIRECTORY, '../generated')

export interface Catalogue {
  /** The file's path within a language's directory, without `.json`. */
  name: string
  english: Entry
  /** By language, English first. */
  translations: Map<string, CompiledCatalogue>
}

/** A message, file or directory of a translation that cannot be used. */
export interface Problem {
  /** Null for a directory that names no language. */
  language: string | null
  /** Names the file and the key, and says what was expected. */
  text: string
}

export interface Locales {
  /** The tags of the languages, English first. */
  languages: string[]
  catalogues: Catalogue[]
  problems: Problem[]
}

/** A language, with an optional script and region, as in BCP 47. */
const LANGUAGE_TAG = /^[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2}|-\d{3})?$/

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** Reads a JSON file, with or without a byte order mark. Throws an error that tells a translator where to look. */
function readJson(path: string): Entry {
  const bytes = readFileSync(path)
  if (!isUtf8(bytes)) throw new Error('Expected a file that is saved as UTF-8.')
  const source = new TextDecoder().decode(bytes)
  try {
    return JSON.parse(source)
  } catch (error) {
    const line = /\(line (\d+) column/.exec(String(error))?.[1]
    const hint = line && `Check the commas and quotes up to line ${line}.`
    throw new Error(`Expected valid JSON. ${hint ?? error}`, { cause: error })
  }
}

/** Returns the tag that a name such as `pt_BR` or `pt-br` stands for, or null if it is none. */
export function toLanguageTag(name: string): string | null {
  try {
    return Intl.getCanonicalLocales(name.replaceAll('_', '-')).find(tag => LANGUAGE_TAG.test(tag)) ?? null
  } catch {
    return null
  }
}

const catalogueNamesIn = (directory: string): string[] =>
  globSync('**/*.json', { cwd: directory })
    .map(file => file.slice(0, -'.json'.length))
    .toSorted()

/** Returns the name of each language's directory by its tag, English first, and adds the others to `problems`. */
function findLanguages(directory: string, problems: Problem[]): Map<string, string> {
  const folders = new Map([['en', 'en']])
  for (const folder of readdirSync(directory).toSorted()) {
    if (folder === 'en' || folder.startsWith('.')) continue
    const language = toLanguageTag(folder)
    const report = (expected: string) => problems.push({ language, text: `${folder}: Expected ${expected}.` })
    if (language === null) report("a directory with a language's tag as its name, such as de or pt-BR")
    else if (folders.has(language))
      report(`one directory for each language, but there is also ${folders.get(language)}`)
    else if (catalogueNamesIn(join(directory, folder)).length === 0) report('a readable directory with JSON files')
    else folders.set(language, folder)
  }
  return folders
}

/** Compiles one file of a translation. If it is absent or cannot be read, all its messages fall back to English. */
function compileTranslation(english: Entry, path: string, language: string): CompiledCatalogue {
  try {
    return compileCatalogue(english, existsSync(path) ? readJson(path) : undefined, language)
  } catch (error) {
    return { ...compileCatalogue(english, undefined, language), errors: [messageOf(error)] }
  }
}

/** Reads an English catalogue. Throws if it has an error, because there is nothing to fall back to. */
function readEnglish(directory: string, name: string): Catalogue {
  try {
    const english = readJson(join(directory, 'en', `${name}.json`))
    const compiled = compileCatalogue(english, english, 'en')
    if (compiled.errors.length > 0) throw new Error(compiled.errors.join('\n'))
    return { name, english, translations: new Map([['en', compiled]]) }
  } catch (error) {
    throw new Error(`en/${name}.json: ${messageOf(error)}`, { cause: error })
  }
}

/**
 * Reads and compiles every catalogue. Whatever is unusable in a translation is listed in `problems`, and English takes
 * its place. Only an error in English is thrown.
 */
export function readLocales(directory = LOCALES_DIRECTORY): Locales {
  const problems: Problem[] = []
  const names = catalogueNamesIn(join(directory, 'en'))
  const catalogues = names.map(name => readEnglish(directory, name))
  const folders = findLanguages(directory, problems)
  for (const [language, folder] of folders) {
    if (language === 'en') continue
    const report = (name: string, error: string) =>
      problems.push({ language, text: `${folder}/${name}.json: ${error}` })
    for (const name of catalogueNamesIn(join(directory, folder)))
      if (!names.includes(name)) report(name, 'Expected a file that English has.')
    for (const { name, english, translations } of catalogues) {
      const compiled = compileTranslation(english, join(directory, folder, `${name}.json`), language)
      translations.set(language, compiled)
      for (const error of compiled.errors) report(name, error)
    }
  }
  return { languages: [...folders.keys()], catalogues, problems }
}

const WARNED_PROBLEMS_MAX = 5

/** Returns the lines that warn of the first few problems, or '' if there are none. */
export function formatWarning(problems: readonly Problem[]): string {
  if (problems.length === 0) return ''
  const listed = problems.slice(0, WARNED_PROBLEMS_MAX).map(({ text }) => `  ${text.split('\n')[0]}\n`)
  const languages = [...new Set(problems.flatMap(({ language }) => language ?? []))]
  const advice =
    languages.length === 0 ? '' : `For the full list, run: npm run -s build:text -- ${languages.join(' ')}\n`
  return `Warning: parts of shared/i18n/locales cannot be used. English is shown in their place.\n${listed.join('')}${advice}`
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

/** Writes each catalogue's module and types, the languages and the warning. Leaves unchanged files untouched. */
export function writeModules({ languages, catalogues, problems }: Locales): void {
  const names = Object.fromEntries(languages.map(language => [language, nameOf(language)]))
  const loaders = catalogues.map(({ name }) => `'${name}': () => import('./${name}.js'),\n`)
  const files = new Map([
    [
      'languages.js',
      `export const LANGUAGES = ${JSON.stringify(names)}
export const RIGHT_TO_LEFT_LANGUAGES = ${JSON.stringify(languages.filter(isRightToLeft))}
`,
    ],
    [
      'languages.d.ts',
      `export declare const LANGUAGES: { readonly [language: string]: string }
export declare const RIGHT_TO_LEFT_LANGUAGES: readonly string[]
`,
    ],
    ['catalogues.js', `export const CATALOGUE_LOADERS = {\n${loaders.join('')}}\n`],
    [
      'catalogues.d.ts',
      `/** Loads a catalogue's module by its name. A built page cannot import this. */
export declare const CATALOGUE_LOADERS: {
  readonly [name: string]: () => Promise<{ texts: object; textsIn: (language: string) => object }>
}
`,
    ],
    // `setup.js` repeats the warning when it has nothing to build.
    ['warning.txt', formatWarning(problems)],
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
