import { describe, expect, test } from 'vitest'
import { findBulkNames, findFloodIds } from '#shared/classroom/bulk-names.ts'
import type { FloodEvidence } from '#shared/classroom/bulk-names.ts'
import type { RosterEntry } from '#shared/classroom/class-record.ts'

const NOBODY = new Set<string>()

const arrivals = (count: number, fromMs: number, gapMs: number): RosterEntry[] =>
  Array.from({ length: count }, (_, n) => ({ id: `${n}`, name: '', joinedBy: 'game', joinedAtMs: fromMs + n * gapMs }))

describe('findBulkNames', () => {
  test('finds a flood, without the students who came minutes before or after it', () => {
    const flood = arrivals(100, 600_000, 10)
    expect(findBulkNames([...arrivals(40, 0, 3_000), ...flood, ...arrivals(5, 700_000, 3_000)], NOBODY)).toEqual([
      flood,
    ])
  })

  test('separates a flood from a class that joined quickly, seconds before and after it', () => {
    const groups = [arrivals(40, 0, 500), arrivals(100, 23_000, 10), arrivals(3, 27_000, 500)]
    expect(findBulkNames(groups.flat(), NOBODY)).toEqual(groups)
  })

  test('leaves out the names that an instructor has confirmed', () => {
    const flood = arrivals(100, 0, 10)
    const confirmed = [{ isLinkUsed: false }, { browserCount: 2 }, { id: 'graded' }].map(fields => ({
      ...flood[99]!,
      ...fields,
    }))
    expect(findBulkNames([...flood, ...confirmed], new Set(['graded']))).toEqual([flood])
  })
})

describe('findFloodIds', () => {
  /** Returns the positions of the flood among names that have stored so many kB each. */
  function floodOf(sizesKb: number[], evidence: Partial<FloodEvidence> = {}, gapMs = 10): string {
    const storedBytes = new Map(sizesKb.flatMap((kb, n) => (kb === 0 ? [] : [[`${n}`, kb * 1_000]])))
    const all = { storedBytes, gradedIds: NOBODY, submitterIds: NOBODY, nowMs: 0, ...evidence }
    return findFloodIds(arrivals(sizesKb.length, 0, gapMs), all).join('')
  }
  const large = [300, 300, 300, 300, 300]

  test('includes the later names that found little room, but nobody who came before', () =>
    expect(floodOf([0, 50, ...large, 50, 0])).toBe('2345678'))

  test('finds a slow flood, without those who came a minute after it', () =>
    expect(floodOf([...large, 0], {}, 60_000)).toBe('01234'))

  test('spares a student in the middle of it who has an ordinary draft', () =>
    expect(floodOf([...large, 3, 50])).toBe('012346'))

  test('includes later names with small drafts if those all have one size', () =>
    expect(floodOf([...large, 3, ...Array.from({ length: 10 }, () => 4)])).toMatch(/^012346.*15$/))

  test.each<[string, Partial<FloodEvidence>]>([
    ['played', { seatings: [{ round: 1, clusters: [['5']] }] }],
    ['handed in', { submitterIds: new Set(['5']) }],
    ['been graded', { gradedIds: new Set(['5']) }],
  ])('spares a student in the middle of it who has %s', (_title, evidence) =>
    expect(floodOf([...large, 50, 50], evidence)).toBe('012346'),
  )

  test('finds none in a few students who store much', () => expect(floodOf([2_000, 2_000, 0, 50])).toBe(''))

  test("finds none in a term's work", () => expect(floodOf(large, { nowMs: 70 * 24 * 3_600_000 })).toBe(''))
})
