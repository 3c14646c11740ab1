import { keywordOf, sameEdn } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { responseValue, invokedValue } from './pair.ts'
import type { EventPair } from './pair.ts'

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
