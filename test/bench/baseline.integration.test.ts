import { join } from 'node:path'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { temporaryFolder } from '../helpers/cleanup.ts'
import type { Metric } from './baseline.ts'
import { parsePlayCommand, report } from './command.ts'

describe('a benchmark', () => {
  let file: string
  beforeEach(() => void (file = join(temporaryFolder(), 'baseline.json')))

  function run(args: string[], ...results: Partial<Metric>[]) {
    const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
    try {
      const metrics = results.map(result => ({ name: 'gap', value: 10, ...result }))
      report(parsePlayCommand('pace', 20, args).command, { metrics }, (_, options = '') => ({ file, options }))
      return { status: process.exitCode ?? 0, output: String(write.mock.lastCall?.[0]) }
    } finally {
      write.mockRestore()
      process.exitCode = 0
    }
  }

  test.each<[number, Partial<Metric>]>([
    [0, { value: 10 }],
    [0, { value: 9 }],
    [1, { value: 10.01 }],
    [0, { value: 11, better: 'higher' }],
    [1, { value: 9, better: 'higher' }],
    [0, { value: 13, tolerance: { percent: 30 } }],
    [1, { value: 13.1, tolerance: { percent: 30 } }],
    [0, { value: 12, tolerance: { absolute: 2 } }],
    [1, { value: 12.1, tolerance: { absolute: 2 } }],
    [0, { value: 20, reference: 2 }],
    [1, { value: 10, reference: 0.5 }],
    [1, { value: 11, goal: 20 }],
    [1, { value: NaN }],
  ])('with a baseline of 10 exits with %i for %o', (status, result) => {
    run(['--record'], {})
    expect(run([], result).status).toBe(status)
  })

  test.each<[string, Partial<Metric>]>([
    ['at most 9: UNMET', { goal: 9, reference: 2 }],
    ['at most 10: met', { goal: 10 }],
    ['at least 11: UNMET', { goal: 11, better: 'higher' }],
  ])('prints "%s" and passes', (text, result) => {
    run(['--record'], result)
    expect(run([], result)).toEqual({ status: 0, output: expect.stringContaining(text) })
  })

  test('renews its baseline only with --record', () => {
    run(['--record'], {})
    expect([[], [], ['--record'], []].map(args => run(args, { value: 100 / 3 }).status)).toEqual([1, 1, 0, 0])
  })

  test('says that a metric has no baseline, as after a failed measurement', () => {
    run(['--record'], { value: NaN })
    expect(run([], {})).toEqual({ status: 0, output: expect.stringMatching(/gap +10 +no baseline/) })
  })

  test('does not compare a run with other options, and says so', () => {
    run(['--record'], {})
    expect(run(['--rounds', '3'], { value: 99 })).toEqual({
      status: 0,
      output: expect.stringContaining(
        'other options (firstSeed=9001 rounds=3) than the baseline (firstSeed=9001 rounds=20)',
      ),
    })
  })

  test.each([
    ['one mission', ['--mission', 'paxos'], 1],
    ['other options', ['--rounds', '3'], 1],
    ['a full run', [], 0],
  ])('drops an unmeasured metric only when it records a full run: %s', (_, args, status) => {
    run(['--record'], {})
    run(['--record', ...args], { name: 'other' })
    expect(run([], { value: 11 }).status).toBe(status)
  })

  test("compares one mission with a full run's baseline, also as JSON", () => {
    run(['--record'], {})
    const { status, output } = run(['--json', '--mission', 'paxos'], { value: 11 })
    expect([status, JSON.parse(output)]).toMatchObject([1, { metrics: [{ baseline: 10, verdict: 'WORSE' }] }])
  })
})
