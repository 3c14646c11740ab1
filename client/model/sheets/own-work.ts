// Lists a student's open and graded work for the class page.

import type { Exercise } from '#shared/classroom/exercises.ts'
import { isSheetId, sheetsForMission } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey, formatOccasion, parseOccasion, takeHomeItemOf } from '#shared/wire/work.ts'
import type { WorkItem, Grade, Occasion, OwnPieceSummary, OwnWork } from '#shared/wire/work.ts'

/** How long unsubmitted homework stays listed after its deadline, and other homework after an instructor graded it. */
const LISTED_MS = 14 * 86_400_000

const isSubmitted = ({ pieces }: Pick<OwnWork, 'pieces'>, item: WorkItem): boolean =>
  pieces.some(piece => piece.handed !== null && itemKey(piece.item) === itemKey(item))

/** `graded` means that an instructor has overridden the grade of the round. */
type HomeworkStatus = 'due' | 'overdue' | 'done' | 'graded' | 'excused'

/** Returns the homework to list at `nowMs` (Unix time). */
export function listHomework(
  own: Pick<OwnWork, 'pieces' | 'exercises' | 'excused'>,
  nowMs: number,
): { exercise: Exercise; status: HomeworkStatus }[] {
  return own.exercises.flatMap((exercise): { exercise: Exercise; status: HomeworkStatus }[] => {
    const key = itemKey(roundItemOf(exercise))
    const { handed = null, mark = null } = own.pieces.find(({ item }) => itemKey(item) === key) ?? {}
    const listUntil = (endMs: number, status: HomeworkStatus) => (nowMs <= endMs ? [{ exercise, status }] : [])
    if (own.excused?.includes(key) === true) return listUntil(exercise.dueAtMs + LISTED_MS, 'excused')
    if (mark !== null) return listUntil(Math.max(exercise.dueAtMs, mark.atMs + LISTED_MS), 'graded')
    if (handed !== null) return listUntil(exercise.dueAtMs, 'done')
    return listUntil(exercise.dueAtMs + LISTED_MS, nowMs > exercise.dueAtMs ? 'overdue' : 'due')
  })
}

/** Returns the last homework that a lesson of version 1.1 set. Once submitted, it is listed until the next round. */
export function listTakeHome(
  own: Pick<OwnWork, 'pieces' | 'round' | 'takeHome'>,
): { sheet: SheetId; round: number; isDone: boolean }[] {
  const { takeHome = [] } = own
  return takeHome.flatMap(({ sheet, round }) => {
    const isDone = isSubmitted(own, takeHomeItemOf({ sheet, round }))
    const isListed = round === (isDone ? own.round : takeHome.at(-1)?.round)
    return isListed && isSheetId(sheet) ? [{ sheet, round, isDone }] : []
  })
}

/**
 * Returns the worksheet for the latest round, or null if there is none or it was submitted. `mission` is that round's
 * mission.
 */
export function sheetToDo(own: Pick<OwnWork, 'pieces' | 'round'>, mission: string): SheetId | null {
  const [name] = sheetsForMission(mission)
  const occasion = formatOccasion({ round: own.round })
  return name === undefined || isSubmitted(own, { kind: 'sheet', name, occasion }) ? null : name
}

export interface GradedSheet {
  sheet: SheetId
  occasion: Occasion
  grade: Grade
}

/** Returns the graded worksheets, most recently graded first. */
export function gradedSheets({ pieces }: Pick<OwnWork, 'pieces'>): GradedSheet[] {
  return pieces
    .flatMap(({ item, mark: grade }) => {
      const occasion = parseOccasion(item.occasion)
      return item.kind === 'sheet' && isSheetId(item.name) && occasion !== null && grade !== null
        ? [{ sheet: item.name, occasion, grade }]
        : []
    })
    .toSorted((a, b) => b.grade.atMs - a.grade.atMs)
}

/** Returns whether the grade applies to the current work: nothing was edited or resubmitted since. */
export const isGradeCurrent = ({ mark: grade, handed, hasDraft }: OwnPieceSummary): boolean =>
  grade !== null && grade.of === handed?.n && !hasDraft
