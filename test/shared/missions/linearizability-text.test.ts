import { describe, expect, test } from 'vitest'
import { missionsIn } from './spanish-missions.ts'

/** An operation from `call` to `ret`, in seconds. Client 1 writes, and client 2 reads. */
const operation = (f: 'read' | 'write') => (value: string, call: number, ret: number | null) => ({
  f,
  call,
  ret,
  status: ret === null ? 'info' : 'ok',
  atMs: [1_000 * call, ret === null ? null : 1_000 * ret],
  ...(f === 'write' ? { client: 0, arg: value, result: null } : { client: 1, arg: null, result: value }),
})
const read = operation('read')
const write = operation('write')

const textIn = (language: 'en' | 'es') => missionsIn[language]?.['quorum-store']?.scoring.invariants['linearizable']
const violation = (shape: string, operations: ReturnType<typeof read>[]) => ({
  object: 'x',
  from: ['100'],
  shape,
  operations,
})

describe.each([
  ['stale-read', [write('507', 1, 2), read('100', 3, 4)], /^Stale read: client 2 got 100 .* after 507/],
  [
    'came-back',
    [write('205', 1, null), read('205', 2, 3), write('507', 4, 5), read('205', 6, 7)],
    /^Stale read: client 2 got 205 .* after 507/,
  ],
  [
    'new-old-inversion',
    [write('507', 1, null), read('507', 2, 3), read('100', 4, 5)],
    /^Non-monotonic read: .* 100 .* after 507/,
  ],
  [
    'reads-disagree',
    [write('205', 1, 3), write('507', 2, 4), read('507', 5, 7), read('205', 6, 8)],
    /^Conflicting reads: client 2 got 205 .* 507/,
  ],
  ['thin-air', [read('9', 1, 2)], /^Read of an unwritten value: client 2 got 9/],
  ['too-far', [read('9', 1, 2)], /^Inconsistent read: client 2 got 9/],
])('the sentence for a witness of the shape %s', (shape, operations, expected) => {
  test('names the anomaly with its values', () => {
    expect(textIn('en')?.sentence(violation(shape, operations))).toMatch(expected)
  })

  test.each(['en', 'es'] as const)('has at most 26 words in %s', language => {
    expect(textIn(language)?.sentence(violation(shape, operations)).split(' ').length).toBeLessThanOrEqual(26)
  })
})

test('the proof dates a slow read by its response too', () => {
  expect(textIn('en')?.proof?.(violation('stale-read', [write('507', 1, 2), read('100', 156, 180)]))).toContain(
    'client 2 read 100 (from 2:36 to 3:00)',
  )
})
