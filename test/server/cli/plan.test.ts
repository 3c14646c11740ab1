import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { faultTitle } from '#shared/describe/faults.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import { netsplit, runCliProcess } from './run.ts'
import { formatFaultCatalogue } from '#server/cli/commands/plan.ts'
import { missions } from '#shared/missions/index.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

const folder = temporaryFolder()

const plan: FaultPlan = {
  format: PLAN_FORMAT,
  title: 'Whoever leads',
  missionId: 'election',
  seed: null,
  steps: [
    { do: 'halt', atMs: 180_000 },
    {
      do: 'fault',
      id: 'cut',
      atMs: 1_000,
      type: 'partition',
      params: { side: ['leader'] },
      durationMs: 20_000,
      when: { kind: 'leader', forMs: 5_000 },
    },
    {
      do: 'fault',
      atMs: 2_000,
      type: 'loss',
      params: { from: ['all'], to: ['half-of-others'], share: 20 },
      durationMs: null,
      when: { kind: 'after', fault: 'cut', ms: 2_500 },
    },
  ],
}

function writeTempFile(name: string, text: string): string {
  const file = join(folder, name)
  writeFileSync(file, text)
  return file
}

describe('netsplit plan', () => {
  test("prints a plan as a timeline with each step's effect and condition", async () => {
    const { status, out, err } = await netsplit(['plan', writeTempFile('plan.json', encodePlan(plan))])
    expect([status, err]).toEqual([0, ''])
    expect(out.split('\n')).toEqual([
      'Whoever leads (election), 3 steps, a new seed in each round',
      '',
      'at       step   lasts',
      '00:01.0  cut    20 s          A partition separates the leader from the rest. It starts once a node has led for 5 s.',
      '00:02.0  plan2  until healed  Of the messages from all nodes to half of the others, 20% are dropped. It starts 2.5 s after the end of “Partition” at 0:01.',
      '03:00.0  plan0  -             The planned faults end.',
      '',
    ])
  })

  test('--json prints the fields in canonical order', async () => {
    const { status, out } = await netsplit([
      'plan',
      writeTempFile('jumbled.json', JSON.stringify(Object.fromEntries(Object.entries(plan).toReversed()))),
      '--json',
    ])
    expect([status, out]).toEqual([0, encodePlan(plan)])
  })

  test('reads a file with a byte order mark, in UTF-8 or UTF-16', async () => {
    const text = encodePlan(plan)
    const withBom = join(folder, 'marked.json')
    const piped = join(folder, 'piped.json')
    writeFileSync(withBom, `\uFEFF${text}`)
    writeFileSync(piped, `\uFEFF${text}`, 'utf16le')
    for (const file of [withBom, piped])
      expect(await netsplit(['plan', file, '--json'])).toMatchObject({ status: 0, out: text })
  })

  test('reads a file in big-endian UTF-16', async () => {
    const file = join(folder, 'big-endian.json')
    writeFileSync(file, Buffer.from(`\uFEFF${encodePlan(plan)}`, 'utf16le').swap16())
    expect(await netsplit(['plan', file, '--json'])).toMatchObject({ status: 0, out: encodePlan(plan) })
  })

  test('refuses a file in Windows-1252, and names the encoding that it needs', async () => {
    const file = join(folder, 'ansi.json')
    writeFileSync(file, encodePlan({ ...plan, title: 'Quórum' }), 'latin1')
    expect(await netsplit(['plan', file, '--json'])).toMatchObject({ status: 2, err: expect.stringContaining('UTF-8') })
  })

  test("quotes a plan's file name in the printed command", { tags: 'slow' }, async () => {
    const file = writeTempFile('two words.json', encodePlan({ ...plan, steps: [] }))
    const { out } = await runCliProcess([
      'sim',
      '--seeds',
      '1..12',
      '--chaos',
      file,
      '--rules',
      'double-voter',
      '--no-out',
      '--no-shrink',
      '--quiet',
      '--jobs',
      '1',
    ])
    expect(out).toContain(`--chaos "${file}" --minutes`)
  })

  test("writes a seed's random plan, which gives the same run as random faults with that seed", async () => {
    const written = await netsplit(['plan', '--random', '7'])
    expect(written.status).toBe(0)
    expect(parsePlan(missions, written.out)).toMatchObject({
      ok: true,
      plan: { title: 'Random faults 7', missionId: 'election', seed: 7 },
    })
    expect((await netsplit(['plan', '--random', '7', '--nodes', '3', '--minutes', '2'])).out).not.toBe(written.out)
    const file = writeTempFile('random.json', written.out)
    const [byFile, byName] = await Promise.all([
      netsplit(['sim', '--chaos', file, '--seed', '7']),
      netsplit(['sim', '--chaos', 'random', '--seed', '7']),
    ])
    const digest = /digest [0-9a-f]{16}/
    expect(digest.exec(byFile.out)?.[0]).toBe(digest.exec(byName.out)?.[0])
    expect(byFile.out).toContain(`chaos ${file}`)
    expect((await netsplit(['sim', '--chaos', file, '--seed', '8'])).out).not.toContain(digest.exec(byFile.out)?.[0])
  })

  test.each([
    ['no file', () => ['plan'], 'No plan given. Usage: netsplit plan FILE'],
    ['a file that is not there', () => ['plan', join(folder, 'nowhere.json')], 'there is no such file'],
    [
      'a field that is wrong',
      () => ['plan', writeTempFile('wrong.json', encodePlan(plan).replace('"share": 20', '"share": 120'))],
      'steps[2].params.share must be a whole number from 1 to 100 %, not 120.',
    ],
    [
      'another version',
      () => ['plan', writeTempFile('other.json', encodePlan(plan).replace('plan/1', 'plan/2'))],
      'this program reads netsplit-plan/1.',
    ],
    ['no JSON', () => ['plan', writeTempFile('none.json', 'steps:')], 'The plan is not valid JSON'],
    [
      'a file with options for a random plan',
      () => ['plan', writeTempFile('whole.json', encodePlan(plan)), '--minutes', '3'],
      '--minutes is only for a random plan: netsplit plan --random SEED --minutes 3',
    ],
    ['--random with a file', () => ['plan', 'plan.json', '--random', '7'], 'no file is expected'],
    [
      'a random plan that is too long for a class',
      () => ['plan', '--random', '7', '--minutes', '60'],
      'Use fewer minutes.',
    ],
    ['a seed that is none', () => ['plan', '--random', 'x'], '--random must be a whole number'],
    [
      'a plan that does not fit, in sim',
      () => [
        'sim',
        '--nodes',
        '3',
        '--chaos',
        writeTempFile(
          'large.json',
          encodePlan({ ...plan, steps: [{ do: 'fault', atMs: 1, type: 'ring', params: {}, durationMs: 500 }] }),
        ),
      ],
      'steps[0].params: A ring of majorities needs at least four nodes.',
    ],
    ['no name and no file, in sim', () => ['sim', '--chaos', 'murphy'], '--chaos must be one of default, none, random'],
  ])('%s: exit 2 and one clear line', async (_name, args, message) => {
    const { status, out, err } = await netsplit(args())
    expect([status, out]).toEqual([2, ''])
    expect(err).toContain(message)
    expect(err.trimEnd().split('\n')).toHaveLength(1)
  })
})

test('--faults lists every fault with its parameters, and all node selectors', async () => {
  const { status, out } = await netsplit(['plan', '--faults'])
  expect([status, out]).toEqual([0, `${formatFaultCatalogue().join('\n')}\n`])
  for (const [type, { fields }] of Object.entries(faultRegistry)) {
    const [, part = ''] = out.split(`\n${type}: ${faultTitle(type)}. `)
    for (const name of Object.keys(fields)) expect(part.split('\n\n')[0]).toMatch(new RegExp(`^ {2}${name} `, 'm'))
  }
  expect(out).toContain('extraMs      Extra delay, one way: a whole number from 1 to 40000 ms; default 2500')
  expect(out).toMatch(/^ {2}leaders-minority +the leader with a minority$/m)
  expect((await netsplit(['plan', '--faults', '--random', '7'])).err).toBe(
    'netsplit: --faults takes no file or other option.\n',
  )
})
