import type { ComponentType } from 'preact'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import type { SheetWords, Worksheet } from '#shared/lesson/sheets/worksheet.ts'

export interface PaperProps<Given, Answers, Words> {
  given: Given
  answers: Answers
  words: Words
}

export interface FormProps<Given, Answers, Words> extends PaperProps<Given, Answers, Words> {
  /** Called on every keystroke with all answers, which match the worksheet's schema. */
  onChange: (answers: Answers) => void
}

/**
 * The two renderings of a worksheet's body. `Form` is editable. `Paper` is read-only: for grading, as the example, and
 * on A4 (680 px wide), where blank answers leave lines to write on. The editor provides the title, task, rubric, counts
 * and saving.
 */
interface Bodies<Given, Answers, Words> {
  Form: ComponentType<FormProps<Given, Answers, Words>>
  Paper: ComponentType<PaperProps<Given, Answers, Words> & { isMarking: boolean }>
}

export interface SheetView extends Bodies<unknown, unknown, SheetWords> {
  id: SheetId
}

/**
 * Associates components with their worksheet. Erasing the types is safe, because a view only receives work that its
 * worksheet has validated.
 */
export function viewOf<Given, Answers, Words extends SheetWords>(
  { id }: Worksheet<Given, Answers, Words>,
  bodies: Bodies<NoInfer<Given>, NoInfer<Answers>, NoInfer<Words>>,
): SheetView {
  return { id, ...bodies } as SheetView
}
