import type { Json } from '../../../util/json.ts'
import { precedes } from '../../history.ts'
import type { Operation } from '../../history.ts'
import type { Model } from '../../model.ts'
import type { Witness } from '../../verdict.ts'
import { findViolatingSuffix } from '../suffix.ts'
import type { ViolatesFrom } from '../suffix.ts'
import { firstViolatingPrefix, relax, relaxSelected, toIndeterminate } from '../relax.ts'
import type { RelaxationRules } from '../relax.ts'
import type { Subhistory } from './detector.ts'
import { explainViolation, findAnomaly } from './anomalies.ts'
import type { AnomalyClassification } from './anomalies.ts'
import { relaxationRulesFor } from '../relaxation-rules.ts'

/** The violation for which a witness is wanted. */
export interface WitnessRequest {
  /** The model's registry name. */
  type: string
  model: Model
  /** Operations of one partition that violate linearizability. */
  operations: readonly Operation[]
  /** The possible initial states. */
  from: readonly Json[]
  /**
   * Tests whether a subset of the operations violates the check from all the given initial states. The results
   * `unknown` and `stopped` may leave unnecessary operations in the witness.
   */
  violates: ViolatesFrom
  /** Requires the witness to start from the history's initial state, however long that makes it. */
  fromStart?: boolean
}

/**
 * The largest witness that is minimised operation by operation. An explanation that needs more operations is a counting
 * argument, which needs them all.
 */
const MINIMISE_OPS_MAX = 200
/**
 * A witness of up to `SHORT_WITNESS_MAX` operations from the history's initial state is preferred to one from a later
 * state. It is searched for only in histories of up to `SHORT_HISTORY_MAX` operations.
 */
const SHORT_WITNESS_MAX = 4
const SHORT_HISTORY_MAX = 100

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
export function findWitness(request: WitnessRequest): Witness {
  const { type, model, from, violates, operations } = request
  const rules = relaxationRulesFor(type, model)
  const toSubhistory = (subset: readonly Operation[], states: readonly Json[]): Subhistory => ({
    operations: sortByCall(subset),
    from: states,
  })
  const toWitnessAs = (history: Subhistory, classification: AnomalyClassification): Witness => {
    const extended = classification.anomaly === 'thin-air' ? withLaterWrite(request, history) : null
    return extended === null
      ? buildExplainedWitness(request, history, classification)
      : buildExplainedWitness(request, extended)
  }
  const toWitness = (history: Subhistory): Witness => toWitnessAs(history, explainViolation(type, history))
  const toNamedWitness = (history: Subhistory): Witness | null => {
    const classification = explainViolation(type, history)
    return classification.anomaly === 'no-order' ? null : toWitnessAs(history, classification)
  }

  const prefix = toSubhistory(
    firstViolatingPrefix(operations, subset => violates(subset, from), rules),
    from,
  )
  const named = toNamedWitness(prefix)
  if (named !== null && named.operations.length <= SHORT_WITNESS_MAX) return named

  const minimise = (history: Subhistory, tries?: number): Subhistory =>
    toSubhistory(
      relax(history.operations, reduced => violates(reduced, history.from), rules, tries),
      history.from,
    )
  const fromInitial = named ?? (prefix.operations.length <= SHORT_HISTORY_MAX ? toWitness(minimise(prefix, 1)) : null)
  if (fromInitial !== null && fromInitial.anomaly !== 'no-order' && fromInitial.operations.length <= SHORT_WITNESS_MAX)
    return fromInitial
  const suffix = request.fromStart !== true ? findViolatingSuffix(type, prefix.operations, from, violates, rules) : null
  if (suffix === null) return fromInitial ?? toWitness(minimise(prefix))
  const rest = toSubhistory(suffix.operations, suffix.from)
  const short = toNamedWitness(rest) ?? toWitness(minimise(rest))
  return fromInitial === null ? short : pickSimpler(fromInitial, short)
}

/**
 * Returns the witness that shows a named anomaly, if only one does and both are short. Otherwise returns the smaller.
 */
function pickSimpler(fromInitial: Witness, suffix: Witness): Witness {
  const isInitialNamed = fromInitial.anomaly !== 'no-order'
  if (
    isInitialNamed !== (suffix.anomaly !== 'no-order') &&
    Math.max(fromInitial.operations.length, suffix.operations.length) <= 2 * SHORT_WITNESS_MAX
  )
    return isInitialNamed ? fromInitial : suffix
  return suffix.operations.length < fromInitial.operations.length ? suffix : fromInitial
}

/** Extends a thin-air read with the later writes of its value. Returns null if there are none. */
function withLaterWrite({ type, model, operations, violates }: WitnessRequest, history: Subhistory): Subhistory | null {
  const { from } = history
  const { isReadOnly } = relaxationRulesFor(type, model)
  const completed = history.operations.filter(({ status }) => status === 'ok')
  const later = operations
    .filter(
      op =>
        op.status !== 'fail' &&
        !isReadOnly(op) &&
        !history.operations.some(({ id }) => id === op.id) &&
        completed.every(other => precedes(other, op)),
    )
    .map(toIndeterminate)
  // Keep only the writes that would explain the read if they had come in time.
  const extended = {
    ...history,
    operations: sortByCall(relaxationRulesFor(type, model, () => false).dropUseless([...history.operations, ...later])),
  }
  return explainViolation(type, extended).anomaly === 'read-before-write' &&
    violates(extended.operations, from) === true
    ? extended
    : null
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
  { type, model }: Pick<WitnessRequest, 'type' | 'model'>,
  history: Subhistory,
  classification: AnomalyClassification = explainViolation(type, history),
): Witness {
  const { anomaly, sentence, mentioned } = classification
  const { isReadOnly, dropUseless } = relaxationRulesFor(type, model)
  if (anomaly === 'no-order') return { operations: history.operations, from: history.from, anomaly, sentence }
  // Keep the operations that the sentence mentions even if they explain nothing, such as a write that came too late.
  const rules: RelaxationRules = {
    isReadOnly,
    dropUseless: subset => {
      const retainedIds = new Set([...dropUseless(subset), ...mentioned].map(({ id }) => id))
      return subset.filter(({ id }) => retainedIds.has(id))
    },
  }
  const hasSameSentence = (subset: readonly Operation[]): boolean =>
    findAnomaly(anomaly, type, { ...history, operations: subset })?.sentence === sentence
  const mentionedSet = new Set(mentioned)
  const selectors = [
    (op: Operation): boolean => !mentionedSet.has(op),
    (op: Operation): boolean => !mentionedSet.has(op) && isReadOnly(op),
  ]
  const start =
    selectors.map(selector => relaxSelected(history.operations, selector, rules)).find(hasSameSentence) ??
    history.operations
  let operations = start.length <= MINIMISE_OPS_MAX ? relax(start, hasSameSentence, rules, 1) : start
  // `relax` also drops operations that a step makes useless, which can change the sentence. This pass keeps them.
  const nonDroppingRules: RelaxationRules = { isReadOnly, dropUseless: subset => subset }
  for (const op of operations.length <= MINIMISE_OPS_MAX ? operations : []) {
    const reduced = relaxSelected(operations, other => other === op, nonDroppingRules)
    if (op.status === 'ok' && hasSameSentence(reduced)) operations = reduced
  }
  return { operations: sortByCall(operations), from: history.from, anomaly, sentence }
}

const sortByCall = (operations: readonly Operation[]): readonly Operation[] =>
  [...operations].sort((a, b) => a.call - b.call)
