import type { Operation } from '../history.ts'
import { valueText } from '../json.ts'

/** Whether it is a change that may answer the value that it replaced, as a swap or Redis's GETSET does. */
export const mayAnswerOld = ({ f }: Pick<Operation, 'f'>): boolean => f === 'write' || f === 'put' || f === 'append'

/** Whether it is such a change, and did answer: it read and wrote in one step. */
export const answersOld = (operation: Operation): boolean => operation.result !== undefined && mayAnswerOld(operation)

/** ` (was 2)` after the words for such a change; nothing if it did not answer. */
export const wasWords = ({ result }: Operation): string => (result === undefined ? '' : ` (was ${valueText(result)})`)
