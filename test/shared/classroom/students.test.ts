import { describe, expect, test } from 'vitest'
import { admissionOf, isBarredFromWork, setAdmission } from '#shared/classroom/admission.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassChange, ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { nameFields } from '#shared/classroom/distinct-name.ts'
import { LISTED_STUDENTS_MAX, STUDENTS_MAX, TYPED_NAMES_MAX } from '#shared/classroom/limits.ts'
import { studentsToSeat } from '#shared/classroom/seats.ts'
import { seatingOf } from '#shared/classroom/seatings.ts'
import {
  addToClassList,
  addToRoster,
  claimOf,
  cleanClassListInSteps,
  findAbsentNamesakes,
  mergeStudents,
  nameInGame,
  removeStudents,
  renameStudent,
  toRoster,
} from '#shared/classroom/students.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { assert } from '#shared/sim/model/assert.ts'
import {
  renewAllLinks,
  validTokensOf,
  withCurrentLink,
  withMergedTokens,
  withRenewedLink,
} from '#shared/classroom/tokens.ts'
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

const withStudents = (...students: Student[]): ClassRecord => ({ ...record, students })
const typedStudents = (count: number): Student[] =>
  Array.from({ length: count }, (_, n) => student(`t${n}`, { skeletonHashes: [] }))
