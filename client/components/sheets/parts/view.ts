import type { ComponentType } from 'preact'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import type { SheetText, Worksheet } from '#shared/lesson/sheets/worksheet.ts'

export interface SheetPaperProps<Problem, Answers, Text> {
  problem: Problem
  answers: Answers
  text: Text
}

export interface SheetFormProps<Problem, Answers, Text> extends SheetPaperProps<Problem, Answers, Text> {
  /** Called on every keystroke with all answers, which match the worksheet's schema. */
  onChange: (answers: Answers) => void
}

/**
 * The two renderings of a worksheet's body. `Form` is editable. `Paper` is read-only, and is used for grading, for the
 * example, and for printing on A4 (680 px wide), where blank answers leave lines to write on. The surrounding editor
 * adds the title, task and rubric, and saves the answers.
 */
interface SheetComponents<Problem, Answers, Text> {
  Form: ComponentType<SheetFormProps<Problem, Answers, Text>>
  Paper: ComponentType<SheetPaperProps<Problem, Answers, Text> & { isGrading: boolean }>
}

export interface SheetView extends SheetComponents<unknown, unknown, SheetText> {
  id: SheetId
}

/**
 * Associates components with their worksheet. Erasing the types is safe, because a view only receives work that its
 * worksheet has validated.
 */
export function defineSheetView<Problem, Answers, Text extends SheetText>(
  { id }: Worksheet<Problem, Answers, Text>,
  components: SheetComponents<NoInfer<Problem>, NoInfer<Answers>, NoInfer<Text>>,
): SheetView {
  return { id, ...components } as SheetView
}
