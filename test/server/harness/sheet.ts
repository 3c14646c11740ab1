import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'

/** Returns a submission of the worksheet `explain` with the given text. */
export const makeWorksheet = (text: string): Json =>
  ({ ...createSheetWork('explain'), answers: { product: 'A photo service', text } }) as Json
