import { formatList } from '../../../i18n/format.ts'
import type { Part } from '../types.ts'

/** Parts as a sentence names them: `the picture and the prices`. */
export const theParts = (parts: readonly Part[]): string => formatList(parts.map(part => `the ${part}`))
