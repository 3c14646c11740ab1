import { describe, expect, test } from 'vitest'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import { mergeStudents, nameInGame, removeStudent, renameStudent, toRoster } from '#shared/classroom/students.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { validTokensOf, withCurrentLink } from '#shared/classroom/tokens.ts'
import { firstMission } from '#shared/missions/index.ts'

const student = (id: string, fields: Partial<Student> = {}): Student => ({ id, name: id, tokenHash: id, ...fields })

function unwrap(change: ClassChange): ClassRecord {
  assert(change.ok, 'the change is accepted')
  return change.record
}

const record: ClassRecord = {
  ...createClassRecord(firstMission, 'Class'),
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

  test('keeps the name and key of the target, and gives it the claims on the other but not its token', () => {
    expect(merged.students).toMatchObject([
      { id: 'ana', name: 'ana', listKey: 'a1' },
      { id: 'fox', claims: 'ana' },
    ])
    expect(merged.students.map(entry => validTokensOf(entry).map(({ id }) => id))).toEqual([['ana'], ['fox']])
  })

  test('leaves a listed target its current seat, and gives it the past ones', () => {
    expect(merged.clusters[0]?.seats).toEqual(['ana', null, 'fox'])
    expect([1, 2].map(round => seatingOf(merged, round)?.clusters)).toEqual([
      [[null, 'ana', null]],
      [['ana', null, 'fox']],
    ])
  })

  test('leaves a listed target only its own seat in a round that both played', () => {
    const seatings = [{ round: 2, clusters: [['otter'], ['ana']] }]
    const earlierSeatings = { students: ['ana', 'otter'], rounds: [{ round: 1, clusters: [[1], [0]] }] }
    const both = unwrap(mergeStudents({ ...record, seatings, earlierSeatings }, 'otter', 'ana'))
    for (const round of [1, 2]) expect(seatingOf(both, round)?.clusters).toEqual([[null], ['ana']])
  })

  test('gives a typed target the current seat of the other', () => {
    expect(unwrap(mergeStudents(record, 'fox', 'otter')).clusters[0]?.seats).toEqual(['ana', null, 'otter'])
  })

  test('rejects merging a listed student into a typed name', () => {
    expect(mergeStudents(record, 'ana', 'otter')).toMatchObject({ reason: { code: 'merge-into-unverified' } })
  })

  test('rejects an unknown student, and a student with themselves', () => {
    expect([mergeStudents(record, 'nobody', 'ana'), mergeStudents(record, 'ana', 'ana')]).toMatchObject([
      { reason: { code: 'student-not-found' } },
      { reason: { code: 'merge-with-self' } },
    ])
  })
})

describe('a record that version 1.0 stored', () => {
  const otherTokens = [{ id: 'eve', tokenHash: 'eve' }]

  test.for([{ listKey: 'a1' }, { renewals: 1 }])('with a link (%o) accepts no merged token', fields => {
    expect(validTokensOf(student('ana', { ...fields, otherTokens }))).toEqual([{ id: 'ana', tokenHash: 'ana' }])
  })

  test('of a typed name that took over a list key accepts only a new link', () => {
    const typed = student('otter', { listKey: 'a1', joinedBy: 'game', otherTokens })
    expect(validTokensOf(typed)).toEqual([])
    expect(validTokensOf(withCurrentLink(typed, () => 'link'))).toEqual([{ id: 'otter', tokenHash: 'link' }])
  })

  test('counts a link as used if its student has a seat or work', () => {
    const students = ['ana', 'author', 'absent'].map(id => student(id, { listKey: id }))
    const roster = toRoster({ ...record, students }, new Set(['author']))
    expect(roster.map(({ isLinkUsed }) => isLinkUsed)).toEqual([true, true, false])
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
