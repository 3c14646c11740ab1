import type { ComponentType } from 'preact'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import type { SheetText, Worksheet } from '#shared/lesson/sheets/worksheet.ts'

export interface PaperProps<Given, Answers, Text> {
  given: Given
  answers: Answers
  text: Text
}

export interface FormProps<Given, Answers, Text> extends PaperProps<Given, Answers, Text> {
  /** Called on every keystroke with all answers, which match the worksheet's schema. */
  onChange: (answers: Answers) => void
}

/**
 * The two renderings of a worksheet's body. `Form` is editable. `Paper` is read-only: for grading, as the example, and
 * on A4 (680 px wide), where blank answers leave lines to write on. The editor provides the title, task, rubric, counts
 * and saving.
 */
interface Bodies<Given, Answers, Text> {
  Form: ComponentType<FormProps<Given, Answers, Text>>
  Paper: ComponentType<PaperProps<Given, Answers, Text> & { isMarking: boolean }>
}

export interface SheetView extends Bodies<unknown, unknown, SheetText> {
  id: SheetId
}

/**
 * Associates components with their worksheet. Erasing the types is safe, because a view only receives work that its
 * worksheet has validated.
 */
export function viewOf<Given, Answers, Text extends SheetText>(
  { id }: Worksheet<Given, Answers, Text>,
  bodies: Bodies<NoInfer<Given>, NoInfer<Answers>, NoInfer<Text>>,
): SheetView {
  return { id, ...bodies } as SheetView
}
