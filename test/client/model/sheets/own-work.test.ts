import { describe, expect, test } from 'vitest'
import { isGradeCurrent, gradedSheets, sheetToDo } from '#client/model/sheets/own-work.ts'
import type { Grade, OwnPieceSummary } from '#shared/wire/work.ts'

const handed = { n: 1, atMs: 1, firstAtMs: 1, by: 'student', found: null } as const
const mark = (atMs: number): Grade => ({ level: 'target', line: '', of: 1, atMs })
const piece = (name: string, occasion: string, more: Partial<OwnPieceSummary> = {}): OwnPieceSummary => ({
  item: { kind: 'sheet', name, occasion },
  revision: 1,
  hasDraft: false,
  handed,
  mark: null,
  ...more,
})

describe("a student's work", () => {
  test("lists a round's worksheet until it is submitted for that round", () => {
    const toDo = (one: OwnPieceSummary) => sheetToDo({ round: 2, pieces: [one] }, 'heartbeat')
    expect(toDo(piece('detector', 'r1'))).toBe('detector')
    expect(toDo(piece('detector', 'r2', { handed: null }))).toBe('detector')
    expect(toDo(piece('detector', 'r2'))).toBeNull()
  })

  test('lists grades newest first and skips unknown worksheets', () => {
    const pieces = [
      piece('stamps', 'r1', { mark: mark(1) }),
      piece('detector', 'r1'),
      piece('explain', 'habc', { mark: mark(2) }),
      piece('gone', 'r1', { mark: mark(3) }),
    ]
    expect(gradedSheets({ pieces }).map(({ sheet }) => sheet)).toEqual(['explain', 'stamps'])
  })

  test('treats a grade as current only until the work changes', () => {
    const marked = { mark: mark(1) }
    const heads = [marked, {}, { ...marked, hasDraft: true }, { ...marked, handed: { ...handed, n: 2 } }]
    expect(heads.map(more => isGradeCurrent(piece('stamps', 'r1', more)))).toEqual([true, false, false, false])
  })
})
