import { beginWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'

/** The worksheet `explain` with this text on it, as it is handed in. */
export const aSheet = (text: string): Json =>
  ({ ...beginWork('explain'), answers: { product: 'A photo service', text } }) as Json
