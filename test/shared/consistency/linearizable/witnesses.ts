import type { Operation } from '#shared/consistency/history.ts'
import type { findViolatingSuffix } from '#shared/consistency/linearizable/suffix.ts'
import { toIndeterminate } from '#shared/consistency/linearizable/relax.ts'
import { findAnomaly } from '#shared/consistency/linearizable/explain/anomalies.ts'
import type { anomalyDetectors } from '#shared/consistency/linearizable/explain/anomalies.ts'
import { relaxationRulesFor } from '#shared/consistency/linearizable/relaxation-rules.ts'
import { findWitness } from '#shared/consistency/linearizable/explain/witness.ts'
import type { Model } from '#shared/consistency/model.ts'
import type { Witness } from '#shared/consistency/verdict.ts'
import type { Json } from '#shared/util/json.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { largeHistory } from '../large.ts'
import { hasOrder } from './has-order.ts'
import { REGRESSION_SEEDS, randomPartition, relaxRandomly } from './partitions.ts'
import { showsAnomaly } from './shows-anomaly.ts'
import { createRandom } from '../random.ts'
import type { ReferenceObject } from '../random.ts'

/** The module under test, either the original or a mutant. */
export interface RulesModule {
  relaxationRulesFor: typeof relaxationRulesFor
}
export interface SuffixModule {
  findViolatingSuffix: typeof findViolatingSuffix
}
export interface AnomaliesModule {
  anomalyDetectors: typeof anomalyDetectors
}

/**
 * Compares the relaxation rules with brute force. Returns the first seed for which relaxing makes a valid history
 * invalid or dropping useless operations changes the verdict, and the number of operations dropped.
 */
export function compareRelaxation(
  rules: RulesModule['relaxationRulesFor'],
  type: string,
  count: number,
  reference?: ReferenceObject,
): { seed: number | null; dropped: number; violated: number } {
  let dropped = 0
  let violated = 0
  for (const seed of seedsUpTo(count, REGRESSION_SEEDS)) {
    const { model, operations } = randomPartition(type, seed, reference)
    const random = createRandom(seed)
    const { isReadOnly, dropUseless } = rules(type, model)
    const subset = relaxRandomly(operations, random, isReadOnly, 1 + random(6))
    const reduced = dropUseless(subset)
    const fine = hasOrder(model, subset, [model.init])
    if (hasOrder(model, reduced, [model.init]) !== fine || (!fine && hasOrder(model, operations, [model.init])))
      return { seed, dropped, violated }
    dropped += subset.length - reduced.length
    if (!fine) violated++
  }
  return { seed: null, dropped, violated }
}

/**
 * Compares the suffix search with brute force. Returns the first seed for which a linearizable history yields a
 * violating suffix, and the number of suffixes found.
 */
export function compareSuffixes(
  findSuffix: SuffixModule['findViolatingSuffix'],
  type: string,
  count: number,
  reference?: ReferenceObject,
): { seed: number | null; suffixes: number; fine: number } {
  let suffixes = 0
  let fine = 0
  for (const seed of seedsUpTo(count, REGRESSION_SEEDS)) {
    const { model, operations } = randomPartition(type, seed, reference)
    const suffix = findSuffix(
      type,
      operations,
      [model.init],
      (subset, from) => !hasOrder(model, subset, from),
      relaxationRulesFor(type, model),
    )
    if (hasOrder(model, operations, [model.init])) {
      fine++
      if (suffix !== null) return { seed, suffixes, fine }
    } else if (suffix !== null) suffixes++
  }
  return { seed: null, suffixes, fine }
}

/** Additional initial states for random histories. */
const extraStartStates: { readonly [type: string]: readonly Json[] } = {
  register: [0, 1, 2],
  'cas-register': [0, 1, 2],
  'write-once': [0, 1, 2],
  counter: [0, 1, 3],
}

