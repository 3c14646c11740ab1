import type { Json } from '../../../sim/model/json.ts'
import type { Operation } from '../../history.ts'

/**
 * Returns a flag for each prefix length of `text`: whether that prefix can be built from an initial string or a put,
 * followed by appends. Each append may be used any number of times. Does at most one lookup per character and distinct
 * append length.
 */
function lengthsOnTheWay(text: string, operations: readonly Operation[], from: readonly Json[]): Uint8Array {
  const pieces = new Set<string>()
  const starts = from.map(String)
  for (const { f, arg } of operations) {
    if (f === 'append') pieces.add(arg as string)
    else if (f === 'put') starts.push(arg as string)
  }
  const lengths = [...new Set([...pieces].map(({ length }) => length))]
  const made = new Uint8Array(text.length + 1)
  for (const start of starts) if (text.startsWith(start)) made[start.length] = 1
  for (let at = 0; at < text.length; at++) {
    if (made[at] === 1)
      for (const length of lengths)
        if (made[at + length] === 0 && pieces.has(text.slice(at, at + length))) made[at + length] = 1
  }
  return made
}

/** Returns whether `text` can be built from the operations, reusing appends freely. If not, no order produces it. */
export const canBeMade = (text: string, operations: readonly Operation[], from: readonly Json[]): boolean =>
  lengthsOnTheWay(text, operations, from)[text.length] === 1

/** Returns all prefixes of `text`, including itself, that can be built from the operations. */
export function textsOnTheWay(
  text: string,
  operations: readonly Operation[],
  from: readonly Json[],
): readonly string[] {
  return [...lengthsOnTheWay(text, operations, from)].flatMap((made, length) =>
    made === 1 ? [text.slice(0, length)] : [],
  )
}
