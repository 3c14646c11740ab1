// Checks the files and identifiers that the contributors' pages name in backticks. A page may also name what its own
// code blocks contain, and what it lists in a comment `<!-- not in the code: NAME NAME -->`.
import { posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { listFiles, readFiles } from '../tidy/sources.ts'
import type { SourceFile } from '../tidy/sources.ts'
import { codeBlocks, documents, prose, tableRows } from './documents.ts'

const pages = documents.filter(({ path }) => /^(docs\/(contributors|decisions)\/|\.github\/CONTRIBUTING)/.test(path))
const paths = listFiles('{client,deploy,docs,scripts,server,shared,test,.ci,.github}/**', '*').map(path => `/${path}`)

const wordsIn = (text: string): string[] => text.match(/[A-Za-z_$][\w$]*/g) ?? []
/** A comment can be as stale as a page, so it is no evidence that a name exists. */
const withoutComments = (code: string): string => code.replaceAll(/^\s*\/\*[^]*?\*\/|(^|\s)\/\/ .*/gm, '')

const wordsByFile = new Map(
  readFiles(
    '{client,scripts,server,shared,test}/**/*.{ts,tsx,js,css,html}',
    'shared/i18n/locales/en/**',
    '{*.config.ts,package.json,tsconfig.json,.github/workflows/*}',
    '!test/docs/names.test.ts',
  ).map(({ path, text }) => [path, new Set(wordsIn(withoutComments(text)))]),
)
const allWords = new Set([...wordsByFile.values()].flatMap(words => [...words]))

const FILE = /^[\w./-]*\w\.(tsx?|js|jsonc?|css|html|md|ya?ml)$/
/** A name, a chain of members or a call, such as `Round.act` or `replay(mission, recording)`. It captures the chain. */
const IDENTIFIER = /^([A-Za-z_$][\w$]*(?:\.[A-Za-z_$][\w$]*)*)(?:\(.*\))?$/
/** Stands for what the reader chooses, as in `shared/missions/NAME/index.ts`. */
const PLACEHOLDER = /\b(NAME|NUMBER|ID|KIND|PART|PATH|MISSION|LANGUAGE)\b/

const identifiersIn = (span: string): string[] => (FILE.test(span) ? [] : wordsIn(IDENTIFIER.exec(span)?.[1] ?? ''))
const spansIn = (text: string): string[] => [...text.matchAll(/`([^`]+)`/g)].map(([, span = '']) => span)

/** Lists each name that a page places in a file: as a link's text, as "`name` in FILE", or in the file's table row. */
function placedNames(page: SourceFile): { span: string; path: string }[] {
  const text = prose(page)
  const resolve = (link: string): string => posix.join(posix.dirname(page.path), link)
  const links = [
    ...text.matchAll(/\[`([^`]+)`\]\(([^)#]+)\)/g),
    ...text.matchAll(/`([^`]+)`\s+in\s+\[`[^`]+`\]\(([^)#]+)\)/g),
  ]
  return [
    ...links.map(([, span = '', link = '']) => ({ span, path: resolve(link) })),
    ...[...text.matchAll(/`([^`]+)`\s+in\s+`([^`]+)`/g)].map(([, span = '', path = '']) => ({ span, path })),
    ...tableRows(text).flatMap(([first = '', ...others]) => {
      const [path = '', ...names] = spansIn(first)
      return [...names, ...spansIn(others.join())].map(span => ({ span, path }))
    }),
  ]
}

/** Returns what a page names although it does not exist, or not where the page says. */
function findStaleNames(page: SourceFile): string[] {
  const declared = /<!-- not in the code: ([^]*?)-->/.exec(page.text)?.[1]?.split(/\s+/) ?? []
  const examples = new Set([...declared, ...codeBlocks(page.text).flatMap(({ code }) => wordsIn(code))])
  const isChecked = (span: string): boolean => !PLACEHOLDER.test(span) && !declared.includes(span)
  const lacks = (words: ReadonlySet<string>, span: string): boolean =>
    identifiersIn(span).some(word => !words.has(word) && !examples.has(word))

  const missing = spansIn(prose(page))
    .filter(isChecked)
    .filter(span =>
      FILE.test(span) ? !paths.some(path => path.endsWith(posix.join('/', span))) : lacks(allWords, span),
    )
  const misplaced = placedNames(page)
    .filter(({ span, path }) => {
      const words = wordsByFile.get(path)
      if (words === undefined || !isChecked(span)) return false
      return lacks(words, span) && !path.includes(span)
    })
    .map(({ span, path }) => `${span} in ${path}`)
  return [...new Set([...missing, ...misplaced])]
}

test.each(pages)('$path names only files and identifiers that exist', page => expect(findStaleNames(page)).toEqual([]))

describe('a page is reported', () => {
  const node = 'shared/sim/node/node.ts'
  test.for([
    ['for a missing file', '`gone.ts`, `node/node.ts` and `NAME.ts`', 'gone.ts'],
    ['for a missing identifier', '`Round.actTwice(seat)` and `Round.act`', 'Round.actTwice(seat)'],
    ['for a name in another file than it says', `\`deliver\` in [\`node.ts\`](../${node})`, `deliver in ${node}`],
    ["for a link to a file that lacks the link's name", `[\`SeatView\`](../${node})`, `SeatView in ${node}`],
    ["for a name that its row's file lacks", `| \`${node}\` | Change \`SeatView\` |`, `SeatView in ${node}`],
  ] as const)('%s', ([, text, name]) => expect(findStaleNames({ path: 'docs/planted.md', text })).toEqual([name]))
})
