// The puzzle step of a lesson, as changes of the class record. While the puzzle's slide is shown, the record collects
// who has broken it. The slide then shows one attack, and a question asks for the result of its rematch. This module
// loads no puzzle: see `puzzle-prediction.ts`, and docs/decisions/37-the-class-predicts-an-attack-on-the-fix.md.

import { acceptChange, rejectChange } from '../../classroom/class-record.ts'
import type { ClassChange, ClassRecord, PuzzleWins } from '../../classroom/class-record.ts'
import type { Question } from '../../classroom/questions/question.ts'
import { openQuestion } from '../../classroom/questions/questions.ts'

export const PUZZLE_MINUTES = 5

/** Returns the id of the puzzle on the class's screens, or null. */
export const openPuzzleOf = ({ shown }: Pick<ClassRecord, 'shown'>): string | null =>
  shown?.slide.kind === 'puzzle' ? shown.slide.puzzle : null

/** Returns the codes of the winning attack on the class's screens, if one is shown. */
export const shownAttackOf = ({ shown }: Pick<ClassRecord, 'shown'>): readonly string[] | undefined =>
  shown?.slide.kind === 'puzzle' ? shown.slide.attack : undefined

/** Returns the wins of the puzzle on the class's screens, if it has any. */
export const winsOf = (record: ClassRecord): PuzzleWins | undefined =>
  record.puzzleWins?.puzzle === openPuzzleOf(record) ? record.puzzleWins : undefined

/** Counts the students on the roster who have broken the puzzle on the class's screens. */
export function countWinners(record: ClassRecord): number {
  const winners = new Set(winsOf(record)?.students)
  return record.students.filter(({ id }) => winners.has(id)).length
}

/** Counts a student's win, once. The caller must have replayed the attack. */
export function recordWin(record: ClassRecord, student: string, puzzle: string, codes: readonly string[]): ClassChange {
  if (openPuzzleOf(record) !== puzzle) return rejectChange({ code: 'puzzle-closed' })
  const { students = [], attack = codes } = winsOf(record) ?? {}
  if (students.includes(student)) return acceptChange(record)
  return acceptChange({ ...record, puzzleWins: { puzzle, students: [...students, student], attack } })
}

/** Replaces the puzzle on the class's screens with a winning attack on it. */
export function showAttack(record: ClassRecord, puzzle: string, attack: readonly string[], nowMs: number): ClassChange {
  if (openPuzzleOf(record) !== puzzle) return rejectChange({ code: 'puzzle-closed' })
  return acceptChange({ ...record, shown: { slide: { kind: 'puzzle', puzzle, attack }, sinceMs: nowMs } })
}

/** A question about an attack. It holds only codes. */
export type Prediction = Required<Pick<Question, 'puzzle' | 'options' | 'right'>>

/** Opens the vote on an attack on the puzzle that is on the class's screens. */
export function openPrediction(record: ClassRecord, prediction: Prediction): ClassChange {
  if (openPuzzleOf(record) !== prediction.puzzle.id) return rejectChange({ code: 'puzzle-closed' })
  return openQuestion(record, { n: (record.questions ?? 0) + 1, text: '', ...prediction })
}
