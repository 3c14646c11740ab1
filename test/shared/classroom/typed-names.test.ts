import { describe, expect, test } from 'vitest'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { RosterEntry, Student } from '#shared/classroom/class-record.ts'
import { STUDENTS_MAX, TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { findBulkNames, findEvictableNames } from '#shared/classroom/typed-names.ts'
import { firstMission } from '#shared/missions/index.ts'

describe('findEvictableNames', () => {
  const evictableIds = (count: number, fieldsOf: (n: number) => Partial<Student>): string[] => {
    const students = Array.from({ length: count }, (_, n) => ({ id: `${n}`, name: '', tokenHash: '', ...fieldsOf(n) }))
    return findEvictableNames({ ...createClassRecord(firstMission, ''), students }).map(({ id }) => id)
  }

  test('finds none while the roster has room', () => {
    expect(evictableIds(TYPED_NAMES_MAX - 1, () => ({ isProvisional: true }))).toEqual([])
  })

  test('begins with the oldest provisional name after the first class-full', () => {
    const provisional = [0, STUDENTS_MAX, TYPED_NAMES_MAX - 1]
    expect(evictableIds(TYPED_NAMES_MAX, n => (provisional.includes(n) ? { isProvisional: true } : {}))).toEqual(
      [STUDENTS_MAX, TYPED_NAMES_MAX - 1, 0].map(String),
    )
  })
})

describe('findBulkNames', () => {
  const arrivals = (count: number, fromMs: number, gapMs: number): RosterEntry[] =>
    Array.from({ length: count }, (_, n) => ({ id: '', name: '', joinedBy: 'game', joinedAtMs: fromMs + n * gapMs }))

  test('finds a flood, without the students who came minutes before or after it', () => {
    const flood = arrivals(100, 600_000, 10)
    expect(findBulkNames([...arrivals(40, 0, 3_000), ...flood, ...arrivals(5, 700_000, 3_000)])).toEqual(flood)
  })

  test('leaves out the names that an instructor has confirmed', () => {
    const flood = arrivals(100, 0, 10)
    const confirmed = [{ isLinkUsed: false }, { browserCount: 2 }].map(fields => ({ ...flood[99]!, ...fields }))
    expect(findBulkNames([...flood, ...confirmed])).toEqual(flood)
  })
})
