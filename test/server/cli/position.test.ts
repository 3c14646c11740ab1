import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { reproductionCommand } from '#server/cli/sim-request.ts'
import { netsplit, runCliProcess } from './run.ts'
import { parseSimRequest } from './parse-sim-request.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

const folder = temporaryFolder()
const REPLICATED_LOG_ARGS = ['--mission', 'replicated-log']

test('shrinks a failure from a start position to a recording that replays and exports', { tags: 'slow' }, async () => {
  const misconceptionArgs = ['--position', 'figure-8', '--rules', 'counts-old-terms', '--minutes', '1']
  const result = await runCliProcess(
    ['sim', ...REPLICATED_LOG_ARGS, ...misconceptionArgs, '--seeds', '2', '--jobs', '1', '--quiet', '--out', 'f.jsonl'],
    folder,
  )
  expect(result).toMatchObject({ status: 1, out: expect.stringContaining('--position figure-8') })
  expect(readFileSync(join(folder, 'f.jsonl'), 'utf8')).toContain('"position":"figure-8"')
  expect((await netsplit(['replay', 'f.jsonl'], folder)).out).toContain('committed entry 2 of term 2')
  expect(await netsplit(['export', 'f.jsonl', '--format', 'shiviz'], folder)).toMatchObject({ status: 0 })
})

test.each([
  [
    [...REPLICATED_LOG_ARGS, '--position', 'nine'],
    'replicated-log has no start position nine. It has figure-7, figure-8, figure-8e.',
  ],
  [
    [...REPLICATED_LOG_ARGS, '--position', 'figure-7', '--nodes', '5'],
    'The start position figure-7 has 7 nodes, not 5.',
  ],
  [['--position', 'figure-8'], 'election has no start position figure-8, nor any other.'],
])('%j is refused', async (args, message) => {
  expect(await netsplit(['sim', ...args])).toMatchObject({ status: 2, err: expect.stringContaining(message) })
})

test('--rules all runs a misconception from the start position that it needs', () => {
  const request = parseSimRequest([...REPLICATED_LOG_ARGS, '--rules', 'all', '--nodes', '3'])
  expect(reproductionCommand(request, 1, 'counts-old-terms')).toMatch(/--nodes 5 .*--position figure-8$/)
  expect(reproductionCommand(request, 1, 'any-log')).toMatch(/--nodes 3 --level L2$/)
})