const listedStudents = (count: number): Student[] =>
  Array.from({ length: count }, (_, n) => student(`l${n}`, { listKey: `k${n}`, skeletonHashes: [] }))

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

  test('rejects merging a student with a personal link into one without', () => {
    const linked = withStudents(student('otter', { isLinkUsed: false }), student('fox'))
    expect(mergeStudents(linked, 'otter', 'fox')).toMatchObject({ reason: { code: 'merge-into-unverified' } })
  })

  test('drops a claim that would point at its own student', () => {
    expect(unwrap(mergeStudents(record, 'otter', 'fox')).students[1]).not.toHaveProperty('claims')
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

test('removeStudents drops the claims on that student', () => {
  expect(removeStudents(record, ['ana']).students.map(({ claims }) => claims)).toEqual([undefined, 'otter'])
})

test('renameStudent numbers a typed name that is taken, but not a listed one', () => {
  expect(unwrap(renameStudent(record, 'otter', 'fox')).students[1]?.name).toBe('fox 2')
  expect(unwrap(renameStudent(record, 'ana', 'fox')).students[0]?.name).toBe('fox')
})

test('a long listed name is shortened in the game, but stored whole', () => {
  const name = 'María de los Ángeles Fernández'
  expect(nameInGame(name)).toBe('María de los Ángele…')
  const renamed = unwrap(renameStudent(record, 'ana', name))
  expect(renamed.students[0]?.name).toBe(name)
})

describe('tokens', () => {
  const hashesOf = (entry: Student): string[] => validTokensOf(entry).map(({ tokenHash }) => tokenHash)
  const linkOf = ({ id, renewals = 0 }: Student): string => `${id} link ${renewals}`
  const ana = student('ana', { listKey: 'a1', otherTokens: [{ id: 'ana', tokenHash: 'earlier' }] })

  test('of both records stay valid when typed names are merged', () => {
    expect(hashesOf(withMergedTokens(student('otter'), student('fox')))).toEqual(['fox', 'otter'])
  })

  test("of many merged records do not displace a student's own", () => {
    const merged = typedStudents(30).reduce(withMergedTokens, ana)
    expect([hashesOf(merged), merged.otherTokens?.length]).toEqual([['earlier', 'ana'], 20])
  })

  test('all become invalid at each renewal of the link', () => {
    const renewed = withRenewedLink(ana, linkOf)
    expect([renewed, withRenewedLink(renewed, linkOf)].map(hashesOf)).toEqual([['ana link 1'], ['ana link 2']])
  })

  test('stay valid beside the current link, which is added once', () => {
    const current = withCurrentLink(ana, linkOf)
    expect(hashesOf(withCurrentLink(current, linkOf))).toEqual(['earlier', 'ana', 'ana link 0'])
  })

  test('of typed names stay valid when all links are renewed', () => {
    expect(renewAllLinks(record, linkOf).students.flatMap(hashesOf)).toEqual(['ana link 1', 'otter', 'fox'])
  })

  test('of merged typed names all give way to a link when all links are renewed', () => {
    const merged = withStudents(withMergedTokens(student('otter'), student('fox')))
    expect(renewAllLinks(merged, linkOf).students.flatMap(hashesOf)).toEqual(['otter link 1'])
  })

  test('of a merged typed name are counted on the roster', () => {
    const merged = withStudents(withMergedTokens(student('otter'), student('fox')))
    expect(toRoster(merged, new Set())).toEqual([{ id: 'otter', name: 'otter', browserCount: 2 }])
  })

  test('are not part of the roster that instructors see', () => {
    expect(toRoster(withStudents(ana), new Set())).toEqual([
      { id: 'ana', name: 'ana', listKey: 'a1', isLinkUsed: true },
    ])
  })
})

describe('a class list that version 1.1 closed', () => {
  const guest = student('guest', { isGuest: true })
  const closed = { ...withStudents(student('early'), guest), isListClosed: true }

  test('locks the class', () => {
    expect(admissionOf(closed)).toBe('locked')
    expect(addToRoster(closed, 'x', 'X', 'hash')).toMatchObject({ reason: { code: 'class-locked' } })
  })

  test.each([
    ['locked', [false, true]],
    ['open', [false, false]],
  ] as const)('bars its guests from work until the class is opened: %s', (admission, areBarred) => {
    expect(unwrap(setAdmission(closed, admission)).students.map(isBarredFromWork)).toEqual(areBarred)
  })

  test('does not bar a guest whom an instructor has confirmed by a merge', () => {
    expect(isBarredFromWork(withMergedTokens(guest, student('fox')))).toBe(false)
  })
})

describe('claimOf somebody who types "Ian"', () => {
  const [typed, lookAlike] = [student('typed', { name: 'Ian' }), student('look-alike', { name: 'lan' })]

  test.each<[string, Student[], string[], object]>([
    ['prefers the equal name to a look-alike', [lookAlike, typed], [], { claims: 'typed' }],
    [
      'prefers a listed student to an equal name',
      [typed, { ...lookAlike, listKey: 'k' }],
      [],
      { claims: 'look-alike' },
    ],
    ['is empty if the student is connected', [typed], ['typed'], {}],
    ['is empty if several students fit', [typed, { ...typed, id: 'other' }], [], {}],
  ])('%s', (_, students, connected, claim) => {
    expect(claimOf(withStudents(...students), 'Ian', new Set(connected))).toEqual(claim)
  })
})

describe('somebody who types a name from the class list', () => {
  const ana = student('listed', { name: 'Ana', listKey: 'k', isLinkUsed: false })
  const publicLink = { url: 'https://example.org', closesAtMs: 1 }
  const temporary = { publicLink, hadTemporaryHostname: true } as const

  test('keeps it behind a temporary hostname, without a question and in a record of their own', () => {
    const before = { ...withStudents(ana), ...temporary }
    expect(findAbsentNamesakes(before, 'Ana', new Set())).toEqual([])
    const [listed, typed] = unwrap(addToRoster(before, 'new', 'Ana', 'hash')).students
    expect(listed).toEqual(ana)
    expect(typed).toEqual({ id: 'new', ...nameFields('Ana'), tokenHash: 'hash', isProvisional: true })
  })

  test.each<[string, Partial<ClassRecord>]>([
    ['behind a permanent hostname', { publicLink }],
    ['after the lesson with a temporary hostname', { hadTemporaryHostname: true }],
    ['if that student has used their link', { ...temporary, students: [{ ...ana, isLinkUsed: true }] }],
    ['if somebody has typed it before', { ...temporary, students: [ana, student('first', { name: 'ana' })] }],
  ])('is asked, and gets a number, %s', (_, fields) => {
    const before = { ...withStudents(ana), ...fields }
    expect(findAbsentNamesakes(before, 'Ana', new Set())).toMatchObject([{ id: 'listed' }])
    expect(unwrap(addToRoster(before, 'new', 'Ana', 'hash')).students.at(-1)?.name).toBe('Ana 2')
  })
})

describe('the class list', () => {
  const addPerson = (students: Student[], key: string) =>
    addToClassList(withStudents(...students), new Map([[key, nameFields('Ana')]]), () => student('new'), 0)

  test('has a limit of its own, within which a known key can still be renamed', () => {
    const full = listedStudents(LISTED_STUDENTS_MAX)
    expect(addPerson(full, 'other')).toMatchObject({ reason: { code: 'list-too-long' } })
    expect(unwrap(addPerson(full, 'k0')).students[0]).toMatchObject({ id: 'l0', name: 'Ana', tokenHash: 'l0' })
    expect(addPerson([...full.slice(1), ...typedStudents(TYPED_NAMES_MAX)], 'other').ok).toBe(true)
  })

  test('does not count towards the limit of typed names', () => {
    const isAdded = (count: number) =>
      addToRoster(withStudents(...listedStudents(5), ...typedStudents(count)), 'x', 'X', 'hash').ok
    expect([TYPED_NAMES_MAX - 1, TYPED_NAMES_MAX].map(isAdded)).toEqual([true, false])
  })

  test('may repeat a row, but is rejected at the row that gives a key another name', () => {
    const people = ['Ana', ' Ana ', 'Bo'].map(name => ({ key: 'k', name }))
    expect(runToCompletion(cleanClassListInSteps(people))).toMatchObject({
      reason: { code: 'duplicate-list-key', row: 3 },
    })
  })

  test('is seated before the latest typed names if too many are connected', () => {
    const students = [...typedStudents(STUDENTS_MAX), ...listedStudents(1)]
    const ids = students.map(({ id }) => id)
    expect(studentsToSeat(withStudents(...students), new Set(ids))).toEqual(ids.toSpliced(STUDENTS_MAX - 1, 1))
  })
})
