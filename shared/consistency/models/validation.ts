import type { Json } from '../../util/json.ts'

/** Returns the error message for an `f` that is not one of `names`. */
export function unknownOperationError(...names: readonly string[]): string {
  const quoted = names.map(name => `"${name}"`)
  return `f must be ${quoted.slice(0, -1).join(', ')} or ${quoted.at(-1)}`
}

/**
 * Returns an error message if an operation without a return value has a result. Accepts null, which some files use for
 * a missing result.
 */
export const validateNoResult = (operationName: string, result: Json | undefined): string | null =>
  result === undefined || result === null ? null : `${operationName} returns nothing: leave result out`

export const validateNoArg = (operationName: string, arg: Json): string | null =>
  arg === null ? null : `${operationName} takes no arg`
