import { replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { serializeAnswers, createBlankSheetsInSteps, withAnswers } from '#shared/lesson/homework/sheets.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { checksumHex } from '#shared/sim/engine/hash.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import type { Homework, Attempt } from './homework.ts'

/**
 * Returns the key under which a worksheet's answers are stored, derived from its set of fields. The fields depend on
 * the played round: attempts that produce the same fields share their answers, and other attempts get their own, so
 * playing again never loses answers.
 */
const formKey = ({ sheet, given: sheetData }: SheetWork): string =>
  `${sheet} ${checksumHex(JSON.stringify(sheetOf(sheet).blank(sheetData)))}`

function* prepareBlankSheetsInSteps({ task }: Homework, { solution }: Attempt): Generator<unknown, SheetWork[], void> {
  const played = yield* replayAttemptInSteps(task.mission, task.exercise, solution.moves)
  assert(played.ok, 'a try that was played here can be played again')
  return yield* createBlankSheetsInSteps(task, played.outcome)
}

/**
 * Returns the worksheets for the selected attempt, with the student's answers. `sheets` is null if there is no attempt
 * or while it is being replayed.
 */
export function useSheets(homework: Homework): { sheets: SheetWork[] | null; write: (work: SheetWork) => void } {
  const selectedAttempt = homework.selectedAttempt.value
  const { answers } = homework.stored.value
  const blanks = useTimeSliced(
    () => selectedAttempt && prepareBlankSheetsInSteps(homework, selectedAttempt),
    [selectedAttempt?.code],
  )
  return {
    sheets: blanks?.map(blank => withAnswers(blank, answers[formKey(blank)] ?? '') ?? blank) ?? null,
    write: work =>
      homework.save({ answers: { ...homework.stored.peek().answers, [formKey(work)]: serializeAnswers(work) } }),
  }
}
