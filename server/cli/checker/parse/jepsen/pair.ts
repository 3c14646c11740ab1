import { keywordOf, sameEdn, stripTags } from '../edn-json.ts'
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

/** Returns whether a response is a bare acknowledgement, such as Redis's `OK` or memcached's `STORED`. */
export const isAcknowledgement = (response: Edn): boolean =>
  response === true ||
  /^(?:ok|done|success|stored)$/i.test(typeof response === 'string' ? response : (keywordOf(response) ?? ''))

/**
 * The effective argument of an update. `rejected` marks a compare-and-set that found another value. `assumption` is the
 * text of a note about the interpretation.
 */
interface Update {
  arg: Edn
  rejected?: true
  assumption?: string
}

/**
 * Determines the argument of an update. The value of an `:ok` usually takes precedence, as in
 * `knossos.history/complete`, because it may add details such as the version that the store assigned. The value of any
 * other completion is used only if the invocation had none, and only if it is not an error keyword such as
 * `:timed-out`.
 */
export function interpretUpdate(pair: EventPair, model: string): Update {
  const {
    invoke: { f },
    end,
  } = pair
  const invoked = invokedValue(pair)
  const response = responseValue(pair)
  if (end?.type !== 'ok') return { arg: invoked ?? (keywordOf(end?.value) === null ? (end?.value ?? null) : null) }
  if (response === null || sameEdn(response, invoked)) return { arg: invoked }
  if (f === 'cas' && response === false)
    return {
      arg: invoked,
      rejected: true,
      assumption:
        'A :cas answered false was taken to have found another value. If it may fail for other reasons, log it as :fail.',
    }
  // After an invocation with nil, `true` may be the value that the client chose rather than an acknowledgement.
  if (isAcknowledgement(response) && (invoked !== null || response !== true || model === 'counter'))
    return {
      arg: invoked,
      assumption: 'An answer such as "OK" or true was taken to mean done, with the value that was invoked.',
    }
  // An `:add` invoked with nil can only take its amount from the response.
  if (model === 'counter' && typeof response === 'number' && (invoked !== null || f !== 'add'))
    return {
      arg: invoked,
      assumption:
        'The counter was taken to change by what was invoked, 1 for nil. The numbers answered were NOT checked: if they are its values, log them as reads too; if they are the amounts, put them into the :invoke.',
    }
  if (invoked === null) return { arg: response }
  return {
    arg: response,
    assumption:
      'An :ok has a different value from its :invoke. The value of the :ok counts, as in Knossos. If it is only a reply, such as a count or the old value, log nil there.',
  }
}
