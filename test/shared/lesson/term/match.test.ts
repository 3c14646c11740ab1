import { describe, expect, test } from 'vitest'
import { limitListIds } from '#shared/classroom/list-ids.ts'
import { isClear, matchStudents, suggestMerges, toListedPeople } from '#shared/lesson/term/gradebook/match.ts'
import type { RosterEntry } from '#shared/wire/work.ts'
import { rosterOf } from './small-term.ts'

const CANVAS_ROSTER = 'Student Name,Student ID,Student SIS ID,Email\nAna Ruiz,88201,010000001,aruiz@uni.example'
const canvasGradebook = (row: string): string => `Student,ID,SIS User ID,SIS Login ID,Section\n${row},DS 1`

/** Returns the students of a class list that was imported from `text`. */
const classOf = (text: string): RosterEntry[] =>
  toListedPeople([], rosterOf(text).people, () => undefined).map(({ key, name, ids = [] }) => ({
    id: key,
    name,
    listKey: key,
    listIds: ids,
  }))

/** Returns, for each person of `text`, whether they are a known student, a new one, or raise a question. */
function outcomesOf(students: readonly RosterEntry[], text: string): string[] {
  const { people } = rosterOf(text)
  const { matches, suggestions } = matchStudents(students, people)
  const isAsked = new Set(suggestions.flatMap(({ candidates }) => candidates))
  return people.map(person => (matches.has(person) ? 'known' : isAsked.has(person) ? 'ask' : 'new'))
}

describe('another export', () => {
  test.each([
    ['all ids', canvasGradebook('"Ruiz, Ana",88201,010000001,aruiz'), 'known'],
    ["only the platform's id, under a new name", canvasGradebook('"Gil, Ana",88201,,agil'), 'known'],
    ['only the student number, under a new name', 'Name,ID number\nAna Gil,010000001', 'known'],
    ['the student number without its leading zero', 'Name,ID\nAna Ruiz,10000001', 'known'],
    ['the address as a login', canvasGradebook('"Gil, A.",5,7,ARuiz@uni.example'), 'known'],
    ['a number in a column of another kind, and the name', 'Name,ID\nAna Ruiz,88201', 'known'],
    ['a number in a column of another kind, but not the name', 'Name,ID\nIvo Novak,88201', 'new'],
    ['a student number, but neither name nor address', 'Name,ID,Mail\nIvo Novak,010000001,ivo@uni.example', 'ask'],
    ['only the name, in another order', 'Name,Username\n"Ruiz, Ana",aruiz', 'ask'],
    ['only the name, and no ids', 'Ana Ruiz', 'ask'],
    ['nothing', canvasGradebook('"Novak, Ivo",88204,010000004,inovak'), 'new'],
  ])('with a row that shares %s', (_, text, outcome) => {
    expect(outcomesOf(classOf(CANVAS_ROSTER), text)).toEqual([outcome])
  })

  test.each([
    ['aruiz@uni.example', 'Ana Gil', 'known'],
    ['aruiz', 'Ana Gil', 'known'],
    ['88201', 'Ana Ruiz', 'known'],
    ['88201', 'Ivo Novak', 'ask'],
    ['Ana Ruiz', 'Ana Ruiz', 'known'],
  ])('with a list of version 2.0, whose only key is %s for %s', (listKey, name, outcome) => {
    const text = 'Name,ID,Username,Mail\n"Ruiz, Ana",88201,aruiz,aruiz@uni.example'
    expect(outcomesOf([{ id: 'a', name, listKey }], text)).toEqual([outcome])
  })

  test('adds a namesake of a student who has a row of their own', () => {
    expect(outcomesOf(classOf(CANVAS_ROSTER), 'Name,ID\nAna Ruiz,010000009\nAna Ruiz,010000001')).toEqual([
      'new',
      'known',
    ])
  })

  test('takes a namesake with another student number for no clear match', () => {
    const { people } = rosterOf('Name,ID\nAna Ruiz,010000009')
    expect(matchStudents(classOf(CANVAS_ROSTER), people).suggestions.map(isClear)).toEqual([false])
  })

  test('ignores an address that two of its people have', () => {
    const students = [{ id: 'a', name: 'Office', listKey: 'x@u.es' }]
    expect(outcomesOf(students, 'Name,Mail,ID\nAna,x@u.es,7\nBo,x@u.es,8')).toEqual(['new', 'new'])
  })

  test.each(['Li Wei\nLi Wei\nBo Ek', 'Name,ID\nLi Wei,1\nLi Wei,2', 'a@u.es\nb@u.es', 'Name,ID\nAna,7\nBo,'])(
    'adds nobody if it is the same list (%#)',
    text => expect(new Set(outcomesOf(classOf(text), text))).toEqual(new Set(['known'])),
  )
})

