import { watchLeaders } from './leaders.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { SimMs } from '../sim/model/types.ts'

/** An interval without a leader. */
export interface LeaderlessInterval {
  fromMs: SimMs
  toMs: SimMs
}

/** Tracks the longest interval without a leader, as a topic for class discussion. */
export function watchLeaderless(mission: Pick<MissionModel, 'faults'>): {
  /** Must be called with every fact of the run, in order. */
  observe(fact: Fact): void
  /**
   * Returns the longest interval up to `nowMs`, the earliest if there is a tie. Returns null if the mission has no
   * leaders or the cluster always had one.
   */
  longest(nowMs: SimMs): LeaderlessInterval | null
} {
  const leaders = watchLeaders(mission)
  let sinceMs: SimMs | null = 0
  let longestSoFar: LeaderlessInterval | null = null
  const longestUpTo = (toMs: SimMs): LeaderlessInterval | null =>
    sinceMs !== null && toMs - sinceMs > (longestSoFar === null ? 0 : longestSoFar.toMs - longestSoFar.fromMs)
      ? { fromMs: sinceMs, toMs }
      : longestSoFar
  return {
    observe(fact) {
      leaders.onFact(fact)
      const hasLeader = leaders.current().length > 0
      if (hasLeader && sinceMs !== null) {
        longestSoFar = longestUpTo(fact.atMs)
        sinceMs = null
      } else if (!hasLeader) sinceMs ??= fact.atMs
    },
    longest: nowMs => (mission.faults.leaderTracker === undefined ? null : longestUpTo(nowMs)),
  }
}
