// Builds a copy of the project that has one more language. Its messages are the English ones with an accent on every
// letter, so a word in plain letters on a screen comes from no catalogue.

import { exec } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { parse } from '@messageformat/parser'
import type { Select } from '@messageformat/parser'
import { globSync } from 'tinyglobby'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

/**
 * XA is Unicode's region for accented pseudo-locales. The language is Greek so that what `Intl` adds, such as the
 * conjunction of a list, has no plain letters either. For an unknown language it would be English.
 */
export const PSEUDO_LANGUAGE = 'el-XA'

const ACCENTED_ALPHABET = 'áḃçďéḟĝĥíĵķĺḿñóṗɋŕšţúṽŵẋýž'

/** Replaces every plain letter with an accented one. */
export const accent = (text: string): string =>
  text.replaceAll(/[a-z]/gi, letter => {
    const accented = ACCENTED_ALPHABET.charAt(letter.toLowerCase().charCodeAt(0) - 'a'.charCodeAt(0))
    return letter === letter.toLowerCase() ? accented : accented.toUpperCase()
  })

type Token = Select['cases'][number]['tokens'][number]

/** Writes a parsed message out again, with its literal text accented. */
const translateTokens = (tokens: readonly Token[]): string => tokens.map(translateToken).join('')

function translateToken(token: Token): string {
  switch (token.type) {
    case 'content':
      return accent(token.value).replaceAll("'", "''").replaceAll(/[{}]+/g, "'$&'")
    case 'octothorpe':
      return '#'
    case 'argument':
      return `{${token.arg}}`
    case 'function': {
      // Only the format `node` has words as its style.
      const styles = (token.param ?? []).map(({ ctx }) => (token.key === 'node' ? accent(ctx.text) : ctx.text))
      return `{${[token.arg, token.key, ...styles].join()}}`
    }
    case 'plural':
    case 'select':
    case 'selectordinal': {
      const cases = token.cases.map(({ key, tokens }) => `${key} {${translateTokens(tokens)}}`)
      return `{${token.arg}, ${token.type}, ${cases.join(' ')}}`
    }
  }
}

function translateEntry(key: string, entry: unknown): unknown {
  if (key.startsWith('@')) return undefined
  return typeof entry === 'string' ? translateTokens(parse(entry)) : entry
}

/** Copies the sources to `folder`, adds the directory of the pseudo-language, and builds the pages there. */
export async function buildWithPseudoLanguage(folder: string): Promise<void> {
  const sources = globSync(['*', '{client,scripts,server,shared}/**'], {
    cwd: REPO_ROOT,
    ignore: 'shared/i18n/generated',
  })
  for (const file of sources) cpSync(join(REPO_ROOT, file), join(folder, file))
  symlinkSync(join(REPO_ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction')

  const locales = join(folder, 'shared/i18n/locales')
  for (const file of globSync('**/*.json', { cwd: join(locales, 'en') })) {
    const english = readFileSync(join(locales, 'en', file), 'utf8')
    const path = join(locales, PSEUDO_LANGUAGE, file)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, JSON.stringify(JSON.parse(english, translateEntry)))
  }
  await promisify(exec)('npm run build:text && npm exec -- vite build', { cwd: folder })
}
