import type { Operation } from '#shared/consistency/history.ts'
import type { findViolatingSuffix } from '#shared/consistency/linearizable/cut.ts'
import { realTimeOrder } from '#shared/consistency/linearizable/order.ts'
import type { Precedes } from '#shared/consistency/linearizable/order.ts'
import { toIndeterminate } from '#shared/consistency/linearizable/relax.ts'
import { findAnomaly, showsAnomaly } from '#shared/consistency/linearizable/explain/anomalies.ts'
import type { anomalyDetectors } from '#shared/consistency/linearizable/explain/anomalies.ts'
import { relaxationRulesFor } from '#shared/consistency/linearizable/useless.ts'
import { defaultNaming } from '#shared/consistency/linearizable/explain/words.ts'
import { findWitness } from '#shared/consistency/linearizable/explain/witness.ts'
import type { Model } from '#shared/consistency/model.ts'
import type { Witness } from '#shared/consistency/verdict.ts'
import type { Json } from '#shared/sim/model/json.ts'
import { seedsTo } from '../../../draws.ts'
import { largeHistory } from '../large.ts'
import { hasOrder } from '../orders/orders.ts'
import { HARD, part, relaxed } from './parts.ts'
import { randomOf } from '../random.ts'

/** The module under test, either the original or a mutant. */
export interface Useless {
  rulesFor: typeof relaxationRulesFor
}
export interface Cutting {
  cutOff: typeof findViolatingSuffix
}
export interface Shapes {
  shapes: typeof anomalyDetectors
}

/**
 * Compares the relaxation rules with brute force. Returns the first seed for which relaxing makes a valid history
 * invalid or dropping useless operations changes the verdict, and the number of operations dropped.
 */
export function compareUseless(
  rules: Useless['rulesFor'],
  type: string,
  before: Precedes,
  count: number,
): { seed: number | null; spared: number; violated: number } {
  let spared = 0
  let violated = 0
  for (const seed of seedsTo(count, HARD)) {
    const { model, operations } = part(type, seed)
    const random = randomOf(seed)
    const { isReadOnly: idle, dropUseless: helpful } = rules(type, model, before)
    const some = relaxed(operations, random, idle, 1 + random(6))
    const less = helpful(some)
    const fine = hasOrder(model, some, [model.init], before)
    if (
      hasOrder(model, less, [model.init], before) !== fine ||
      (!fine && hasOrder(model, operations, [model.init], before))
    )
      return { seed, spared, violated }
    spared += some.length - less.length
    if (!fine) violated++
  }
  return { seed: null, spared, violated }
}

/**
 * Compares the suffix search with brute force. Returns the first seed for which a linearizable history yields a
 * violating suffix, and the number of suffixes found.
 */
export function compareCuts(
  cut: Cutting['cutOff'],
  type: string,
  count: number,
): { seed: number | null; cuts: number; fine: number } {
  let cuts = 0
  let fine = 0
  for (const seed of seedsTo(count, HARD)) {
    const { model, operations } = part(type, seed)
    const end = cut(
      type,
      operations,
      [model.init],
      (some, from) => !hasOrder(model, some, from, realTimeOrder),
      relaxationRulesFor(type, model, realTimeOrder),
    )
    if (hasOrder(model, operations, [model.init], realTimeOrder)) {
      fine++
      if (end !== null) return { seed, cuts, fine }
    } else if (end !== null) cuts++
  }
  return { seed: null, cuts, fine }
}

/** Additional initial states for random histories. */
const further: { readonly [type: string]: readonly Json[] } = {
  register: [0, 1, 2],
  'cas-register': [0, 1, 2],
  kv: ['', 'a', 'ab'],
  mutex: [false, true],
  counter: [0, 1, 3],
  queue: [[], [0], [1, 2]],
  'owned-mutex': [null, 0, 1],
  'unordered-queue': [[], [0], [1, 2]],
  set: [[], [0], [1, 2]],
}

