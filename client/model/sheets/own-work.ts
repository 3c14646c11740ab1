import type { Exercise } from '#shared/classroom/exercises.ts'
import { isSheetId, sheetsAfter } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey, occasionOf, readOccasion } from '#shared/wire/work.ts'
import type { Item, Mark, Occasion, OwnHead, OwnWork } from '#shared/wire/work.ts'

/** What the page of a class tells a student of their work: what is to do, and what has come back. */

/** What is past its last day is listed for so long yet, unless it is handed in. In ms. */
const OVERDUE_MS = 14 * 86_400_000

const isHanded = ({ pieces }: Pick<OwnWork, 'pieces'>, item: Item): boolean =>
  pieces.some(piece => piece.handed !== null && itemKey(piece.item) === itemKey(item))

/** The homework that can be done at `nowMs` (since 1970). `lateMs` is negative before its last day ends. */
export function homeworkOf(
  own: Pick<OwnWork, 'pieces' | 'exercises'>,
  nowMs: number,
): { exercise: Exercise; isDone: boolean; lateMs: number }[] {
  return own.exercises
    .map(exercise => ({ exercise, isDone: isHanded(own, roundItemOf(exercise)), lateMs: nowMs - exercise.dueAtMs }))
    .filter(({ isDone, lateMs }) => lateMs <= (isDone ? 0 : OVERDUE_MS))
}

/** The sheet that suits the latest round, which was of `mission`; null once it is handed in. */
export function sheetToDo(own: Pick<OwnWork, 'pieces' | 'round'>, mission: string): SheetId | null {
  const [name] = sheetsAfter(mission)
  const occasion = occasionOf({ round: own.round })
  return name === undefined || isHanded(own, { kind: 'sheet', name, occasion }) ? null : name
}

export interface MarkedSheet {
  sheet: SheetId
  occasion: Occasion
  mark: Mark
}

/** The sheets that have a mark, the latest mark first. */
export function markedSheets({ pieces }: Pick<OwnWork, 'pieces'>): MarkedSheet[] {
  return pieces
    .flatMap(({ item, mark }) => {
      const occasion = readOccasion(item.occasion)
      return item.kind === 'sheet' && isSheetId(item.name) && occasion !== null && mark !== null
        ? [{ sheet: item.name, occasion, mark }]
        : []
    })
    .toSorted((a, b) => b.mark.atMs - a.mark.atMs)
}

/** Whether the mark is for what the student has before them: nothing was written or handed in since. */
export const isMarkedAsItStands = ({ mark, handed, hasDraft }: OwnHead): boolean =>
  mark !== null && mark.of === handed?.n && !hasDraft
