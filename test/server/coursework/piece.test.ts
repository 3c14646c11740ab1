import { describe, expect, test } from 'vitest'
import {
  classifyWrite,
  mergeIntoVerifiedPiece,
  mergePieces,
  nextRow,
  pieceOf,
  toEarlierVersion,
  withDraft,
  withGrade,
  withSubmission,
} from '#server/coursework/piece.ts'
import type { Piece } from '#server/coursework/piece.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import type { GradeLevel, PieceWrite } from '#shared/wire/work.ts'
import { EXERCISE, ITEM } from './work-fixtures.ts'

const WRITE: PieceWrite = { baseRevision: 0, writer: 'laptop', count: 2, content: null, submit: false }

type Step = (piece: Piece) => Piece
const save =
  (text: string): Step =>
  piece =>
    withDraft(piece, WRITE, text)
const submit =
  (text: string, atMs: number): Step =>
  piece =>
    withSubmission(piece, text, { atMs, by: 'student', found: null })
const grade =
  (level: GradeLevel): Step =>
  piece =>
    withGrade(piece, { level, line: '', of: piece.handed!.n, atMs: 0 })

/** Returns a piece as it is read from the store after these steps. */
const pieceAfter = (...steps: Step[]): Piece =>
  steps.reduce((piece, step) => pieceOf('ada', ITEM, nextRow(step(piece))), pieceOf('ada', ITEM, null))

const archivedTexts = ({ replaced }: Piece): string[] => replaced.map(({ content }) => content)

describe('a piece of work', () => {
  test.each([
    ['the next write of the same page', { count: 3 }, 'new', 'next'],
    ['the same write again', {}, 'saved', 'repeated'],
    ['an earlier write that was overtaken', { count: 1 }, 'old', 'repeated'],
    ['another page that has not seen it', { writer: 'phone', count: 3 }, 'new', 'behind'],
    ['another page that has the same text', { writer: 'phone' }, 'saved', 'next'],
  ])('classifies %s', (_title, write, text, kind) =>
    expect(classifyWrite(pieceAfter(submit('submitted', 1), save('saved')), { ...WRITE, ...write }, text)).toBe(kind),
  )

  test('has a draft only while that differs from the submission', () => {
    const drafts = [
      pieceAfter(save('same'), submit('same', 1)),
      pieceAfter(submit('same', 1), save('same')),
      pieceAfter(save('mine'), submit('imported', 1)),
    ].map(({ draft }) => draft)
    expect(drafts).toEqual([null, null, 'mine'])
  })

  test('remembers the time of its first submission', () =>
    expect(pieceAfter(submit('a', 1), submit('b', 2), submit('c', 3)).handed).toMatchObject({ firstAtMs: 1, atMs: 3 }))

  test('counts its draft and its submission in UTF-8', () => {
    const bytesOf = (draft: string, content: string) => pieceAfter(submit(content, 1), save(draft)).bytes
    expect(bytesOf('é', '複') - bytesOf('e', 'f')).toBe(3)
  })
})

describe('mergePieces', () => {
  const earlier = pieceAfter(submit('first', 1), submit('earlier', 2), grade('minimum'))
  const later = pieceAfter(submit('later', 3), grade('target'))

  test.each([
    ['source', later, earlier],
    ['target', earlier, later],
  ])('makes the later submission, of the %s, current with its grade, and archives the other', (_title, from, into) => {
    const merged = mergePieces(from, into, 9)
    expect(merged).toMatchObject({
      content: 'later',
      handed: { n: 3, atMs: 3, firstAtMs: 1 },
      mark: { level: 'target', of: 3 },
      hasHistory: true,
    })
    expect(merged.replaced.map(({ head }) => toEarlierVersion(1, head).grade?.level)).toEqual(['minimum'])
  })

  test('does not make an outdated grade current', () => {
    const regraded = pieceAfter(submit('graded', 3), grade('target'), submit('changed', 4))
    expect(mergePieces(regraded, earlier, 9).mark?.of).toBe(0)
  })

  test.each([
    ['both have one', save('source')(earlier), 'source', ['earlier', 'target']],
    ['only the target has one', earlier, 'target', ['earlier']],
  ])('loses no draft if %s', (_title, from, draft, archived) => {
    const merged = mergePieces(from, save('target')(later), 9)
    expect([merged.draft, archivedTexts(merged)]).toEqual([draft, archived])
  })

  test('shows a conflict to every page that was open before', () => {
    const merged = mergePieces(pieceAfter(save('source')), pieceAfter(submit('target', 1), save('target')), 9)
    const kinds = [0, 1, 2].map(baseRevision => classifyWrite(merged, { ...WRITE, baseRevision, count: 3 }, 'new'))
    expect(kinds).toEqual(['behind', 'behind', 'behind'])
  })
})

test('mergeIntoVerifiedPiece takes the graded submission of a typed name, but not its draft, if there is none', () => {
  const typed = pieceAfter(submit('typed', 1), grade('target'), save('typed draft'))
  const merged = mergeIntoVerifiedPiece(typed, pieceAfter(save('own draft')), 9)
  expect(merged).toMatchObject({ content: 'typed', mark: { level: 'target', of: 1 }, draft: 'own draft' })
  expect(archivedTexts(merged)).toEqual(['typed draft'])
})

describe("an instructor's grade of a round", () => {
  const roundAfter = (...steps: Step[]): Piece => ({ ...pieceAfter(...steps), item: roundItemOf(EXERCISE) })
  const overridden = roundAfter(submit('first', 1), grade('target'))

  test.each<[string, () => Piece]>([
    ['a later attempt', () => submit('later', 2)(overridden)],
    ['a merge with a later attempt', () => mergePieces(overridden, roundAfter(submit('later', 2)), 9)],
    ['a merge into a verified attempt', () => mergeIntoVerifiedPiece(overridden, roundAfter(submit('later', 2)), 9)],
  ])('survives %s, and is marked as given for another one', (_what, change) => {
    const { content, mark, handed } = change()
    expect([content, mark?.level, mark?.of === handed?.n]).toEqual(['later', 'target', false])
  })
})
