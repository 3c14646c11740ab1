// Tracks the outcome of each invariant in a round. A cluster that does nothing violates few invariants, so an invariant
// counts as upheld only once it has been exercised, that is, once a situation that could have violated it has occurred.

import type {
  FactHandlers,
  Invariant,
  InvariantReporter,
  InvariantCoverage,
  CoverageState,
} from '../sim/model/invariant.ts'
import { clusterInfoOf } from '../sim/create-world.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { RoundStart, SimMs } from '../sim/model/types.ts'
import { getOrInsert } from '../util/collections.ts'

/**
 * `kept` and `broken`: upheld or violated `times` times. `due`: a situation that may still violate it is in
 * progress, and ends at `atMs` if that is known. `untried`: not exercised yet.
 */
export type InvariantOutcome =
  | { state: 'kept' | 'broken'; times: number }
  | { state: 'due'; atMs: SimMs | null }
  | { state: 'untried' }

/** Returns whether a round's results list an invariant. One that belongs to a start position appears once exercised. */
export const isListed = ({ position }: Pick<Invariant, 'position'>, { state }: InvariantOutcome): boolean =>
  position === undefined || state !== 'untried'

export interface CoverageWatcher {
  /** Call with every fact, in order. */
  onFact(fact: Fact): void
  /** Returns an invariant's outcome at `nowMs`, which defaults to the time of the last fact. */
  outcomeOf(invariant: string, nowMs?: SimMs): InvariantOutcome
  /** Returns true if any invariant other than a liveness property was exercised. Otherwise no safety score is shown. */
  isSafetyExercised(): boolean
}

interface TrackedInvariant {
  coverage: InvariantCoverage
  state: CoverageState
  isSafety: boolean
  violationCount: number
}

/** Tracks the coverage of all invariants from the start of a round. */
export function watchCoverage(mission: MissionModel, round: RoundStart): CoverageWatcher {
  const cluster = clusterInfoOf(mission, round)
  const tracked = new Map<string, TrackedInvariant>()
  const folds = new Map<string, ((fact: Fact) => void)[]>()
  let factMs = 0
  let ended = false
  const checker: InvariantReporter = {
    get nowMs() {
      return factMs
    },
    reportViolation: () => undefined,
    checkAt: () => undefined,
  }
  for (const [id, { coverage, severity }] of Object.entries(mission.scoring.invariants)) {
    const state = coverage.init(cluster)
    tracked.set(id, { coverage, state, isSafety: severity !== 'liveness', violationCount: 0 })
    for (const [kind, fold] of Object.entries(coverage.folds) as [
      string,
      NonNullable<FactHandlers<CoverageState>[Fact['kind']]>,
    ][]) {
      getOrInsert(folds, kind, () => []).push(fact => fold(state, fact as never, checker, cluster))
    }
  }
  const outcomeOf = (invariant: TrackedInvariant, nowMs: SimMs): InvariantOutcome => {
    const { coverage, state, isSafety, violationCount } = invariant
    if (violationCount > 0) return { state: 'broken', times: violationCount }
    const open = coverage.pendingUntilMs?.(state, cluster) ?? []
    const running = open.filter(atMs => atMs > nowMs)
    const times = state.exercisedCount + open.length - running.length
    // A liveness property is undecided while the cluster owes something, whatever it has delivered before.
    const isUndecided = !isSafety && !ended && running.length > 0
    if (times > 0 && !isUndecided) return { state: 'kept', times }
    if (running.length === 0) return { state: 'untried' }
    const atMs = Math.min(...running)
    return { state: 'due', atMs: ended || atMs === Infinity ? null : atMs }
  }
  return {
    onFact(fact) {
      factMs = fact.atMs
      if (fact.kind === 'ended') ended = true
      for (const fold of folds.get(fact.kind) ?? []) fold(fact)
      const entry = fact.kind === 'violated' ? tracked.get(fact.invariant) : undefined
      if (entry !== undefined) entry.violationCount++
    },
    outcomeOf(invariant, nowMs = factMs) {
      const entry = tracked.get(invariant)
      return entry === undefined ? { state: 'untried' } : outcomeOf(entry, nowMs)
    },
    isSafetyExercised: () =>
      [...tracked.values()].some(
        entry => entry.isSafety && ['kept', 'broken'].includes(outcomeOf(entry, factMs).state),
      ),
  }
}
