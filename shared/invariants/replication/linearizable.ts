// Linearizability as an invariant that is checked while the run proceeds. This module turns facts about clients into
// invocations and responses for the online checker in `shared/consistency/online`. When the checker finds a violation,
// the rest of the module reduces the history to a witness that is small enough to explain. The reduction has a step
// budget, and prefers a witness that reproduces the violation from the object's initial state.

import type { Operation } from '../../consistency/history.ts'
import { explainViolation } from '../../consistency/linearizable/explain/anomalies.ts'
import { findWitness } from '../../consistency/linearizable/explain/witness.ts'
import { relax, relaxSelected } from '../../consistency/linearizable/relax.ts'
import type { RelaxationRules } from '../../consistency/linearizable/relax.ts'
import { relaxationRulesFor } from '../../consistency/linearizable/relaxation-rules.ts'
import { checkLinearizability } from '../../consistency/linearizable/search.ts'
import type { Model } from '../../consistency/model.ts'
import { createModel } from '../../consistency/models/index.ts'
import { recordResponse, recordCall, createOnlineChecker } from '../../consistency/online/index.ts'
import type { ViolationEvidence, EventOutcome } from '../../consistency/online/index.ts'
import { ONLINE_LIMITS } from '../../consistency/online/state.ts'
import type { OnlineLimits, OnlineCheckerState } from '../../consistency/online/state.ts'
import { createSharedBudget } from '../../consistency/verdict.ts'
import type { InvariantCheck, InvariantReporter, InvariantCoverage } from '../../sim/model/invariant.ts'
import type { FactNo, Json, MissionTypes } from '../../sim/model/types.ts'
import type { HistorySpec } from '../../sim/model/workload.ts'
import { cloneJson, sameJson } from '../../util/json.ts'
import { defineCoverage } from '../common/extractors.ts'
import { getOrCreate } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { completionOf, onCallFacts, pendingOperationOf, trackCall } from './calls.ts'
import type { CallFact, PendingCalls } from './calls.ts'

/** Plain JSON. If an object is no longer checked, `online.objects[...].stopReason` holds the reason. */
export interface LinearizableState {
  online: OnlineCheckerState
  /** Pending operations. An operation's id is the number of its first fact. */
  pending: PendingCalls
}

/**
 * Search budgets for minimizing a witness, in steps: per linearizability check, and for all checks together. When they
 * run out, the witness is not reduced further.
 */
const CANDIDATE_STEPS_MAX = 5_000
const MINIMISE_STEPS_MAX = 100_000
/** Maximum number of times that a witness is rechecked and minimized again to reach a fixed point. */
const RECHECKS_MAX = 4
/**
 * The window sizes tried when searching for a witness, as numbers of most recent responses. Small windows come first,
 * because most violations involve nearby operations.
 */
const RECENT_WINDOW_SIZES: readonly number[] = [4, 8, 16, 32, 64, 128, 256]
/** Maximum number of operations to explain directly. A larger history takes too long, so it is reduced first. */
const EXPLAIN_OPS_MAX = 32
/**
 * Maximum size, in operations, of a fallback witness that holds from the initial state. Up to this size it is preferred
 * to a smaller witness that starts from the object's possible later states.
 */
const FROM_START_MAX = 6

/**
 * The `shape` (anomaly name) of a violation whose cause lies too far back, so that only the offending response can be
 * reported.
 */
export const TOO_FAR = 'too-far'

/**
 * Checks that every client operation takes effect atomically between its invocation and its response (Herlihy and Wing,
 * "Linearizability", 1990). An operation that gets no response, or is redirected to an unreachable node, may take
 * effect at any time after its invocation, or never. An operation that no node accepted has no effect. `spec` maps the
 * mission's operations to calls on an object. Throws `AssertionFailed` if its model is not in the registry.
 *
 * Reports one violation per offending response, keyed by object and request. The checker then discards that response
 * and allows the change that would have explained it to happen once, unobserved. A permanently lost write is therefore
 * one violation rather than one per later read, and a value that reappears is a second one.
 *
 * The witness is a set of invocations and responses that has no linearization from the initial state, and for which a
 * fresh checker reports the same violation. If the earlier history is too long, the witness starts from the object's
 * possible states instead. An object that exceeds a limit in `online/state.ts` is no longer checked and gets no
 * verdict.
 *
 * A fact typically costs a few microseconds, bounded by `limits`. Computing a witness costs tens of milliseconds.
 */
