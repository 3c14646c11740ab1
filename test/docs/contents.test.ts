// Compares lists in the documents with the code that they describe.
import { describe, expect, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { faultTitle, labelledFaults } from '#shared/describe/faults.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { missionTopics, topics } from '#shared/lesson/topics.ts'
import { missions } from '#shared/missions/index.ts'
import { readFiles } from '../tidy/sources.ts'
import { codeBlocks, documentAt, documents, tableRows } from './documents.ts'

const isId = (cell = ''): boolean => /^`[\w-]+`$/.test(cell)
const captured = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, name = '']) => name)

test('README.md is at most 7 KB', () => expect(Buffer.byteLength(documentAt('README.md'))).toBeLessThanOrEqual(7_000))

test.each(['README.md', 'docs/instructors/curriculum.md'])(
  '%s numbers and names the topics as the course does',
  path => {
    const rows = tableRows(documentAt(path).replaceAll(/\[(.*?)\]\(.*?\)/g, '$1'))
    expect(rows.map(([number, name]) => `${number} ${name}\n`).join('')).toContain(
      topics.map(({ id }, index) => `${index + 1} ${topicHeading(id).name}\n`).join(''),
    )
  },
)

test("docs/instructors/missions.md has a section for each mission, under its topic's name and in course order", () => {
  const names = missionTopics.map(({ id }) => topicHeading(id).name)
  const headings = captured(documentAt('docs/instructors/missions.md'), /^## (.*)/gm)
  expect(headings.filter(heading => names.includes(heading))).toEqual(names)
})

test.each(Object.values(missions))(
  'docs/instructors/missions.md explains every invariant of $id',
  ({ scoring: { invariants } }) => {
    const testedMissions = documentAt('docs/instructors/missions.md')
    expect(Object.keys(invariants).filter(id => !testedMissions.includes(`\`${id}\``))).toEqual([])
  },
)

test('docs/instructors/faults.md lists every fault with its title and presets, those with a form first', () => {
  const rows = tableRows(documentAt('docs/instructors/faults.md')).filter(([, id]) => isId(id))
  expect(rows.map(([title, id, , presets]) => [title, id, presets])).toEqual(
    [...new Set([...Object.keys(labelledFaults), ...Object.keys(faultRegistry)])].map(id => [
      faultTitle(id),
      `\`${id}\``,
      labelledFaults[id]?.presets.map(preset => preset.title).join(' · '),
    ]),
  )
})

describe('docs/operators/configuration.md', () => {
  const documented = tableRows(documentAt('docs/operators/configuration.md'))
    .filter(([name]) => isId(name))
    .map(([name = '']) => name.slice(1, -1))
  const code = readFiles('{scripts,server,test}/**/*.{ts,js}', '*.config.ts', 'deploy/{compose.yaml,Caddyfile}')
    .filter(({ path }) => !path.startsWith('test/docs/'))
    .map(({ text }) => text)
    .join('\n')

  test('lists every environment variable that the code reads', () => {
    const read = captured(code, /(?:(?<!meta\.)\benv(?:\.|\[')|[vV]ariable(?::| =) '|\{\$)([A-Z][A-Z_]+)\b/g)
    expect(read).toContain('DATABASE_URL')
    expect(read.filter(name => !documented.includes(name))).toEqual([])
  })

  test('lists no variable that the code has dropped', () =>
    expect(documented.filter(name => !new RegExp(`\\b${name}\\b`).test(code))).toEqual([]))
})

describe('the commands in the documents', () => {
  const text = documents.map(document => document.text).join('\n')

  test('name npm scripts that exist', () => {
    const scripts = captured(text, /\bnpm run (?:-s )?([\w:]+)/g)
    expect(scripts).toContain('test:integration')
    expect(scripts.filter(script => !Object.hasOwn(manifest.scripts, script))).toEqual([])
  })

  // A block that only a Unix shell can run is marked `bash`, and its page says that it is for Linux.
  const blocks = documents.flatMap(document => codeBlocks(document.text).map(block => ({ ...block, document })))

  test('use no syntax that PowerShell 5.1 or Command Prompt lacks', () => {
    const lines = blocks.flatMap(({ language, code }) => (language === 'sh' ? code.split('\n') : []))
    expect(lines.filter(line => /['#$<\\;]|&&|\bcurl\b/.test(line.replaceAll(/"[^"$]*"/g, '')))).toEqual([])
  })

  test.each([
    ['are for a Unix shell', /^bash\n/, 'Linux'],
    ['set a variable', /^ *[A-Z_]+=\S+ npm/m, 'configuration.md#on-windows'],
  ])('that %s are on a page that says so', (_, pattern, notice) => {
    const pages = blocks.filter(({ language, code }) => pattern.test(`${language}\n${code}`)).map(it => it.document)
    expect(pages.filter(page => !page.text.includes(notice)).map(({ path }) => path)).toEqual([])
  })

  test('select tests that exist', () => {
    const files = readFiles('test/**/*.{test,soak}.ts').map(({ path }) => path)
    const filters = captured(text, /\bnpm (?:test|run (?:test:\w+|soak)) -- (\w[\w./-]*)/g)
    expect(filters).toContain('oldest')
    expect(filters.filter(filter => !/[A-Z]{2}/.test(filter) && !files.some(path => path.includes(filter)))).toEqual([])
  })
})
