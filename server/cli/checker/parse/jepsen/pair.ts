import { stripTags } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import type { ParseNote } from '../validate.ts'

/** One event of a Jepsen history. `key` and `value` are undefined if absent. `at` is its character offset. */
export interface JepsenEvent {
  type: 'invoke' | 'ok' | 'fail' | 'info'
  process: number
  f: string
  key: Edn | undefined
  value: Edn | undefined
  timeMs: number | null
  at: number
}

/**
 * An invocation and its completion, if any. `call` and `ret` are positions in the event order; `ret` is null if the
 * outcome is indeterminate.
 */
export interface EventPair {
  invoke: JepsenEvent
  end: JepsenEvent | null
  call: number
  ret: number | null
}

/** Returns the elements of a vector `[a b]`, or null for any other value. */
export function asTuple(value: Edn | undefined): readonly [Edn, Edn] | null {
  const vector = stripTags(value ?? null)
  if (typeof vector !== 'object' || vector === null || vector.kind !== 'vector') return null
  const [first, second, ...more] = vector.items
  return first === undefined || second === undefined || more.length > 0 ? null : [first, second]
}

/** Returns the value of the invocation, or null if it has none. */
export const invokedValue = ({ invoke }: EventPair): Edn => invoke.value ?? null

/** Returns the value of an `:ok` completion, or null for any other outcome. */
export const responseValue = ({ end }: EventPair): Edn => (end?.type === 'ok' ? (end.value ?? null) : null)

/** The output of a normalisation pass: the rewritten operations and notes on its assumptions. */
export interface RewriteResult {
  pairs: readonly EventPair[]
  notes: readonly ParseNote[]
}
