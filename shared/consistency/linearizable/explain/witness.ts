import type { Json } from '../../../sim/model/json.ts'
import type { Operation } from '../../history.ts'
import type { Model } from '../../model.ts'
import type { Witness } from '../../verdict.ts'
import { cutOff } from '../cut.ts'
import type { BreaksFrom } from '../cut.ts'
import { inTime } from '../order.ts'
import type { Before } from '../order.ts'
import { firstBreak, relax, relaxed, unanswered } from '../relax.ts'
import type { Rules } from '../relax.ts'
import type { Scene } from './scene.ts'
import { explain, find } from './anomalies.ts'
import type { Explained } from './anomalies.ts'
import { rulesFor } from '../useless.ts'
import { defaultNaming } from './words.ts'
import type { ClientNaming } from './words.ts'

/** The violation for which a witness is wanted. */
export interface Subject {
  /** The model's registry name. */
  type: string
  model: Model
  /** Null if the operations span several partitions. */
  partition: string | null
  /** Operations that violate the check. */
  operations: readonly Operation[]
  /** The possible initial states of each partition. */
  from: readonly Json[]
  /** The order that the check enforces: `realTimeOrder` or `programOrder`. */
  before: Before
  /**
   * Tests whether a subset of the operations violates the check from all the given initial states. The results
   * `unknown` and `stopped` may leave unnecessary operations in the witness.
   */
  breaks: BreaksFrom
  /** Requires the witness to start from the history's initial state, however long that makes it. */
  fromStart?: boolean
  naming?: ClientNaming
}

/**
 * The largest witness that is minimised operation by operation. An explanation that needs more operations is a counting
 * argument, which needs them all.
 */
const RELAXED_MAX = 200
/**
 * A witness of up to `SHORT_WITNESS_MAX` operations from the history's initial state is preferred to one from a later
 * state. It is searched for only in histories of up to `SHORT_HISTORY_MAX` operations.
 */
const PLAIN_MAX = 4
const PLAIN_HISTORY_MAX = 100

/**
 * Returns a small witness of a violation, with its explanation. If the history up to its first violation shows a named
 * anomaly with few operations, that is the witness. Otherwise the history is minimised: from its initial state if few
 * operations suffice, or else from the possible states at a later point. See `relax` and `findViolatingSuffix` for why
 * both are sound.
 *
 * If the witness is a thin-air read of a value that was written later, that write is added as an indeterminate
 * operation. It is informative, and comes too late to explain the read. Makes O(n) calls to `violates`, mostly on few
 * operations, or O(log n) for a named anomaly.
 */
export function witnessOf(subject: Subject): Witness {
  const { type, model, from, before, breaks, operations, naming = defaultNaming } = subject
  const rules = rulesFor(type, model, before)
  const sceneOf = (some: readonly Operation[], states: readonly Json[]): Scene => ({
    operations: inOrder(some),
    from: states,
    before,
  })
  const toWitnessAs = (scene: Scene, as: Explained): Witness => {
    const both = as.shape === 'thin-air' ? withLaterWrite(subject, scene) : null
    return both === null ? buildExplainedWitness(subject, scene, as) : buildExplainedWitness(subject, both)
  }
  const toWitness = (scene: Scene): Witness => toWitnessAs(scene, explain(type, scene, naming))
  const toNamedWitness = (scene: Scene): Witness | null => {
    const as = explain(type, scene, naming)
    return as.shape === 'no-order' ? null : toWitnessAs(scene, as)
  }

  const all = sceneOf(
    operations.filter(({ status }) => status !== 'fail'),
    from,
  )
  // Strings and sets reveal their own past, so try them before the slower search for the first violation.
  const text = type === 'kv' || type === 'set' ? toNamedWitness(all) : null
  const known =
    text !== null || before !== inTime
      ? all
      : sceneOf(
          firstBreak(operations, some => breaks(some, from), rules),
          from,
        )
  const named = text ?? toNamedWitness(known)
  if (named !== null && named.operations.length <= PLAIN_MAX) return named

  const smallest = (scene: Scene, tries?: number): Scene =>
    sceneOf(
      relax(scene.operations, less => breaks(less, scene.from), rules, tries),
      scene.from,
    )
  const whole =
    named ??
    (known.operations.length <= PLAIN_HISTORY_MAX || before !== inTime
      ? toWitness(smallest(known, before === inTime ? 1 : undefined))
      : null)
  if (whole !== null && whole.shape !== 'no-order' && whole.operations.length <= PLAIN_MAX) return whole
  const end =
    before === inTime && subject.fromStart !== true ? cutOff(type, known.operations, from, breaks, rules) : null
  if (end === null) return whole ?? toWitness(smallest(known))
  const rest = sceneOf(end.operations, end.from)
  const short = toNamedWitness(rest) ?? toWitness(smallest(rest))
  return whole === null ? short : plainer(whole, short)
}