/** Reports the first anomaly that is detected although brute force finds an order, and counts the matches of each. */
export function compareDetectors(
  all: AnomaliesModule['anomalyDetectors'],
  type: string,
  count: number,
): { fault: string | null; matchCounts: Map<string, number> } {
  const matchCounts = new Map<string, number>(Object.keys(all[type]!).map(name => [name, 0]))
  for (const seed of seedsUpTo(count, REGRESSION_SEEDS)) {
    const { model, operations } = randomPartition(type, seed)
    const random = createRandom(seed)
    const from = [
      model.init,
      ...extraStartStates[type]!.filter(state => !model.equal(state, model.init) && random(4) === 0),
    ]
    const history = { operations: relaxRandomly(operations, random, () => false, random(4)), from }
    let fine: boolean | null = null
    for (const [name, find] of Object.entries(all[type]!)) {
      if (find(history) === null) continue
      fine ??= hasOrder(model, history.operations, from)
      if (fine) return { fault: `${name} of seed ${seed}`, matchCounts }
      matchCounts.set(name, matchCounts.get(name)! + 1)
    }
  }
  return { fault: null, matchCounts }
}

/**
 * Generates a history of up to 45 operations on one object, in which two results are swapped or one replaces another.
 * The history may still be linearizable.
 */
export function corruptedHistory(type: string, seed: number): { init: Json; operations: readonly Operation[] } {
  const random = createRandom(seed)
  const { init, operations } = largeHistory(
    {
      type,
      clients: 2 + random(7),
      operations: 6 + random(40),
      keys: 0,
      values: 2 + random(5),
      lostPerMille: [0, 30, 150][random(3)]!,
    },
    seed,
  )
  const completed = operations.filter(({ status, result }) => status === 'ok' && result !== undefined)
  const op = completed[random(completed.length)]
  const others = completed.filter(({ f }) => f === op?.f)
  const other = others[random(others.length)]
  const both = random(2) === 0
  return {
    init,
    operations: operations.map((operation): Operation => {
      if (op === undefined || other === undefined) return operation
      // All proposals have the same result, so swapping two would change nothing.
      if (op.f === 'propose') return operation === op ? { ...operation, result: op.arg } : operation
      return operation === op
        ? { ...operation, result: other.result }
        : operation === other && both
          ? { ...operation, result: op.result }
          : operation
    }),
  }
}

/** Finds a witness using brute force as the violation test. */
export const bruteForceWitness = (type: string, model: Model, operations: readonly Operation[]): Witness =>
  findWitness({
    type,
    model,
    operations,
    from: [model.init],
    violates: (subset, from) => !hasOrder(model, subset, from),
  })

/** Returns what is wrong with the witness of a violating history, or null. */
export function validateWitness(
  witness: Witness,
  type: string,
  model: Model,
  operations: readonly Operation[],
): string | null {
  const { operations: witnessOps, from, anomaly, sentence } = witness
  if (hasOrder(model, witnessOps, from)) return 'an order explains it'
  if (!from.some(state => model.equal(state, model.init))) return 'it does not begin as the history does'
  const byId = new Map(operations.map(op => [op.id, op]))
  for (const op of witnessOps) {
    const original = byId.get(op.id)
    if (
      original === undefined ||
      ![JSON.stringify(original), JSON.stringify(toIndeterminate(original))].includes(JSON.stringify(op))
    )
      return `${op.id} is not of the history`
    if (original.status === 'fail') return `${op.id} failed`
    const { isReadOnly } = relaxationRulesFor(type, model)
    const reduced = witnessOps.flatMap(other => (other !== op ? [other] : isReadOnly(op) ? [] : [toIndeterminate(op)]))
    if (
      op.status === 'ok' &&
      !hasOrder(model, reduced, from) &&
      (anomaly === 'no-order' || findAnomaly(anomaly, type, { operations: reduced, from })?.sentence === sentence)
    )
      return `${op.id} could be relaxed`
  }
  if (witnessOps.some((op, index) => index > 0 && witnessOps[index - 1]!.call > op.call))
    return 'it is not in the order of calls'
  return showsAnomaly(anomaly, type, { operations: witnessOps, from }) ? null : `${anomaly} does not hold`
}