describe('toListedPeople', () => {
  test('keeps the key and the spelling of a known student', () => {
    const students = classOf(CANVAS_ROSTER)
    const { people } = rosterOf(canvasGradebook('"Ruiz, Ana",88201,010000001,aruiz'))
    expect(toListedPeople(students, people, () => students[0])).toMatchObject([
      {
        key: 'aruiz@uni.example',
        name: 'Ana Ruiz',
        ids: expect.arrayContaining([{ kind: 'username', value: 'aruiz' }]),
      },
    ])
  })

  test("does not give a new person another student's key, and so their link", () => {
    const { people } = rosterOf('Name,ID\nIvo Novak,88201')
    const students = [{ id: 'a', name: 'Ana Ruiz', listKey: '88201' }]
    expect(toListedPeople(students, people, () => undefined)).toMatchObject([{ key: '88201 #2' }])
  })
})

test('limitListIds keeps the newest ids, each once', () => {
  const ids = '0 1 2 3 4 5 6 7 8 9 1'.split(' ').map(value => ({ kind: 'username' as const, value }))
  expect(limitListIds(ids).map(({ value }) => value)).toEqual('3 4 5 6 7 8 9 1'.split(' '))
})

describe('an open match', () => {
  const ana = { id: 'ana', name: 'Ana Ruiz', listKey: '88201' }
  const { people } = rosterOf(canvasGradebook('"Ruiz, Ana",88201,010000001,aruiz'))
  const otherNumber = [{ kind: 'student-number', value: '010000009' }] as const

  test.each<[string, Partial<RosterEntry>, boolean]>([
    ['a typed name', { name: 'Ana Ruiz 2' }, true],
    ['a claim under a nickname', { claims: 'ana' }, true],
    ['a second entry on the class list', { name: 'Ana Ruiz', listKey: 'aruiz@uni.example' }, true],
    ['a namesake with another number', { name: 'Ana Ruiz', listKey: '010000009', listIds: otherNumber }, false],
    ['a confirmed name', { name: 'Ana Ruiz 2', confirmedAs: 'ana' }, false],
  ])('with the work of %s', (_, fields, isOpen) => {
    const students = [ana, { id: 'other', name: 'Calm Badger', ...fields }]
    expect(matchStudents(students, people, new Set(['other'])).open.size).toBe(Number(isOpen))
  })

  test('is not caused by a name without work', () => {
    expect(matchStudents([ana, { id: 'other', name: 'Ana Ruiz 2' }], people, new Set(['ana'])).open.size).toBe(0)
  })
})

test('a claim on a confirmed name is one on its student, who has its work', () => {
  const students = [
    { id: 'zoe', name: 'Zoe Park', listKey: 'z@u.es' },
    { id: 'first', name: 'Zoe P', confirmedAs: 'zoe' },
    { id: 'second', name: 'Zoe P 2', claims: 'first' },
  ]
  expect(suggestMerges(students, new Set(['first']))).toMatchObject([
    { student: { id: 'second' }, candidates: [{ id: 'zoe' }], competitors: [{ id: 'zoe' }] },
  ])
})

test('a typed name is no clear match for a student who has a confirmed name, even one without work', () => {
  const students = [
    { id: 'zoe', name: 'Zoe Park', listKey: 'z@u.es' },
    { id: 'first', name: 'Park Zoe', confirmedAs: 'zoe' },
    { id: 'second', name: 'Zoe Park 2' },
  ]
  const { people } = rosterOf('Name,Email\nZoe Park,z@u.es')
  for (const suggestions of [suggestMerges(students, new Set()), matchStudents(students, people).suggestions]) {
    expect(suggestions).toMatchObject([{ student: { id: 'second' }, competitors: [{ id: 'first' }] }])
    expect(suggestions.some(isClear)).toBe(false)
  }
})
