import { describe, expect, test } from 'vitest'
import { gradebookCsv } from '#shared/lesson/term/gradebook/gradebook.ts'
import { matchStudents, personOf } from '#shared/lesson/term/gradebook/match.ts'
import type { ManualMatches } from '#shared/lesson/term/gradebook/match.ts'
import { PEOPLE_MAX, parseRoster } from '#shared/lesson/term/gradebook/roster.ts'
import { gradebookFor, PLATFORM_EXPORTS, POINTS, rosterOf, term } from './small-term.ts'

describe('parseRoster', () => {
  test('detects the platform by its columns, and skips rows without an id', () => {
    expect(Object.values(PLATFORM_EXPORTS).map(list => rosterOf(list).platform)).toEqual(Object.keys(PLATFORM_EXPORTS))
    expect(rosterOf(PLATFORM_EXPORTS.canvas).people.map(({ id }) => id)).toEqual(['101', '102', '199'])
    expect(rosterOf('LastName,FirstName,ID,Section\nRuiz,Ana,7,A').people[0]?.name).toBe('Ana Ruiz')
    expect(rosterOf('Prénom,Nom,Courriel\nAna,Ruiz,a@b.fr').people[0]?.identity).toEqual(['Ana', 'Ruiz', 'a@b.fr'])
  })

  test('accepts files re-saved by Excel: semicolons or tabs, Windows-1252 or UTF-16', () => {
    const text = 'Vorname;Nachname;E-Mail-Adresse\r\n"Zoë ""Z""";"Müller; Dr.";z@uni.example\r\n\r\n'
    for (const bytes of [Buffer.from(text, 'latin1'), Buffer.from(`\ufeff${text.replace(/;(?! )/g, '\t')}`, 'utf16le')])
      expect(parseRoster(bytes)).toMatchObject({
        roster: { people: [{ name: 'Zoë "Z" Müller; Dr.', id: 'z@uni.example' }] },
      })
  })

  test.each([
    ['PK\x03\x04 a workbook', 'not-text'],
    ['', 'empty'],
    ['Student,ID,Section\nPoints Possible,,', 'empty'],
    ['Name,Grade\nAna,"1', 'unknown'],
    [`Name,Mail\n${'Ana,a@b.c\n'.repeat(PEOPLE_MAX + 1)}`, 'too-large'],
  ])('rejects an invalid file with a reason (%#)', (text, reason) => {
    expect(parseRoster(Buffer.from(text))).toEqual({ ok: false, reason })
  })
})

describe('matchStudents', () => {
  const NAMES = [
    'Ana García López',
    'Ana Ruiz',
    'Jürgen Groß',
    'Li Wei',
    'Li Wei',
    "Seán O'Neil",
    'Bo Ek',
    'Bo Ek Lund',
  ]
  const { people } = rosterOf(['Name,Mail', ...NAMES.map((name, index) => `${name},${index}@uni.example`)].join('\n'))
  const matchOf = (name: string, choices: ManualMatches = {}) =>
    matchStudents([{ id: 's', name }], people, choices).get('s')

  test.each([
    ['ruiz, ana', 'same', 'Ana Ruiz'],
    ['Juergen Gross', 'same', 'Jürgen Groß'],
    ['Sean ONeil', 'same', "Seán O'Neil"],
    ['Ana G.', 'guess', 'Ana García López'],
    ['Jürgen', 'guess', 'Jürgen Groß'],
    ['Ana Ruiz 2', 'guess', 'Ana Ruiz'],
    ['Ana María Ruiz', 'guess', 'Ana Ruiz'],
    ['Ana', 'open', undefined],
    ['Li Wei', 'open', undefined],
    ['Bo Ek', 'open', undefined],
    ['J', 'open', undefined],
    ['🦊', 'open', undefined],
  ])('%s: %s %s', (typed, is, name) => {
    const match = matchOf(typed)
    expect([match?.is, match?.is === 'open' ? undefined : match?.person?.name]).toEqual([is, name])
    expect(personOf(match) !== null).toBe(is === 'same')
  })

  test('prefers a manual match to the name, and stores it under an opaque key', () => {
    const key = people[4]?.key ?? ''
    expect(personOf(matchOf('Ana Ruiz', { s: key }))?.id).toBe('4@uni.example')
    expect(matchOf('Ana Ruiz', { s: '' })).toEqual({ is: 'chosen', person: null })
    expect(matchOf('Ana Ruiz', { s: 'of another list' })?.is).toBe('same')
    expect(key).toMatch(/^\w{1,7}-\w{1,7}$/)
  })
})

describe('gradebookCsv', () => {
  const [sheet, homework] = ['After round 2: Replication or sharding?', 'Homework 1: Election']

  test('preserves ids and uses each platform\'s marker for "no grade"', () => {
    expect(gradebookFor('moodle').split('\r\n')).toEqual([
      `Nombre,Apellido(s),Dirección de correo,Número de ID,${sheet},${homework}`,
      'José,Ñúñez,jose@uni.example,007,7.5,10',
      'Zoë,Mueller,zoe@uni.example,008,0,-',
      '',
    ])
    expect(gradebookFor('canvas').split('\r\n')).toEqual([
      `Student,ID,SIS User ID,SIS Login ID,Section,${sheet},${homework}`,
      'Points Possible,,,,,10,10',
      '"Ñúñez, José",101,007,jose,"DS, group 1",7.5,10',
      '"Müller, Zoë",102,008,zoe,"DS, group 1",0,',
      '',
    ])
    expect(gradebookFor('brightspace').split('\r\n')).toEqual([
      `OrgDefinedId,Username,${sheet} Points Grade,${homework} Points Grade,End-of-Line Indicator`,
      '#007,#jose,7.5,10,#',
      '#008,#zoe,0,,#',
      '',
    ])
  })

  test('gives a student who joined twice the better grades, and makes headings unique and safe', () => {
    const roster = rosterOf('Name,Mail\n=cmd(),a@uni.example')
    const key = roster.people[0]?.key ?? ''
    const matches = matchStudents(term.rows, roster.people, { zoe: key, jose: key })
    expect(
      gradebookCsv(term, roster, matches, { points: POINTS, titleOf: () => '=DS (12)', roundsTitle: 'Rounds' }),
    ).toBe("Name,Mail,DS 12,DS 12 #2,Rounds\r\n'=cmd(),a@uni.example,7.5,10,2\r\n")
  })
})
