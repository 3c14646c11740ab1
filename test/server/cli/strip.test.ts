import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { encodeLine } from '#shared/recording/format.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { netsplit } from './run.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

let folder = ''
beforeAll(async () => {
  folder = temporaryFolder()
  await netsplit(['sim', '--seed', '7', '--rules', 'eager', '--minutes', '5', '--out', 'plain.jsonl'], folder)
  const [header = '', ...lines] = readFileSync(join(folder, 'plain.jsonl'), 'utf8').split('\n')
  const typed: readonly Input[] = [
    { kind: 'bookmark', atMs: 0, text: 'Zebulon hesitates' },
    {
      kind: 'prediction',
      atMs: 0,
      seat: 1,
      n: 1,
      question: 'Will Zebulon lead?',
      answer: 'Yes, Zebulon',
      confidence: 80,
    },
  ]
  writeFileSync(
    join(folder, 'round.jsonl'),
    [header, ...typed.map(input => encodeLine({ t: 'input', input })), ...lines].join('\n'),
  )
})

describe('netsplit strip', () => {
  test('removes typed text and leaves the digests unchanged', async () => {
    expect(readFileSync(join(folder, 'round.jsonl'), 'utf8')).toContain('Zebulon')
    expect(await netsplit(['strip', 'round.jsonl', '--out', 'bare.jsonl'], folder)).toEqual({
      status: 0,
      out: '2 entries changed, to bare.jsonl\n',
      err: '',
    })
    const bare = readFileSync(join(folder, 'bare.jsonl'), 'utf8')
    expect(bare).not.toContain('Zebulon')
    expect((await netsplit(['strip', 'round.jsonl'], folder)).out).toBe(bare)
    const [before, after] = [
      await netsplit(['replay', 'round.jsonl'], folder),
      await netsplit(['replay', 'bare.jsonl'], folder),
    ]
    expect([after.status, after.out]).toEqual([before.status, before.out.replaceAll('round.jsonl', 'bare.jsonl')])
    expect(after.out).toMatch(/digest/i)
  })

  test('writes a damaged recording up to the damage and reports it', async () => {
    writeFileSync(join(folder, 'cut.jsonl'), readFileSync(join(folder, 'round.jsonl'), 'utf8').slice(0, -20))
    const { status, out, err } = await netsplit(['strip', 'cut.jsonl'], folder)
    expect([status, out.includes('Zebulon')]).toEqual([1, false])
    expect(err).toMatch(/^netsplit: Line \d+ /)
  })

  test.each([
    [[], "Missing required argument 'file'. Usage: netsplit strip [options] <file>"],
    [
      ['round.jsonl', '--out', './round.jsonl'],
      '--out names the recording itself. Choose another name, and delete the old file once you have checked the new one.',
    ],
    [['none.jsonl'], 'Cannot read none.jsonl: there is no such file or folder.'],
    [
      ['round.jsonl', 'plain.jsonl'],
      "Too many arguments for 'strip'. Expected 1 argument but got 2: round.jsonl, plain.jsonl. Usage: netsplit strip [options] <file>",
    ],
  ])('%j is refused in one line', async (args, error) => {
    expect(await netsplit(['strip', ...args], folder)).toEqual({ status: 2, out: '', err: `netsplit: ${error}\n` })
  })
})