export function linearizable<S extends MissionTypes>(
  spec: HistorySpec<S>,
  limits: OnlineLimits = ONLINE_LIMITS,
): InvariantCheck<LinearizableState> {
  const model = createModel(spec.model, spec.init)

  const onCallFact = (state: LinearizableState, fact: CallFact, checker: InvariantReporter): void => {
    const event = trackCall(state.pending, fact)
    if (event === null || spec.includes?.(event.invocation.operation) === false) return
    if (event.kind === 'called') {
      recordCall(state.online, model, pendingOperationOf(spec, event.invocation))
      return
    }
    const { status, result } = completionOf(spec, event)
    const outcome = recordResponse(state.online, model, event.invocation.n, status, result, fact.n, fact.atMs)
    if (outcome.verdict === 'violated') report(checker, spec.model, model, outcome.evidence, limits)
  }

  return {
    severity: 'severe',
    init: () => ({ online: createOnlineChecker(limits), pending: {} }),
    folds: onCallFacts(onCallFact),
    coverage: linearizabilityCoverage(spec, model),
  }
}

/** The values of a violation: its witness, and the name of the anomaly as `shape`. */
export interface NonLinearizable extends SmallWitness {
  object: string
  model: string
  shape: string
}

type ViolationTest = (subset: readonly Operation[], from: readonly Json[]) => boolean | 'unknown'
interface SmallWitness {
  operations: readonly Operation[]
  from: readonly Json[]
}

/**
 * Reports a violation with a minimized witness. The violation's key is the object and the id of the offending
 * operation, which has the last response in the witness.
 */
function report(
  checker: InvariantReporter,
  type: string,
  model: Model,
  evidence: ViolationEvidence,
  limits: OnlineLimits,
): void {
  const violates = createViolationTest(model)
  const hasWitness = violates(evidence.operations, evidence.from) === true
  const minimise = (): SmallWitness => {
    const rules = relaxationRulesFor(type, model)
    const recent = narrowToRecent(evidence.operations, rules, subset => violates(subset, evidence.from))
    const latest = { ...evidence, operations: [...recent] }
    return (
      reproducibleWitness(type, model, latest, limits) ??
      smallestWitness(type, model, latest, createViolationTest(model))
    )
  }
  const { operations, from } = hasWitness ? minimise() : { operations: [evidence.response], from: [] }
  const shape = hasWitness ? explainViolation(type, { operations, from }).anomaly : TOO_FAR
  const last = lastToReturn(operations)
  const witness = operations.flatMap(({ call, ret }) => (ret === null ? [call] : [call, ret])).sort((a, b) => a - b)
  checker.reportViolation(
    `${evidence.partition} ${last.id}`,
    witness,
    cloneJson({ object: evidence.partition, model: type, shape, operations, from }) as unknown as {
      [name: string]: Json
    },
  )
}

/** Returns a test for whether operations violate linearizability. All calls to it share one step budget. */
function createViolationTest(model: Model): ViolationTest {
  const spend = createSharedBudget(MINIMISE_STEPS_MAX)
  return (subset, from) => {
    const outcome = spend(CANDIDATE_STEPS_MAX, meter => checkLinearizability(model, subset, meter, from))
    return outcome === 'unknown' ? 'unknown' : outcome === 'violated'
  }
}

/** Returns the operation with the latest response. */
export const lastToReturn = (operations: readonly Operation[]): Operation =>
  operations.reduce((latest, op) => ((op.ret ?? -1) > (latest.ret ?? -1) ? op : latest))

/**
 * Returns a witness that starts from the initial state and for which a fresh checker reports the same witness. Returns
 * null if the start of the history has been discarded, or if rechecking reaches no fixed point. The witness also holds
 * for the whole run: its responses have no linearization even if each other operation may or may not have taken effect.
 */
function reproducibleWitness(
  type: string,
  model: Model,
  { operations: all, from }: ViolationEvidence,
  limits: OnlineLimits,
): SmallWitness | null {
  const [start] = from
  if (start === undefined || from.length > 1 || !model.equal(start, model.init)) return null
  const rules = relaxationRulesFor(type, model)
  const holdsForRun = (candidate: readonly Operation[]): boolean => {
    const completedIds = new Set(candidate.filter(({ status }) => status === 'ok').map(({ id }) => id))
    const relaxed = relaxSelected(all, ({ id }) => !completedIds.has(id), rules)
    return createViolationTest(model)(relaxed, from) === true
  }
  const candidate = (reduce: (operations: readonly Operation[]) => readonly Operation[]): SmallWitness | null => {
    for (let operations = reduce(all), attempts = 0; attempts < RECHECKS_MAX; attempts++) {
      const rechecked = recheck(model, operations, limits)
      if (rechecked === null) return null
      const next = reduce(rechecked.operations)
      if (sameJson(next, operations)) return holdsForRun(operations) ? { operations, from } : null
      operations = next
    }
    return null
  }
  return (
    candidate(
      operations =>
        findWitness({
          type,
          model,
          operations,
          from,
          violates: createViolationTest(model),
          fromStart: true,
        }).operations,
    ) ??
    candidate(operations => {
      const violates = createViolationTest(model)
      return relax(operations, subset => violates(subset, from), rules, 1)
    })
  )
}

