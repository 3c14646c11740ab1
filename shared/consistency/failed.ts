import { capital } from '../i18n/format.ts'
import { grouped } from './grouped.ts'
import type { History, Operation } from './history.ts'
import { sameJson } from './json.ts'
import { decide } from './linearizable/decide/index.ts'
import { formatCallTime } from './linearizable/explain/words.ts'
import { inTime } from './linearizable/order.ts'
import { unanswered } from './linearizable/relax.ts'
import { found, leaves, rulesFor } from './linearizable/useless.ts'
import { models } from './models/index.ts'
import { describeWithClient } from './tell.ts'
import { Meter } from './verdict.ts'
import type { Witness } from './verdict.ts'

/** Limits on the failed operations considered (the latest), the steps per attempt, and the operations named. */
const TRIED_MAX = 50
const STEPS_TRY = 10_000
const LISTED_MAX = 3

/** Anomaly names that the checks use for a read of a value that was never written. */
const THIN_AIR: readonly string[] = ['thin-air', 'thin-air-read']

/**
 * Returns a minimal set of failed operations that would make the witness linearizable if they had taken effect. Returns
 * an empty list if none is found.
 */
function explaining(witness: Witness, answered: readonly Operation[], history: History): readonly Operation[] {
  const { type, init } = history.model
  const model = models[type]!.make(init)
  // A long history has failed writes of every value. Only those around the conflicting responses are informative.
  const since = answered.at(-2)?.call ?? -Infinity
  const failed = history.operations.filter(({ status, ret }) => status === 'fail' && ret! > since)
  const asPossible = (one: Operation): Operation => {
    const left = leaves(one)
    // A thin-air witness omits the value that a compare-and-set would have had to find, so treat it as a write.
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
 * Extends a witness of any check with the failed operations that would explain it, and names them in its sentence.
 * Returns the witness unchanged if there are none.
 *
 * The checks ignore failed operations, but a store that reports failure and still applies the write is a common fault:
 * Adya's aborted read, G1a ("Weak consistency", 1999). The added operations keep their status, so the witness still
 * violates the check.
 */
export function withFailed(witness: Witness, history: History): Witness {
  const answered = witness.operations.filter(({ status }) => status === 'ok')
  const failed = explaining(witness, answered, history)
  if (failed.length === 0) return witness
  const operations = [...witness.operations, ...failed].sort((a, b) => a.call - b.call)
  const failuresText = [
    ...failed
      .slice(0, LISTED_MAX)
      .map(one => `${describeWithClient(one)}${formatCallTime(one)}, and was told that it failed`),
    ...(failed.length > LISTED_MAX ? [`and ${failed.length - LISTED_MAX} more`] : []),
  ].join('; ')
  if (!THIN_AIR.includes(witness.shape))
    return { ...witness, operations, sentence: `${witness.sentence} What failed would explain it: ${failuresText}.` }
  const read = answered[0]!
  return {
    ...witness,
    operations,
    shape: 'aborted-read',
    sentence: capital(
      `${describeWithClient(read)}${formatCallTime(read)}, but only what failed can explain that: ${failuresText}.`,
    ),
  }
}
