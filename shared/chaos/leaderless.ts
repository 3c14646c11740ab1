import { watchLeaders } from './leaders.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { SimMs } from '../sim/model/types.ts'

/** A time without a leader, from when to when. */
export interface Leaderless {
  fromMs: SimMs
  toMs: SimMs
}

/** Watches for how long nobody led at a time; the longest of these is what a class should talk about. */
export function watchLeaderless(mission: Pick<Scenario, 'leading'>): {
  /** Facts come in order, from the first. */
  take(fact: Fact): void
  /** The longest until now, the first of equal ones; null where the mission has no leaders, or always had one. */
  longest(nowMs: SimMs): Leaderless | null
} {
  const leaders = watchLeaders(mission)
  let sinceMs: SimMs | null = 0
  let most: Leaderless | null = null
  const upTo = (toMs: SimMs): Leaderless | null =>
    sinceMs !== null && toMs - sinceMs > (most === null ? 0 : most.toMs - most.fromMs)
      ? { fromMs: sinceMs, toMs }
      : most
  return {
    take(fact) {
      leaders.take(fact)
      const isLed = leaders.now().length > 0
      if (isLed && sinceMs !== null) {
        most = upTo(fact.atMs)
        sinceMs = null
      } else if (!isLed) sinceMs ??= fact.atMs
    },
    longest: nowMs => (mission.leading === undefined ? null : upTo(nowMs)),
  }
}
