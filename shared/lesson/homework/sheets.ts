import { replaySteps } from '../../recording/replay.ts'
import { isSheetId } from '../sheets/ids.ts'
import { beginWork, isBlank, readWork } from '../sheets/sheet-work.ts'
import type { SheetWork } from '../sheets/sheet-work.ts'
import type { Task } from './code/solution.ts'
import { seatIn } from './play.ts'
import type { Outcome } from './play.ts'

/** The worksheets of an exercise. A code carries only their answers: what is given follows from the round. */

/** Its worksheets in their order, filled from the round of a try, with nothing written on them. */
export function* blankSheetSteps(
  { exercise, mission }: Task,
  { recording }: Outcome,
): Generator<unknown, SheetWork[], void> {
  if (exercise.sheets.length === 0) return []
  const { header } = recording
  const { facts } = yield* replaySteps(recording)
  const round = { header, scenario: mission, facts, node: header.nodes[seatIn(mission)] ?? '' }
  return exercise.sheets.filter(isSheetId).map(id => beginWork(id, round))
}

/** What is written on a sheet, as a solution holds it: '' for nothing. */
export const answersOf = (work: SheetWork): string => (isBlank(work) ? '' : JSON.stringify(work.answers))

/** A blank sheet with such a text written on it; null where that is no answer to this sheet. Never throws. */
export function withAnswers(blank: SheetWork, text: string): SheetWork | null {
  if (text === '') return blank
  try {
    const answers: unknown = JSON.parse(text)
    const read = readWork({ ...blank, answers })
    return read.ok ? read.work : null
  } catch {
    return null
  }
}
