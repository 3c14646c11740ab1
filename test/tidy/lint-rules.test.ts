// Runs the real linter, with the real configuration, on a temporary tree of files that break or follow its rules.
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { normalizePath } from 'vite'
import { beforeAll, describe, expect, test } from 'vitest'
import config from '../../oxlint.config.ts'
import { temporaryFolder } from '../helpers/cleanup.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'

type Case = [directory: string, code: string, rule: string | null]

const IMPORT = 'no-restricted-imports'
const cases: Case[] = [
  ['shared/sim/engine', `import '../../faults/index.ts'`, IMPORT],
  ['shared/sim/engine', `import '../node/node.ts'`, IMPORT],
  ['shared/sim/model', `export type { Round } from '../simulation.ts'`, IMPORT],
  ['shared/sim/engine', `import 'zod'`, IMPORT],
  ['shared/analysis', `import '../export/json.ts'`, IMPORT],
  ['shared/faults/network', `export type { S } from '../../missions/registry.ts'`, IMPORT],
  ['shared/consistency', `export { a } from '../invariants/terms.ts'`, IMPORT],
  ['shared/invariants/consensus', `export * from '../../missions/registry.ts'`, IMPORT],
  ['shared/missions/election', `import '../../faults/index.ts'`, IMPORT],
  ['shared/recording', `import '../../server/store/types.ts'`, IMPORT],
  ['shared/recording', `import '../missions/registry.ts'`, IMPORT],
  ['client/model', `import '#shared/missions/index.ts'`, IMPORT],
  ['shared/missions/election', `import './play/cards.ts'`, IMPORT],
  ['shared/missions/election', `export type { PlayText } from '#text/missions/election'`, IMPORT],
  ['shared/missions/election/play', `export { texts } from '#text/missions/election'`, IMPORT],
  ['shared/missions/election/play', `export type { PlayText } from '#text/missions/election'`, null],
  ['shared/faults', `import '#text/faults'`, IMPORT],
  ['shared/recording', `import 'node:fs'`, IMPORT],
  ['shared/recording', `import '#server/store/types.ts'`, IMPORT],
  ['shared/analysis', `import '#shared/export/json.ts'`, IMPORT],
  ['client/model', `import '#server/main.ts'`, IMPORT],
  ['server/store', `import '../../shared/wire/work.ts'`, IMPORT],
  ['server/http', `import '#scripts/text/locales.ts'`, IMPORT],
  ['server/stories', `import '../coursework/roster.ts'`, IMPORT],
  ['server/store', `import '../class/context.ts'`, IMPORT],
  ['server/round', `import 'node:zlib'`, IMPORT],
  ['server/class/commands', `import '../../infra/secrets.ts'`, IMPORT],
  ['server/http', `import '../start.ts'`, IMPORT],
  ['server', `await import('../client/api/http.ts')`, IMPORT],
  ['client/room', `import '../../server/main.ts'`, IMPORT],
  ['client/storage', `import '../api/http.ts'`, IMPORT],
  ['client/model/replay', `import '../../components/index.ts'`, IMPORT],
  ['shared/missions/election', `import '../../invariants/terms.ts'\nimport './rules.ts'`, null],
  ['shared/invariants/replication', `import '../../consistency/model.ts'`, null],
  ['shared/sim', `import './node/node.ts'`, null],
  ['server', `import '#shared/recording/format.ts'\nimport 'node:fs'\nimport 'express'`, null],
  // `server/store/coursework` is not the layer `server/coursework`.
  ['server/store/sql', `import '../coursework/types.ts'`, null],
  ...['Date.now()', 'new Date()', 'setTimeout(() => {}, 1)', 'performance.now()', 'process.env'].flatMap(
    (code): Case[] => [
      ['shared/missions/election', `export const a = ${code}`, 'no-restricted-globals'],
      ['server', `export const a = ${code}`, null],
    ],
  ),
  ...['Math.random()', 'Math.log(3)', 'Math.sqrt(3)'].map((code): Case => [
    'shared/sim',
    `export const a = ${code}`,
    'no-restricted-properties',
  ]),
  ['test', `import { test } from 'vitest'\ntest.only('a', () => {})`, 'no-focused-tests'],
  ['test', `import { test } from 'vitest'\ntest.skip('a', () => {})`, 'no-disabled-tests'],
  ['test', `import { test } from 'vitest'\ntest.todo('a')`, 'warn-todo'],
  ['test', `import { test } from 'vitest'\ntest.skipIf(process.platform === 'win32')('a', () => {})`, null],
]

const pathOf = (directory: string, index: number): string =>
  `${directory}/case-${index}${directory === 'test' ? '.test' : ''}.ts`

const tree: Record<string, string> = {
  ...Object.fromEntries(cases.map(([directory, code], index) => [pathOf(directory, index), code])),
  'server/first.ts': `import type { B } from './second.ts'\nexport type A = B[]`,
  'server/second.ts': `import type { A } from './first.ts'\nexport type B = { a: A }`,
  'server/long.ts': `${'console.log(1)\n'.repeat(601)}`,
  '.oxlintrc.json': JSON.stringify(config),
}

let diagnostics: { filename: string; code: string; severity: string }[] = []

/** Lists what the linter reported for a file, such as `error no-cycle`. */
const reported = (path: string): string[] =>
  diagnostics
    .filter(({ filename }) => normalizePath(filename) === path)
    .map(({ severity, code }) => `${severity} ${/\((.*)\)/.exec(code)?.[1]}`)

beforeAll(() => {
  const root = temporaryFolder('lint')
  for (const [path, text] of Object.entries(tree)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  const oxlint = join(REPO_ROOT, 'node_modules/oxlint/bin/oxlint')
  const { stdout } = spawnSync(process.execPath, [oxlint, '--format=json'], { cwd: root, encoding: 'utf8' })
  diagnostics = (JSON.parse(stdout) as { diagnostics: typeof diagnostics }).diagnostics
})

describe('the linter', () => {
  for (const [index, [directory, code, rule]] of cases.entries())
    test(`${rule === null ? 'allows' : 'rejects'} in ${directory}: ${code.split('\n').at(-1)}`, () =>
      expect(reported(pathOf(directory, index))).toEqual(rule === null ? [] : [`error ${rule}`]))

  test('rejects an import cycle, even of types', () => expect(reported('server/first.ts')).toEqual(['error no-cycle']))

  test('warns about a file of more than 600 lines', () =>
    expect(reported('server/long.ts')).toEqual(['warning max-lines']))
})
