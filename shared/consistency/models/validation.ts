import type { Json } from '../../util/json.ts'

/** Formats names for an error message: `"read", "write" or "cas"`. */
const formatAlternatives = (names: readonly string[]): string =>
  `${names
    .slice(0, -1)
    .map(name => `"${name}"`)
    .join(', ')} or "${names.at(-1) ?? ''}"`

/** Returns the error message for an `f` that is not one of `names`. */
export const unknownOperationError = (...names: readonly string[]): string => `f must be ${formatAlternatives(names)}`

/**
 * Returns an error message if an operation without a return value has a result. Accepts null, which some files use for
 * a missing result.
 */
export const validateNoResult = (operationName: string, result: Json | undefined): string | null =>
  result === undefined || result === null ? null : `${operationName} returns nothing: leave result out`

export const validateNoArg = (operationName: string, arg: Json): string | null =>
  arg === null ? null : `${operationName} takes no arg`
