import { expect, test } from 'vitest'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { createEntryValidator } from '#shared/recording/validate.ts'
import { missions, missionOf } from '#shared/missions/index.ts'

test('accepts an action persisted after the `end` input, but not a `closed` entry before it', () => {
  const { header } = recordHeadlessRound(missions['election']!, {
    seed: 1,
    nodes: 3,
    durationMs: 10_000,
    rules: 'good',
    chaos: 'none',
    level: 'L2',
  })
  const errorsFor = (closedMs: number): (string | null)[] => {
    const check = createEntryValidator(missionOf(header), header)
    return [
      { t: 'input', input: { kind: 'end', atMs: 5_000 } },
      { t: 'input', input: { kind: 'act', atMs: 5_008, seat: 0, action: { kind: 'start-election' } } },
      { t: 'closed', atMs: closedMs, facts: 3, digest: '0123456789abcdef' },
    ].map(entry => check(entry))
  }
  expect(errorsFor(5_000)).toEqual([null, null, null])
  expect(errorsFor(4_999)[2]).toBe('its time runs backwards, from 5000 to 4999 ms')
})
