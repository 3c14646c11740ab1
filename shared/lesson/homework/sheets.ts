// The worksheets of an exercise. A homework code contains only the answers, because the prefilled data follows from the
// round.

import { replayIncrementally } from '../../recording/replay.ts'
import { isSheetId } from '../sheets/ids.ts'
import { createSheetWork, isBlank, parseSheetWork } from '../sheets/sheet-work.ts'
import type { SheetWork } from '../sheets/sheet-work.ts'
import type { HomeworkTask } from './code/solution.ts'
import { studentSeatOf } from './round.ts'
import type { AttemptOutcome } from './play.ts'
import { upgradeSheetWork } from '../../sim/model/stored-names.ts'

/** Returns the exercise's unanswered worksheets in order, prefilled from an attempt's round. */
export function* createBlankSheetsInSteps(
  { exercise, mission }: HomeworkTask,
  { recording }: AttemptOutcome,
): Generator<unknown, SheetWork[], void> {
  if (exercise.sheets.length === 0) return []
  const { header } = recording
  const { facts } = yield* replayIncrementally(mission, recording)
  const round = { header, mission: mission, facts, node: header.nodes[studentSeatOf(mission)] ?? '' }
  return exercise.sheets.filter(isSheetId).map(id => createSheetWork(id, round))
}

/** Serialises a worksheet's answers for a solution. Returns '' if it is blank. */
export const serializeAnswers = (work: SheetWork): string => (isBlank(work) ? '' : JSON.stringify(work.answers))

/** Fills a blank worksheet with serialised answers. Returns null if they are invalid for it. Never throws. */
export function withAnswers(blank: SheetWork, text: string): SheetWork | null {
  if (text === '') return blank
  try {
    const answers: unknown = JSON.parse(text)
    const parsed = parseSheetWork(upgradeSheetWork({ ...blank, answers }))
    return parsed.ok ? parsed.work : null
  } catch {
    return null
  }
}
