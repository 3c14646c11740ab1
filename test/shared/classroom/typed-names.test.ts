import { describe, expect, test } from 'vitest'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { Student } from '#shared/classroom/class-record.ts'
import { STUDENTS_MAX, TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { findEvictableNames } from '#shared/classroom/typed-names.ts'
import { firstMission } from '#shared/missions/index.ts'

describe('findEvictableNames', () => {
  const evictableIds = (count: number, fieldsOf: (n: number) => Partial<Student>): string[] => {
    const students = Array.from({ length: count }, (_, n) => ({ id: `${n}`, name: '', tokenHash: '', ...fieldsOf(n) }))
    return findEvictableNames({ ...createClassRecord(firstMission, ''), students }).map(({ id }) => id)
  }

  test('finds none while the roster has room', () => {
    expect(evictableIds(TYPED_NAMES_MAX - 1, () => ({ isProvisional: true }))).toEqual([])
  })

  test('offers only the provisional names after the first class-full, oldest first', () => {
    const provisional = [0, STUDENTS_MAX, TYPED_NAMES_MAX - 1]
    expect(evictableIds(TYPED_NAMES_MAX, n => (provisional.includes(n) ? { isProvisional: true } : {}))).toEqual(
      [STUDENTS_MAX, TYPED_NAMES_MAX - 1].map(String),
    )
  })

  test('offers no earlier name after a flood that has established all of its own', () => {
    expect(
      evictableIds(TYPED_NAMES_MAX, n => (n === 0 ? { isProvisional: true } : { joinedBy: 'work', joinedAtMs: 0 })),
    ).toEqual([])
  })

  test('begins with a flood, however many names came before it', () => {
    const joinedAtMs = (n: number): number => Math.min(n, 400) * 60_000
    expect(
      evictableIds(TYPED_NAMES_MAX, n => ({ isProvisional: true, joinedBy: 'work', joinedAtMs: joinedAtMs(n) }))[0],
    ).toBe('400')
  })
})
