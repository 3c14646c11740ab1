import { describe, expect, test } from 'vitest'
import { isGradeCurrent, gradedSheets, listHomework, listTakeHome, sheetToDo } from '#client/model/sheets/own-work.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { Grade, OwnPieceSummary } from '#shared/wire/work.ts'
import { partial } from '../../../helpers/partial.ts'

const submission = { n: 1, atMs: 1, firstAtMs: 1, by: 'student', found: null } as const
const grade = (atMs: number): Grade => ({ level: 'target', line: '', of: 1, atMs })
const piece = (name: string, occasion: string, overrides: Partial<OwnPieceSummary> = {}): OwnPieceSummary => ({
  item: { kind: 'sheet', name, occasion },
  revision: 1,
  hasDraft: false,
  handed: submission,
  mark: null,
  ...overrides,
})

describe("a student's work", () => {
  test("lists a round's worksheet until it is submitted for that round", () => {
    const toDo = (summary: OwnPieceSummary) => sheetToDo({ round: 2, pieces: [summary] }, 'heartbeat')
    expect(toDo(piece('detector', 'r1'))).toBe('detector')
    expect(toDo(piece('detector', 'r2', { handed: null }))).toBe('detector')
    expect(toDo(piece('detector', 'r2'))).toBeNull()
  })

  test.each([
    ['submitted homework until its deadline', submission, 0],
    ['other homework for two more weeks', null, 14 * 86_400_000],
  ])('lists %s', (_what, handed, lastMs) => {
    const exercise = partial<Exercise>({ id: 'e1', mission: 'cap', dueAtMs: 0 })
    const own = { exercises: [exercise], pieces: [piece('', '', { item: roundItemOf(exercise), handed })] }
    expect([lastMs, lastMs + 1].map(nowMs => listHomework(own, nowMs).length)).toEqual([1, 0])
  })

  test('lists an overridden round after its deadline, and excused homework as excused', () => {
    const exercise = partial<Exercise>({ id: 'e1', mission: 'cap', dueAtMs: 0 })
    const item = roundItemOf(exercise)
    const graded = { exercises: [exercise], pieces: [piece('', '', { item, mark: grade(5) })] }
    const excused = { exercises: [exercise], pieces: [], excused: [itemKey(item)] }
    expect([graded, excused].map(own => listHomework(own, 9)[0]?.status)).toEqual(['graded', 'excused'])
  })

  test('lists the latest take-home worksheets, and a submitted one only until the next round', () => {
    const takeHome = [
      { sheet: 'detector', round: 1 },
      { sheet: 'stamps', round: 2 },
      { sheet: 'explain', round: 2 },
    ]
    const listedIn = (round: number) =>
      listTakeHome({ round, takeHome, pieces: [piece('stamps', 'r2')] }).map(({ sheet }) => sheet)
    expect([2, 3].map(listedIn)).toEqual([['stamps', 'explain'], ['explain']])
  })

  test('lists grades newest first and skips unknown worksheets', () => {
    const pieces = [
      piece('stamps', 'r1', { mark: grade(1) }),
      piece('detector', 'r1'),
      piece('explain', 'habc', { mark: grade(2) }),
      piece('gone', 'r1', { mark: grade(3) }),
    ]
    expect(gradedSheets({ pieces }).map(({ sheet }) => sheet)).toEqual(['explain', 'stamps'])
  })

  test('treats a grade as current only until the work changes', () => {
    const graded = { mark: grade(1) }
    const variants = [graded, {}, { ...graded, hasDraft: true }, { ...graded, handed: { ...submission, n: 2 } }]
    expect(variants.map(overrides => isGradeCurrent(piece('stamps', 'r1', overrides)))).toEqual([
      true,
      false,
      false,
      false,
    ])
  })
})
