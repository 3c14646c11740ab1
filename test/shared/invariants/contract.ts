import { isDeepStrictEqual } from 'node:util'
import { sameJson, cloneJson } from '#shared/util/json.ts'
import type { InvariantCheck, ClusterInfo, InvariantReporter } from '#shared/sim/model/invariant.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { FactNo, Json, SimMs } from '#shared/sim/model/types.ts'
import type { RunFacts } from './scripted-run.ts'

/** A violation that an invariant reported. */
export interface ReportedViolation {
  key: string
  atMs: SimMs
  witness: readonly FactNo[]
  values: { readonly [name: string]: Json }
}

/**
 * Feeds facts to a fresh invariant in order, and then advances time to `untilMs`. Scheduled checks run before the facts
 * of the same millisecond. `transformState` is applied to the state after each step, for example to clone it through
 * JSON.
 */
export function runInvariant(
  invariant: InvariantCheck,
  cluster: ClusterInfo,
  facts: readonly Fact[],
  untilMs: SimMs,
  transformState: (state: unknown) => unknown = state => state,
): ReportedViolation[] {
  const { init, folds, onCheckDue } = invariant
  const reported: ReportedViolation[] = []
  const deadlines: { atMs: SimMs; key: string }[] = []
  let nowMs = 0
  const checker: InvariantReporter = {
    get nowMs() {
      return nowMs
    },
    reportViolation: (key, witness, values) => {
      if (!reported.some(item => item.key === key)) reported.push({ key, atMs: nowMs, witness, values })
    },
    checkAt: (atMs, key) => {
      deadlines.push({ atMs: Math.max(atMs, nowMs), key })
    },
  }
  let state = transformState(init(cluster, checker))
  const advanceTo = (atMs: SimMs): void => {
    for (;;) {
      let first = -1
      deadlines.forEach((item, index) => {
        if (item.atMs <= atMs && (first < 0 || item.atMs < (deadlines[first]?.atMs ?? 0))) first = index
      })
      const [deadline] = first < 0 ? [] : deadlines.splice(first, 1)
      if (deadline === undefined) break
      nowMs = deadline.atMs
      onCheckDue?.(state, deadline.key, checker, cluster)
      state = transformState(state)
    }
    nowMs = atMs
  }
  for (const fact of facts) {
    advanceTo(fact.atMs)
    const fold = folds[fact.kind] as
      | ((state: unknown, fact: FactOf<FactKind>, checker: InvariantReporter, cluster: ClusterInfo) => void)
      | undefined
    // A fact without a handler leaves the state unchanged, so there is no need to transform it again.
    if (fold === undefined) continue
    fold(state, fact, checker, cluster)
    state = transformState(state)
  }
  advanceTo(Math.max(nowMs, untilMs))
  return reported
}

/**
 * Lists the errors in a violation's witness. On its own it must reproduce the same violation, and it must not do so
 * without any one of its facts.
 */
function witnessErrors(
  invariant: InvariantCheck,
  { cluster, facts }: RunFacts,
  violation: FactOf<'violated'>,
): string[] {
  const numbers = violation.because
  const witness = numbers.flatMap(n => facts[n] ?? [])
  const reproduces = (subset: readonly Fact[]): boolean =>
    runInvariant(invariant, cluster, subset, violation.atMs).some(
      ({ key, values }) => key === violation.key && sameJson(values, violation.values),
    )
  if (numbers.some((n, index) => n >= violation.n || (index > 0 && n <= (numbers[index - 1] as number))))
    return [`its witness ${numbers.join(', ')} is not in order`]
  if (witness.some(fact => fact.before.some(n => n >= fact.n))) return ['a fact of its witness comes before its causes']
  if (!reproduces(witness)) {
    const alone = runInvariant(invariant, cluster, witness, violation.atMs).map(item => JSON.stringify(item.values))
    return [`its witness ${numbers.join(', ')} alone does not break it so, but gives: ${alone.join(' ') || 'nothing'}`]
  }
  return witness.flatMap((fact, index) =>
    reproduces(witness.toSpliced(index, 1)) ? [`its witness needs no fact ${fact.n}`] : [],
  )
}

/** Lists the errors in a violation's values and witness. */
export const violationErrors = (invariant: InvariantCheck, run: RunFacts, violation: FactOf<'violated'>): string[] =>
  [
    ...(isDeepStrictEqual(violation.values, cloneJson(violation.values)) ? [] : ['its values are no plain JSON']),
    ...witnessErrors(invariant, run, violation),
  ].map(text => `violation ${violation.key}: ${text}`)

/** Returns whether the invariant was exercised before the violation. */
function wasExercised(
  { coverage: { init, folds, pendingUntilMs } }: InvariantCheck,
  { cluster, facts }: RunFacts,
  violation: Fact,
): boolean {
  const state = init(cluster)
  for (const fact of facts) {
    if (fact === violation) break
    const checker: InvariantReporter = { nowMs: fact.atMs, reportViolation: () => undefined, checkAt: () => undefined }
    ;(folds as { [kind: string]: ((...all: unknown[]) => void) | undefined })[fact.kind]?.(
      state,
      fact,
      checker,
      cluster,
    )
  }
  return state.exercisedCount > 0 || (pendingUntilMs?.(state, cluster) ?? []).length > 0
}

/**
 * Checks the contract of all invariants against one run, and returns the errors. `id` is the invariant's name in the
 * mission. Every witness must be minimal, in causal order and sufficient on its own. The state and the reported values
 * must be plain JSON, and a violated invariant must have been exercised.
 */
export function contractErrors(id: string, invariant: InvariantCheck, run: RunFacts): string[] {
  const { cluster, facts } = run
  const violations = facts.filter(
    (fact): fact is FactOf<'violated'> => fact.kind === 'violated' && fact.invariant === id,
  )
  const endMs = facts[facts.length - 1]?.atMs ?? 0
  // Compare without regard to key order, which a store may change.
  const matchesRun = (transformState?: (state: unknown) => unknown): boolean =>
    sameJson(
      runInvariant(invariant, cluster, facts, endMs, transformState).map(({ key, witness, values }) => [
        key,
        witness,
        values,
      ]),
      violations.map(({ key, because, values }) => [key, because, values]),
    )
  return [
    ...(matchesRun() ? [] : ['a fresh invariant says something else of these facts']),
    ...(matchesRun(cloneJson) ? [] : ['its state is no plain JSON: copied, it judges otherwise']),
    ...violations.flatMap(violation => violationErrors(invariant, run, violation)),
    ...violations
      .slice(0, 1)
      .flatMap(violation => (wasExercised(invariant, run, violation) ? [] : ['it was violated but not exercised'])),
  ]
}

/** Returns the number of steps between the common prefix and the common suffix of two runs. */
export function countDifferingSteps(item: readonly object[], other: readonly object[]): number {
  const alike = (a: object | undefined, b: object | undefined): boolean => JSON.stringify(a) === JSON.stringify(b)
  const shorter = Math.min(item.length, other.length)
  let head = 0
  let tail = 0
  while (head < shorter && alike(item[head], other[head])) head++
  while (tail < shorter - head && alike(item[item.length - 1 - tail], other[other.length - 1 - tail])) tail++
  return Math.max(item.length, other.length) - head - tail
}
