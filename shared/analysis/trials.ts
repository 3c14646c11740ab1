import type { Folds, Judge, Trials, Tried } from '../sim/model/claim.ts'
import { clusterOf } from '../sim/create.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { RoundStart, SimMs } from '../sim/model/types.ts'

/**
 * What became of the promises of a round so far. A class that does nothing breaks few of them: so a promise counts as
 * kept only where something could have broken it.
 */

/**
 * `kept` and `broken`: `times` times. `due`: something began that may still break it, and will be over at `atMs`, if
 * that is known. `untried`: nothing could have broken it yet.
 */
export type Standing =
  | { state: 'kept' | 'broken'; times: number }
  | { state: 'due'; atMs: SimMs | null }
  | { state: 'untried' }

export interface TrialsWatch {
  /** Facts come in order, from the first. */
  take(fact: Fact): void
  /** What became of a claim; `nowMs`: a time after the last fact, if it is later. */
  standing(claim: string, nowMs?: SimMs): Standing
  /**
   * Whether anything could have made the cluster unsafe. If not, its safety is no merit, and no figure of it is shown.
   * That nothing happens at all is a matter of liveness.
   */
  isSafetyTried(): boolean
}

interface Watched {
  trials: Trials
  state: Tried
  isSafety: boolean
  broken: number
}

/** Watches the trials of all claims of a round from its beginning. */
export function watchTrials(scenario: Scenario, round: RoundStart): TrialsWatch {
  const cluster = clusterOf(scenario, round)
  const watched = new Map<string, Watched>()
  const folds = new Map<string, ((fact: Fact) => void)[]>()
  let factMs = 0
  let ended = false
  const judge: Judge = {
    get nowMs() {
      return factMs
    },
    breach: () => undefined,
    checkAt: () => undefined,
  }
  for (const [id, { trials, severity }] of Object.entries(scenario.claims)) {
    const state = trials.init(cluster)
    watched.set(id, { trials, state, isSafety: severity !== 'liveness', broken: 0 })
    for (const [kind, fold] of Object.entries(trials.folds) as [string, NonNullable<Folds<Tried>[Fact['kind']]>][]) {
      const known = folds.get(kind) ?? []
      known.push(fact => fold(state, fact as never, judge, cluster))
      folds.set(kind, known)
    }
  }
  const standing = ({ trials, state, broken }: Watched, nowMs: SimMs): Standing => {
    if (broken > 0) return { state: 'broken', times: broken }
    const open = trials.open?.(state, cluster) ?? []
    const running = open.filter(atMs => atMs > nowMs)
    const times = state.tried + open.length - running.length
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
    standing(claim, nowMs = factMs) {
      const one = watched.get(claim)
      return one === undefined ? { state: 'untried' } : standing(one, nowMs)
    },
    isSafetyTried: () =>
      [...watched.values()].some(one => one.isSafety && ['kept', 'broken'].includes(standing(one, factMs).state)),
  }
}
