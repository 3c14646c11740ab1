import type { ComponentType } from 'preact'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import type { SheetWords, Worksheet } from '#shared/lesson/sheets/worksheet.ts'

export interface PaperProps<Given, Answers, Words> {
  given: Given
  answers: Answers
  words: Words
}

export interface FormProps<Given, Answers, Words> extends PaperProps<Given, Answers, Words> {
  /** At every keystroke, with all answers, which fit the sheet's shape. */
  onChange: (answers: Answers) => void
}

/**
 * The body of a sheet, twice: title, task, rubric, counts and saving are the frame's. `Form` is written in. `Paper` is
 * read: by the lecturer, as the example, and on A4 (680 px wide), where blank answers leave lines to write on.
 */
interface Bodies<Given, Answers, Words> {
  Form: ComponentType<FormProps<Given, Answers, Words>>
  Paper: ComponentType<PaperProps<Given, Answers, Words> & { isMarking: boolean }>
}

export interface SheetView extends Bodies<unknown, unknown, SheetWords> {
  id: SheetId
}

/** Ties bodies to their sheet. Its types are let go here: a view is only ever handed work that its sheet has read. */
export function viewOf<Given, Answers, Words extends SheetWords>(
  { id }: Worksheet<Given, Answers, Words>,
  bodies: Bodies<NoInfer<Given>, NoInfer<Answers>, NoInfer<Words>>,
): SheetView {
  return { id, ...bodies } as SheetView
}
