import type { Operation } from '../history.ts'
import { formatJson } from '../json.ts'

/** Returns whether the operation is an update that may return the previous value, like a swap or Redis's GETSET. */
export const mayReturnPrevious = ({ f }: Pick<Operation, 'f'>): boolean =>
  f === 'write' || f === 'put' || f === 'append'

/** Returns whether the operation is an update that did return the previous value, and so read and wrote atomically. */
export const returnsPrevious = (operation: Operation): boolean =>
  operation.result !== undefined && mayReturnPrevious(operation)

/** Returns a suffix with an update's previous value, such as ` (was 2)`, or an empty string if it has no result. */
export const formatPreviousValue = ({ result }: Operation): string =>
  result === undefined ? '' : ` (was ${formatJson(result)})`
