import type { Json } from '../../../util/json.ts'
import type { Operation } from '../../history.ts'

/**
 * Returns a flag for each prefix length of `text`: whether that prefix can be built from an initial string or a put,
 * followed by appends. Each append may be used any number of times. Does at most one lookup per character and distinct
 * append length.
 */
function buildablePrefixLengths(text: string, operations: readonly Operation[], from: readonly Json[]): Uint8Array {
  const pieces = new Set<string>()
  const starts = from.map(String)
  for (const { f, arg } of operations) {
    if (f === 'append') pieces.add(arg as string)
    else if (f === 'put') starts.push(arg as string)
  }
  const lengths = [...new Set([...pieces].map(({ length }) => length))]
  const buildable = new Uint8Array(text.length + 1)
  for (const start of starts) if (text.startsWith(start)) buildable[start.length] = 1
  for (let offset = 0; offset < text.length; offset++) {
    if (buildable[offset] === 1)
      for (const length of lengths)
        if (buildable[offset + length] === 0 && pieces.has(text.slice(offset, offset + length)))
          buildable[offset + length] = 1
  }
  return buildable
}

/** Returns whether `text` can be built from the operations, reusing appends freely. If not, no order produces it. */
export const canBuildString = (text: string, operations: readonly Operation[], from: readonly Json[]): boolean =>
  buildablePrefixLengths(text, operations, from)[text.length] === 1

/** Returns all prefixes of `text`, including itself, that can be built from the operations. */
export function buildablePrefixes(
  text: string,
  operations: readonly Operation[],
  from: readonly Json[],
): readonly string[] {
  return [...buildablePrefixLengths(text, operations, from)].flatMap((buildable, length) =>
    buildable === 1 ? [text.slice(0, length)] : [],
  )
}