/** Reports the first anomaly that is detected although brute force finds an order, and counts the matches of each. */
export function compareShapes(
  all: Shapes['shapes'],
  type: string,
  before: Precedes,
  count: number,
): { fault: string | null; found: Map<string, number> } {
  const found = new Map<string, number>(Object.keys(all[type]!).map(name => [name, 0]))
  for (const seed of seedsTo(count, HARD)) {
    const { model, operations } = part(type, seed)
    const random = randomOf(seed)
    const from = [model.init, ...further[type]!.filter(state => !model.equal(state, model.init) && random(4) === 0)]
    const scene = { operations: relaxed(operations, random, () => false, random(4)), from, before }
    let fine: boolean | null = null
    for (const [name, { find }] of Object.entries(all[type]!)) {
      if (find(scene) === null) continue
      fine ??= hasOrder(model, scene.operations, from, before)
      if (fine) return { fault: `${name} of seed ${seed}`, found }
      found.set(name, found.get(name)! + 1)
    }
  }
  return { fault: null, found }
}

/**
 * Generates a history of up to 45 operations on one object, in which two results are swapped or one replaces another.
 * For a mutex, one operation is marked as failed instead. The history may still be linearizable.
 */
export function brokenHistory(type: string, seed: number): { init: Json; operations: readonly Operation[] } {
  const random = randomOf(seed)
  const { init, operations } = largeHistory(
    {
      type,
      clients: 2 + random(7),
      operations: 6 + random(40),
      keys: 0,
      values: 2 + random(5),
      lostIn1000: [0, 30, 150][random(3)]!,
    },
    seed,
  )
  const answers = operations.filter(
    ({ status, result }) => status === 'ok' && (type.endsWith('mutex') || result !== undefined),
  )
  const one = answers[random(answers.length)]
  const others = answers.filter(({ f }) => f === one?.f)
  const other = others[random(others.length)]
  const both = random(2) === 0
  // Replace each generated string with one unique character.
  const short = (text: string): string =>
    text.replace(/x \d+ (\d+) y/g, (_, serial) => String.fromCharCode(0x4e00 + Number(serial)))
  const shortened = (operation: Operation): Operation =>
    type !== 'kv'
      ? operation
      : {
          ...operation,
          arg: typeof operation.arg === 'string' ? short(operation.arg) : operation.arg,
          result: typeof operation.result === 'string' ? short(operation.result) : operation.result,
        }
  return {
    init,
    operations: operations
      .map((operation): Operation => {
        if (one === undefined || other === undefined) return operation
        if (type.endsWith('mutex')) return operation === one ? { ...operation, status: 'fail' } : operation
        return operation === one
          ? { ...operation, result: other.result }
          : operation === other && both
            ? { ...operation, result: one.result }
            : operation
      })
      .map(shortened),
  }
}

/** Finds a witness using brute force as the violation test. */
export const makeOf = (type: string, model: Model, operations: readonly Operation[], before: Precedes): Witness =>
  findWitness({
    type,
    model,
    partition: null,
    operations,
    from: [model.init],
    before,
    violates: (some, from) => !hasOrder(model, some, from, before),
  })

/** Returns what is wrong with the witness of a violating history, or null. */
export function faultOf(
  witness: Witness,
  type: string,
  model: Model,
  operations: readonly Operation[],
  before: Precedes,
): string | null {
  const { operations: shown, from, anomaly: shape, sentence } = witness
  if (hasOrder(model, shown, from, before)) return 'an order explains it'
  if (!from.some(state => model.equal(state, model.init))) return 'it does not begin as the history does'
  const byId = new Map(operations.map(one => [one.id, one]))
  for (const one of shown) {
    const original = byId.get(one.id)
    if (
      original === undefined ||
      ![JSON.stringify(original), JSON.stringify(toIndeterminate(original))].includes(JSON.stringify(one))
    )
      return `${one.id} is not of the history`
    if (original.status === 'fail') return `${one.id} failed`
    const { isReadOnly: idle } = relaxationRulesFor(type, model, before)
    const less = shown.flatMap(other => (other !== one ? [other] : idle(one) ? [] : [toIndeterminate(one)]))
    if (
      one.status === 'ok' &&
      !hasOrder(model, less, from, before) &&
      (shape === 'no-order' ||
        findAnomaly(shape, type, { operations: less, from, before })?.sentence(defaultNaming) === sentence)
    )
      return `${one.id} could be relaxed`
  }
  if (shown.some((one, at) => at > 0 && shown[at - 1]!.call > one.call)) return 'it is not in the order of calls'
  return showsAnomaly(shape, type, { operations: shown, from, before }) ? null : `${shape} does not hold`
}