/**
 * Returns the witness that shows a named anomaly, if only one does and both are short. Otherwise returns the smaller.
 */
function plainer(whole: Witness, end: Witness): Witness {
  const isWholeNamed = whole.shape !== 'no-order'
  if (
    isWholeNamed !== (end.shape !== 'no-order') &&
    Math.max(whole.operations.length, end.operations.length) <= 2 * PLAIN_MAX
  )
    return isWholeNamed ? whole : end
  return end.operations.length < whole.operations.length ? end : whole
}

/** Extends a thin-air read with the later writes of its value. Returns null if there are none. */
function withLaterWrite({ type, model, operations, breaks }: Subject, scene: Scene): Scene | null {
  const { from, before } = scene
  const { idle } = rulesFor(type, model, before)
  const answered = scene.operations.filter(({ status }) => status === 'ok')
  const later = operations
    .filter(
      one =>
        one.status !== 'fail' &&
        !idle(one) &&
        !scene.operations.some(({ id }) => id === one.id) &&
        answered.every(other => before(other, one)),
    )
    .map(unanswered)
  // Keep only the writes that would explain the read if they had come in time.
  const both = {
    ...scene,
    operations: inOrder(rulesFor(type, model, () => false).helpful([...scene.operations, ...later])),
  }
  return explain(type, both).shape === 'read-before-write' && breaks(both.operations, from) === true ? both : null
}

/**
 * Builds the witness and its explanation from `history`, which must violate the check. `classification` is the result
 * of `explainViolation` for it.
 *
 * A named anomaly is reduced to what its explanation needs: operations are relaxed for as long as the sentence stays
 * the same, starting with all those that it does not mention. Only the steps of `relax` are used, so any order that
 * explains the subhistory would also explain the witness.
 */
export function buildExplainedWitness(
  { type, model, partition, naming = defaultNaming }: Pick<Subject, 'type' | 'model' | 'partition' | 'naming'>,
  scene: Scene,
  as: Explained = explain(type, scene, naming),
): Witness {
  const { shape, sentence, cast } = as
  const { idle, helpful } = rulesFor(type, model, scene.before)
  if (shape === 'no-order')
    return { operations: scene.operations, partition, from: scene.from, edges: [], shape, sentence }
  // Keep the operations that the sentence mentions even if they explain nothing, such as a write that came too late.
  const rules: Rules = {
    idle,
    helpful: some => {
      const retainedIds = new Set([...helpful(some), ...cast].map(({ id }) => id))
      return some.filter(({ id }) => retainedIds.has(id))
    },
  }
  const isSame = (some: readonly Operation[]): boolean =>
    find(shape, type, { ...scene, operations: some })?.sentence(naming) === sentence
  const isCast = new Set(cast)
  const few = [
    (one: Operation): boolean => !isCast.has(one),
    (one: Operation): boolean => !isCast.has(one) && idle(one),
  ]
  const start = few.map(which => relaxed(scene.operations, which, rules)).find(isSame) ?? scene.operations
  let operations = start.length <= RELAXED_MAX ? relax(start, isSame, rules, 1) : start
  // `relax` also drops operations that a step makes useless, which can change the sentence. This pass keeps them.
  const nonDroppingRules: Rules = { idle, helpful: some => some }
  for (const one of operations.length <= RELAXED_MAX ? operations : []) {
    const less = relaxed(operations, other => other === one, nonDroppingRules)
    if (one.status === 'ok' && isSame(less)) operations = less
  }
  return { operations: inOrder(operations), partition, from: scene.from, edges: [], shape, sentence }
}

const inOrder = (operations: readonly Operation[]): readonly Operation[] =>
  [...operations].sort((a, b) => a.call - b.call)

/** The description of linearizability that the check and the invariant share. */
export const linearizabilityText = {
  statement:
    'Every operation takes effect at one moment between its call and its answer, and its answer fits what took effect before.',
  concept: 'linearizability',
  prevention:
    'Answer a read only after asking a majority, or as a leader that a majority has just confirmed, and answer a write only when a majority has stored it.',
} as const
