// Runs the `netsplit` commands that the documents show, each document in an empty directory.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { temporaryFolder } from '../helpers/cleanup.ts'
import { netsplit } from '../server/cli/run.ts'
import { codeBlocks, documentAt, documents } from './documents.ts'
import { parseSimRequest } from '../server/cli/parse-sim-request.ts'

const firstBlock = (path: string, language: string): string =>
  codeBlocks(documentAt(path)).find(block => block.language === language)?.code ?? ''

const plan = firstBlock('docs/instructors/faults.md', 'json')

const commandsIn = (text: string): string[] =>
  codeBlocks(text).flatMap(({ code }) =>
    [...code.matchAll(/^ *npm run -s netsplit -- (.*)$/gm)].map(([, command = '']) => command),
  )

const isSearch = (command: string): boolean => command.includes('--seeds')

let folder = ''
beforeEach(async () => {
  folder = temporaryFolder('docs')
  // The documents tell the reader to save this example under this name.
  writeFileSync(join(folder, 'plan.json'), plan)
  // The operator's commands need the data of a server.
  vi.stubEnv('DATABASE_URL', '')
  vi.stubEnv('NETSPLIT_DATA', join(folder, 'data'))
  await (await openSqliteStore({ folder: join(folder, 'data') })).close()
})

test.each(documents.filter(({ text }) => commandsIn(text).length > 0))(
  'the commands of $path run in order',
  async ({ text }) => {
    // A search of many seeds takes too long, so only its arguments are checked.
    for (const command of commandsIn(text).filter(isSearch))
      expect(parseSimRequest(command.split(/ +/).slice(1)).seeds, command).toBeGreaterThan(1)
    for (const command of commandsIn(text).filter(command => !isSearch(command))) {
      const [line = '', outputFile] = command.split(' > ')
      // By default the lab simulates four months.
      const shortened = line.startsWith('lab ') ? `${line} --seconds 10000` : line
      const { status, out, err } = await netsplit(shortened.replaceAll('~/', '').split(/ +/), folder)
      // Exit code 1 reports a violation, which some examples are meant to show.
      expect([status === 0 || status === 1, err, out !== ''], command).toEqual([true, '', true])
      if (outputFile !== undefined) writeFileSync(join(folder, outputFile), out)
    }
  },
)

describe('the example fault plan', () => {
  test('partitions the leader, and later crashes that node', async () => {
    expect((await netsplit(['plan', 'plan.json'], folder)).out).toMatch(
      /isolate +30 s +A partition separates the leader from the rest\. It starts once a node has led for 5 s\.\n.*Crash of the nodes of “Partition”.* It starts 10 s after the end of “Partition” at 0:20\./,
    )
  })

  test('injects both faults into a round', async () => {
    expect((await netsplit(['sim', '--chaos', 'plan.json', '--seed', '7'], folder)).out).toContain(', 2 faults')
  })
})
