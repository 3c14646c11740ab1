import type { FactHandlers, Checker, Coverage, CoverageState } from '../sim/model/claim.ts'
import { clusterInfoOf } from '../sim/create.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { RoundStart, SimMs } from '../sim/model/types.ts'

/**
 * Tracks the outcome of each invariant in a round. A cluster that does nothing violates few invariants, so an invariant
 * counts as upheld only once something has exercised it.
 */

/**
 * `kept` and `broken`: upheld or violated `times` times. `due`: a situation that may still violate it is in progress,
 * and ends at `atMs` if that is known. `untried`: not exercised yet.
 */
export type Standing =
  | { state: 'kept' | 'broken'; times: number }
  | { state: 'due'; atMs: SimMs | null }
  | { state: 'untried' }

export interface TrialsWatch {
  /** Call with every fact, in order. */
  take(fact: Fact): void
  /** Returns an invariant's outcome at `nowMs`, which defaults to the time of the last fact. */
  standing(invariant: string, nowMs?: SimMs): Standing
  /** Returns true if any invariant other than a liveness property was exercised. Otherwise no safety score is shown. */
  isSafetyTried(): boolean
}

interface Watched {
  trials: Coverage
  state: CoverageState
  isSafety: boolean
  broken: number
}

/** Tracks the coverage of all invariants from the start of a round. */
export function watchTrials(mission: Mission, round: RoundStart): TrialsWatch {
  const cluster = clusterInfoOf(mission, round)
  const watched = new Map<string, Watched>()
  const folds = new Map<string, ((fact: Fact) => void)[]>()
  let factMs = 0
  let ended = false
  const judge: Checker = {
    get nowMs() {
      return factMs
    },
    reportViolation: () => undefined,
    checkAt: () => undefined,
  }
  for (const [id, { coverage: trials, severity }] of Object.entries(mission.invariants)) {
    const state = trials.init(cluster)
    watched.set(id, { trials, state, isSafety: severity !== 'liveness', broken: 0 })
    for (const [kind, fold] of Object.entries(trials.folds) as [
      string,
      NonNullable<FactHandlers<CoverageState>[Fact['kind']]>,
    ][]) {
      const known = folds.get(kind) ?? []
      known.push(fact => fold(state, fact as never, judge, cluster))
      folds.set(kind, known)
    }
  }
  const standing = ({ trials, state, broken }: Watched, nowMs: SimMs): Standing => {
    if (broken > 0) return { state: 'broken', times: broken }
    const open = trials.pendingUntilMs?.(state, cluster) ?? []
    const running = open.filter(atMs => atMs > nowMs)
    const times = state.exercisedCount + open.length - running.length
    if (times > 0) return { state: 'kept', times }
    if (running.length === 0) return { state: 'untried' }
    const atMs = Math.min(...running)
    return { state: 'due', atMs: ended || atMs === Infinity ? null : atMs }
  }
  return {
    take(fact) {
      factMs = fact.atMs
      if (fact.kind === 'ended') ended = true
      for (const fold of folds.get(fact.kind) ?? []) fold(fact)
      const one = fact.kind === 'breached' ? watched.get(fact.claim) : undefined
      if (one !== undefined) one.broken++
    },
    standing(invariant, nowMs = factMs) {
      const one = watched.get(invariant)
      return one === undefined ? { state: 'untried' } : standing(one, nowMs)
    },
    isSafetyTried: () =>
      [...watched.values()].some(one => one.isSafety && ['kept', 'broken'].includes(standing(one, factMs).state)),
  }
}
