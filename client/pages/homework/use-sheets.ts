import { playSteps } from '#shared/lesson/homework/play.ts'
import { answersOf, blankSheetSteps, withAnswers } from '#shared/lesson/homework/sheets.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { hexOfText } from '#shared/sim/engine/hash.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { useSteps } from '../../components/hooks/use-steps.ts'
import type { Homework, KeptTry } from './homework.ts'

/**
 * Names the fields of a sheet. Tries whose sheet has the same fields share what is written in them; where another try
 * gives other rows, each keeps its own. So trying again loses nothing.
 */
const formOf = ({ sheet, given }: SheetWork): string =>
  `${sheet} ${hexOfText(JSON.stringify(sheetOf(sheet).blank(given)))}`

function* blankSteps({ task }: Homework, { solution }: KeptTry): Generator<unknown, SheetWork[], void> {
  const played = yield* playSteps(task.mission, task.exercise, solution.moves)
  assert(played.ok, 'a try that was played here can be played again')
  return yield* blankSheetSteps(task, played.outcome)
}

/** The worksheets about the chosen try, with what is written on them; null without a try, and while it is replayed. */
export function useSheets(homework: Homework): { sheets: SheetWork[] | null; write: (work: SheetWork) => void } {
  const chosen = homework.chosen.value
  const { answers } = homework.kept.value
  const blanks = useSteps(() => chosen && blankSteps(homework, chosen), [chosen?.code])
  return {
    sheets: blanks?.map(blank => withAnswers(blank, answers[formOf(blank)] ?? '') ?? blank) ?? null,
    write: work => homework.keep({ answers: { ...homework.kept.peek().answers, [formOf(work)]: answersOf(work) } }),
  }
}
