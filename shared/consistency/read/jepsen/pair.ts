import { untagged } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import type { Note } from '../fit.ts'

/** One line of a Jepsen history. `value` undefined: it says none. */
export interface JepsenEvent {
  type: 'invoke' | 'ok' | 'fail' | 'info'
  process: number
  f: string
  key: Edn | undefined
  value: Edn | undefined
  timeMs: number | null
  at: number
}

/** An invocation with what came of it. */
export interface Pair {
  invoke: JepsenEvent
  end: JepsenEvent | null
  call: number
  ret: number | null
}

/** The parts of `[a b]`, or null for another value. */
export function two(value: Edn | undefined): readonly [Edn, Edn] | null {
  const vector = untagged(value ?? null)
  if (typeof vector !== 'object' || vector === null || vector.kind !== 'vector') return null
  const [first, second, ...more] = vector.items
  return first === undefined || second === undefined || more.length > 0 ? null : [first, second]
}

/** The value of an invocation; nil where it says none. */
export const askedOf = ({ invoke }: Pair): Edn => invoke.value ?? null

/** The value of an `:ok`; nil for any other end. */
export const answerOf = ({ end }: Pair): Edn => (end?.type === 'ok' ? (end.value ?? null) : null)

/** Pairs as a model needs them, with what was assumed on the way. */
export interface Rewritten {
  pairs: readonly Pair[]
  notes: readonly Note[]
}
