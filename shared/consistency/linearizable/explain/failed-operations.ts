import { capitalize } from '../../../i18n/format.ts'
import { groupBy } from '../../../util/group-by.ts'
import { sameJson } from '../../../util/json.ts'
import type { History, Operation } from '../../history.ts'
import { createModel } from '../../models/index.ts'
import { StepMeter } from '../../verdict.ts'
import type { Witness } from '../../verdict.ts'
import { toIndeterminate } from '../relax.ts'
import { observedValue, writtenValue, relaxationRulesFor } from '../relaxation-rules.ts'
import { checkLinearizability } from '../search.ts'
import { describeOperation, formatCallTime } from './format.ts'

/**
 * Limits on the search for failed operations that explain a witness: how many of the latest ones are considered, the
 * search steps for testing one subset of them, and how many the explanation names.
 */
const CANDIDATES_MAX = 50
const STEPS_PER_ATTEMPT = 10_000
const LISTED_MAX = 3

/**
 * Returns a minimal set of failed operations that would make the witness linearizable if they had taken effect. Returns
 * an empty list if none is found.
 */
function findExplainingFailures(
  witness: Witness,
  completed: readonly Operation[],
  history: History,
): readonly Operation[] {
  const { type, init } = history.model
  const model = createModel(type, init)
  // A long history has failed writes of every value. Only those around the conflicting responses are informative.
  const since = completed.at(-2)?.call ?? -Infinity
  const failed = history.operations.filter(({ status, ret }) => status === 'fail' && ret! > since)
  const asIndeterminate = (op: Operation): Operation => {
    const written = writtenValue(op)
    // The witness of a thin-air read (a read of a value that was never written) omits the value that a compare-and-set
    // would have had to find, so treat the compare-and-set as a plain write.
    return op.f === 'cas' &&
      witness.anomaly === 'thin-air' &&
      written !== undefined &&
      sameJson(written, observedValue(completed[0]!))
      ? { ...toIndeterminate(op), f: 'write', arg: written }
      : toIndeterminate(op)
  }
  const explains = (subset: readonly Operation[]): boolean =>
    [...groupBy([...witness.operations, ...subset.map(asIndeterminate)], op => model.partition(op)).values()].every(
      partitionOps =>
        witness.from.some(
          state => checkLinearizability(model, partitionOps, new StepMeter(STEPS_PER_ATTEMPT), [state]) === 'fine',
        ),
    )

  const helpful = relaxationRulesFor(type, model).dropUseless([...witness.operations, ...failed.map(asIndeterminate)])
  const ids = new Set(helpful.map(({ id }) => id))
  const candidates = failed.filter(({ id }) => ids.has(id)).slice(-CANDIDATES_MAX)
  if (candidates.length === 0 || !explains(candidates)) return []
  return candidates.reduce((needed, op) => {
    const fewer = needed.filter(other => other !== op)
    return explains(fewer) ? fewer : needed
  }, candidates)
}

/**
 * Extends a witness with the failed operations that would explain it, and names them in its sentence.
 * Returns the witness unchanged if there are none.
 *
 * The checker ignores failed operations, but a store that reports failure and still applies the write is a common
 * fault: Adya's aborted read, G1a ("Weak consistency", 1999). The added operations keep their status, so the witness
 * still violates the check.
 */
export function withFailedOperations(witness: Witness, history: History): Witness {
  const completed = witness.operations.filter(({ status }) => status === 'ok')
  const failed = findExplainingFailures(witness, completed, history)
  if (failed.length === 0) return witness
  const operations = [...witness.operations, ...failed].sort((a, b) => a.call - b.call)
  const failuresText = [
    ...failed
      .slice(0, LISTED_MAX)
      .map(op => `${describeOperation(op)}${formatCallTime(op)}, and was told that it failed`),
    ...(failed.length > LISTED_MAX ? [`and ${failed.length - LISTED_MAX} more`] : []),
  ].join('; ')
  if (witness.anomaly !== 'thin-air')
    return {
      ...witness,
      operations,
      sentence: `${witness.sentence} A failed operation would explain it: ${failuresText}.`,
    }
  const read = completed[0]!
  return {
    ...witness,
    operations,
    anomaly: 'aborted-read',
    sentence: capitalize(
      `${describeOperation(read)}${formatCallTime(read)}, but only a failed operation can explain that: ${failuresText}.`,
    ),
  }
}
