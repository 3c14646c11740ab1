import { keywordOf, sameEdn } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import { answerOf, askedOf } from './pair.ts'
import type { Pair } from './pair.ts'

/** Whether an answer says no more than "done", as Redis's `OK` and memcached's `STORED` do. */
export const isAcknowledgement = (answer: Edn): boolean =>
  answer === true ||
  /^(?:ok|done|success|stored)$/i.test(typeof answer === 'string' ? answer : (keywordOf(answer) ?? ''))

/** What a change was done with. `refused`: a compare-and-set found another value. `assumes`: for a note. */
interface Change {
  arg: Edn
  refused?: true
  assumes?: string
}

/**
 * What a change did to a model of this name. An `:ok` usually says it best, e.g. with the version that the store gave
 * it (`knossos.history/complete`). Another completion counts only where the invocation left it open, and not if it
 * gives a reason such as `:timed-out`.
 */
export function changeOf(pair: Pair, model: string): Change {
  const {
    invoke: { f },
    end,
  } = pair
  const asked = askedOf(pair)
  const answer = answerOf(pair)
  if (end?.type !== 'ok') return { arg: asked ?? (keywordOf(end?.value) === null ? (end?.value ?? null) : null) }
  if (answer === null || sameEdn(answer, asked)) return { arg: asked }
  if (f === 'cas' && answer === false)
    return {
      arg: asked,
      refused: true,
      assumes:
        'A :cas answered false was taken to have found another value. If it may fail for other reasons, log it as :fail.',
    }
  // A client that chooses its value late may choose true.
  if (isAcknowledgement(answer) && (asked !== null || answer !== true || model === 'counter'))
    return {
      arg: asked,
      assumes: 'An answer such as "OK" or true was taken to mean done, with the value that was invoked.',
    }
  // An `:add` of nil has no amount but that of its answer.
  if (model === 'counter' && typeof answer === 'number' && (asked !== null || f !== 'add'))
    return {
      arg: asked,
      assumes:
        'The counter was taken to change by what was invoked, 1 for nil. The numbers answered were NOT judged: if they are its values, log them as reads too; if they are the amounts, put them into the :invoke.',
    }
  if (asked === null) return { arg: answer }
  return {
    arg: answer,
    assumes:
      'An :ok says another value than was invoked. That of the :ok counts, as in Knossos. If it is only a reply, such as a count or the old value, log nil there.',
  }
}