/**
 * Keeps only the most recent responses, using the smallest size in `RECENT_WINDOW_SIZES` that still gives a violation.
 * Earlier operations are treated as having unknown outcomes. A result of more than `EXPLAIN_OPS_MAX` operations is
 * reduced further.
 */
function narrowToRecent(
  operations: readonly Operation[],
  rules: RelaxationRules,
  violates: (subset: readonly Operation[]) => boolean | 'unknown',
): readonly Operation[] {
  const ends = operations.flatMap(({ ret }) => ret ?? []).sort((a, b) => b - a)
  let narrowest = operations
  for (const size of RECENT_WINDOW_SIZES) {
    const since = ends[size]
    if (since === undefined) break
    const subset = relaxSelected(operations, ({ ret }) => ret !== null && ret <= since, rules)
    if (violates(subset) !== true) continue
    narrowest = subset
    break
  }
  return narrowest.length <= EXPLAIN_OPS_MAX ? narrowest : relax(narrowest, violates, rules, 1)
}

/** Runs a fresh checker on `operations` alone, and returns the evidence for its last violation, or null. */
function recheck(model: Model, operations: readonly Operation[], limits: OnlineLimits): ViolationEvidence | null {
  const online = createOnlineChecker(limits)
  const events = operations
    .flatMap(op => [{ position: op.call, op }, ...(op.ret === null ? [] : [{ position: op.ret, op }])])
    .sort((a, b) => a.position - b.position)
  let evidence: ViolationEvidence | null = null
  for (const { position, op } of events) {
    const outcome: EventOutcome =
      position === op.call
        ? recordCall(online, model, op)
        : recordResponse(online, model, op.id, op.status, op.result, position, op.atMs?.[1] ?? undefined)
    if (outcome.verdict === 'violated') evidence = outcome.evidence
  }
  return evidence
}

/**
 * Returns a small witness that violates linearizability from the initial state, and only with its last response, if
 * there is one. Otherwise returns a witness that starts from the object's possible states.
 */
function smallestWitness(
  type: string,
  model: Model,
  { operations, from }: ViolationEvidence,
  violates: ViolationTest,
): SmallWitness {
  const start = [model.init]
  const small = findWitness({ type, model, operations, from, violates })
  const last = lastToReturn(small.operations)
  const earlier = small.operations.filter(op => op !== last)
  if (violates(small.operations, start) === true && violates(earlier, start) === false) return small
  // The discarded history may have left any state in `from`, so the violation must hold from those states too.
  const startStates = from.some(state => model.equal(state, model.init)) ? from : [...start, ...from]
  if (violates(operations, startStates) !== true) return small
  const relaxedOps = relax(operations, subset => violates(subset, startStates), relaxationRulesFor(type, model))
  return relaxedOps.length <= FROM_START_MAX ? { operations: relaxedOps, from: startStates } : small
}

// Coverage

/**
 * Per object: whether a mutating operation was invoked (`changed`), and the first success since then (`firstSuccess`).
 */
interface CoverageData {
  pending: PendingCalls
  objects: JsonMap<{ changed: boolean; firstSuccess: FactNo | null }>
}

/**
 * Counts linearizability as exercised by each response that carries a result, such as a value read, and that an earlier
 * response constrains. Objects that were never modified do not count, and neither do reads that overlap the first
 * response, because they leave the order unconstrained. O(1) per fact.
 */
function linearizabilityCoverage<S extends MissionTypes>(spec: HistorySpec<S>, model: Model): InvariantCoverage {
  const onCallFact = (state: CoverageData & { exercisedCount: number }, fact: CallFact): void => {
    const event = trackCall(state.pending, fact)
    if (event === null || spec.includes?.(event.invocation.operation) === false) return
    const { invocation } = event
    const end = event.kind === 'called' ? null : completionOf(spec, event)
    const operation = pendingOperationOf(spec, invocation)
    const object = getOrCreate(state.objects, model.partition(operation), () => ({
      changed: false,
      firstSuccess: null,
    }))
    const isReadOnly = model.isReadOnly(operation)
    if (end === null) {
      if (!isReadOnly) object.changed = true
      return
    }
    if (end.status !== 'ok' || !object.changed) return
    if (end.result !== undefined && object.firstSuccess !== null && (object.firstSuccess < invocation.n || !isReadOnly))
      state.exercisedCount++
    object.firstSuccess ??= fact.n
  }
  return defineCoverage<CoverageData>({
    init: () => ({ pending: {}, objects: {} }),
    folds: onCallFacts(onCallFact),
  })
}
