import { describe, expect, test } from 'vitest'
import { buildTermTable } from '#shared/lesson/term/table.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { homework, piece, term, work } from './small-term.ts'

describe('the term table of a student with confirmed names', () => {
  const students = [
    { id: 'listed', name: 'Zoë Müller', listKey: '008' },
    { id: 'zoe', name: 'Zoë Müller 2', confirmedAs: 'listed' },
    { id: 'again', name: 'Zoë Müller 3', confirmedAs: 'listed' },
  ]
  const rowsWith = (pieces: SubmittedPiece[]) => buildTermTable({ ...work, students, pieces }, term.rounds).rows

  test('has one row, with the rounds that were played under those names', () => {
    const { participations } = term.rows.find(({ id }) => id === 'zoe')!
    expect(rowsWith([])).toMatchObject([{ id: 'listed', participations, hasOpenMatch: false }])
  })

  test.each([
    ['the latest piece', piece('zoe', homework, null, '', 1), 'again'],
    ['an earlier piece that an instructor graded', piece('zoe', homework, 'minimum', '', 1), 'zoe'],
    ['an earlier piece from their personal link', piece('listed', homework, null, '', 1), 'listed'],
  ])('counts %s', (_, earlier, counted) => {
    const [row] = rowsWith([earlier, piece('again', homework, null, '', 2)])
    expect(row?.results.flatMap(result => result.piece?.student ?? [])).toEqual([counted])
  })

  test.each([
    ['flags an attempt under another name that came after the grade', 3, { status: 'changed', newerPoints: 7.5 }],
    ['does not flag one that came before the grade', 1, { status: 'graded' }],
  ])('%s', (_, atMs, expected) => {
    const [row] = rowsWith([piece('zoe', homework, 'minimum', '', 2), piece('again', homework, null, '', atMs)])
    expect(row?.results.find(result => result.piece !== null)).toMatchObject({ level: 'minimum', ...expected })
  })
})
