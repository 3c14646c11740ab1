import { capital } from '../i18n/format.ts'
import { grouped } from './grouped.ts'
import type { History, Operation } from './history.ts'
import { sameJson } from './json.ts'
import { decide } from './linearizable/decide/index.ts'
import { atWords } from './linearizable/explain/words.ts'
import { inTime } from './linearizable/order.ts'
import { unanswered } from './linearizable/relax.ts'
import { found, leaves, rulesFor } from './linearizable/useless.ts'
import { models } from './models/index.ts'
import { tell } from './tell.ts'
import { Meter } from './verdict.ts'
import type { Witness } from './verdict.ts'

/** Failed operations that are tried, the last ones; steps for each try; and how many a sentence names. */
const TRIED_MAX = 50
const STEPS_TRY = 10_000
const TOLD_MAX = 3

/** What the checks call an answer with a value that nobody wrote. */
const THIN_AIR: readonly string[] = ['thin-air', 'thin-air-read']

/**
 * Failed operations with which the witness would be linearizable, had they taken effect; none of them can be spared.
 * Empty if none are found.
 */
function explaining(witness: Witness, answered: readonly Operation[], history: History): readonly Operation[] {
  const { type, init } = history.model
  const model = models[type]!.make(init)
  // A long history has failed writes of every value. Only those between the answers that conflict tell something.
  const since = answered.at(-2)?.call ?? -Infinity
  const failed = history.operations.filter(({ status, ret }) => status === 'fail' && ret! > since)
  const asPossible = (one: Operation): Operation => {
    const left = leaves(one)
    // The witness of a value out of thin air does not show what a compare-and-set would have had to find.
    return one.f === 'cas' &&
      THIN_AIR.includes(witness.shape) &&
      left !== undefined &&
      sameJson(left, found(answered[0]!))
      ? { ...unanswered(one), f: 'write', arg: left }
      : unanswered(one)
  }
  const explains = (some: readonly Operation[]): boolean =>
    [...grouped([...witness.operations, ...some.map(asPossible)], one => model.partition(one)).values()].every(own =>
      witness.from.some(state => decide(type, model, own, new Meter({ steps: STEPS_TRY }), state).outcome === 'fine'),
    )

  const helpful = rulesFor(type, model, inTime).helpful([...witness.operations, ...failed.map(asPossible)])
  const ids = new Set(helpful.map(({ id }) => id))
  const tried = failed.filter(({ id }) => ids.has(id)).slice(-TRIED_MAX)
  if (tried.length === 0 || !explains(tried)) return []
  return tried.reduce((needed, one) => {
    const fewer = needed.filter(other => other !== one)
    return explains(fewer) ? fewer : needed
  }, tried)
}

/**
 * A witness of any check, with the failed operations of its history that would explain it, and a sentence that names
 * them; the same witness where there are none. Checks leave out what failed, but a store that says "failed" and writes
 * all the same is a common fault: the aborted read, G1a, of Adya ("Weak consistency", 1999). They keep their status, so
 * the witness still breaks the check.
 */
export function withFailed(witness: Witness, history: History): Witness {
  const answered = witness.operations.filter(({ status }) => status === 'ok')
  const failed = explaining(witness, answered, history)
  if (failed.length === 0) return witness
  const operations = [...witness.operations, ...failed].sort((a, b) => a.call - b.call)
  const told = [
    ...failed.slice(0, TOLD_MAX).map(one => `${tell(one)}${atWords(one)}, and was told that it failed`),
    ...(failed.length > TOLD_MAX ? [`and ${failed.length - TOLD_MAX} more`] : []),
  ].join('; ')
  if (!THIN_AIR.includes(witness.shape))
    return { ...witness, operations, sentence: `${witness.sentence} What failed would explain it: ${told}.` }
  const read = answered[0]!
  return {
    ...witness,
    operations,
    shape: 'aborted-read',
    sentence: capital(`${tell(read)}${atWords(read)}, but only what failed can explain that: ${told}.`),
  }
}
