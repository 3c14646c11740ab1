// Lists a student's open and graded work for the class page.

import type { Exercise } from '#shared/classroom/exercises.ts'
import { isSheetId, sheetsForMission } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey, formatOccasion, parseOccasion } from '#shared/wire/work.ts'
import type { WorkItem, Grade, Occasion, OwnPieceSummary, OwnWork } from '#shared/wire/work.ts'

/** How long unsubmitted homework stays listed after its deadline. */
const OVERDUE_MS = 14 * 86_400_000

const isHanded = ({ pieces }: Pick<OwnWork, 'pieces'>, item: WorkItem): boolean =>
  pieces.some(piece => piece.handed !== null && itemKey(piece.item) === itemKey(item))

/** Returns the homework to list at `nowMs` (Unix time). `lateMs` is negative before the deadline. */
export function homeworkOf(
  own: Pick<OwnWork, 'pieces' | 'exercises'>,
  nowMs: number,
): { exercise: Exercise; isDone: boolean; lateMs: number }[] {
  return own.exercises
    .map(exercise => ({ exercise, isDone: isHanded(own, roundItemOf(exercise)), lateMs: nowMs - exercise.dueAtMs }))
    .filter(({ isDone, lateMs }) => lateMs <= (isDone ? 0 : OVERDUE_MS))
}

/** Returns the worksheet for the latest round, whose mission is given, or null if there is none or it was submitted. */
export function sheetToDo(own: Pick<OwnWork, 'pieces' | 'round'>, mission: string): SheetId | null {
  const [name] = sheetsForMission(mission)
  const occasion = formatOccasion({ round: own.round })
  return name === undefined || isHanded(own, { kind: 'sheet', name, occasion }) ? null : name
}

export interface MarkedSheet {
  sheet: SheetId
  occasion: Occasion
  mark: Grade
}

/** Returns the graded worksheets, most recently graded first. */
export function markedSheets({ pieces }: Pick<OwnWork, 'pieces'>): MarkedSheet[] {
  return pieces
    .flatMap(({ item, mark }) => {
      const occasion = parseOccasion(item.occasion)
      return item.kind === 'sheet' && isSheetId(item.name) && occasion !== null && mark !== null
        ? [{ sheet: item.name, occasion, mark }]
        : []
    })
    .toSorted((a, b) => b.mark.atMs - a.mark.atMs)
}

/** Returns whether the grade applies to the current work: nothing was edited or resubmitted since. */
export const isMarkedAsItStands = ({ mark, handed, hasDraft }: OwnPieceSummary): boolean =>
  mark !== null && mark.of === handed?.n && !hasDraft
