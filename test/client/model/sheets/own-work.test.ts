import { describe, expect, test } from 'vitest'
import { isGradeCurrent, gradedSheets, sheetToDo } from '#client/model/sheets/own-work.ts'
import type { Grade, OwnPieceSummary } from '#shared/wire/work.ts'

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
