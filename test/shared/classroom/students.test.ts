import { describe, expect, test } from 'vitest'
import { createClassRecord } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import { mergeStudents, nameInGame, removeStudent, renameStudent, tokensOf } from '#shared/classroom/students.ts'
import { assert } from '#shared/sim/model/assert.ts'

const student = (id: string, fields: Partial<Student> = {}): Student => ({ id, name: id, tokenHash: id, ...fields })

function unwrap(change: ClassChange): ClassRecord {
  assert(change.ok, 'the change is accepted')
  return change.record
}

const record: ClassRecord = {
  ...createClassRecord('Class'),
  students: [
    student('ana', { listKey: 'a1' }),
    student('otter', { claims: 'ana' }),
    student('fox', { claims: 'otter' }),
  ],
  clusters: [{ name: 'Heron', seats: ['ana', 'otter', 'fox'] }],
  seatings: [{ round: 2, clusters: [['otter', null, 'fox']] }],
  earlierSeatings: { students: ['ana', 'otter'], rounds: [{ round: 1, clusters: [[-1, 1, -1]] }] },
}

describe('mergeStudents', () => {
  const merged = unwrap(mergeStudents(record, 'otter', 'ana'))

  test('keeps the name and key of the target, and gives it the tokens and the claims on the other', () => {
    expect(merged.students).toMatchObject([
      { id: 'ana', name: 'ana', listKey: 'a1' },
      { id: 'fox', claims: 'ana' },
    ])
    expect(merged.students.map(entry => tokensOf(entry).map(({ id }) => id))).toEqual([['otter', 'ana'], ['fox']])
  })

  test('gives the target one current seat and all past ones', () => {
    expect(merged.clusters[0]?.seats).toEqual([null, 'ana', 'fox'])
    expect([1, 2].map(round => seatingOf(merged, round)?.clusters)).toEqual([
      [[null, 'ana', null]],
      [['ana', null, 'fox']],
    ])
  })

  test('keeps a person on the class list when they are merged into a typed name', () => {
    const [target] = unwrap(mergeStudents(record, 'ana', 'otter')).students
    expect([target?.listKey, target?.claims]).toEqual(['a1', undefined])
  })

  test('rejects an unknown student, and a student with themselves', () => {
    expect([mergeStudents(record, 'nobody', 'ana'), mergeStudents(record, 'ana', 'ana')]).toMatchObject([
      { reason: { code: 'student-not-found' } },
      { reason: { code: 'merge-with-self' } },
    ])
  })
})

test('removeStudent drops the claims on that student', () => {
  expect(unwrap(removeStudent(record, 'ana')).students.map(({ claims }) => claims)).toEqual([undefined, 'otter'])
})

test('renameStudent numbers a typed name that is taken, but not a listed one', () => {
  expect(unwrap(renameStudent(record, 'otter', 'fox')).students[1]?.name).toBe('fox 2')
  expect(unwrap(renameStudent(record, 'ana', 'fox')).students[0]?.name).toBe('fox')
})

test('a long listed name is shortened in the game, and renaming to that short form keeps it whole', () => {
  const name = 'María de los Ángeles Fernández'
  expect(nameInGame(name)).toBe('María de los Ángele…')
  const renamed = unwrap(renameStudent(record, 'ana', name))
  expect(unwrap(renameStudent(renamed, 'ana', nameInGame(name))).students[0]?.name).toBe(name)
})
