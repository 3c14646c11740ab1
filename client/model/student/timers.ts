import type { Mission } from '#shared/sim/model/scenario.ts'
import type { ClockMs, Self } from '#shared/sim/model/types.ts'

/** A running timer, with its remaining time in ms and as a fraction. */
export interface RunningTimer {
  label: string
  fraction: number
  leftMs: number
}

/**
 * Returns a function that lists a node's running timers. The node's state has only their due times, so the tracker
 * remembers when it first saw each.
 */
export function createTimerTracker(): (mission: Mission, self: Self, clockMs: ClockMs) => RunningTimer[] {
  const since = new Map<string, { dueMs: ClockMs; fromMs: ClockMs }>()
  return (mission, self, clockMs) => {
    const due = mission.timers(self)
    return Object.entries(mission.timerNames ?? {}).flatMap(([name, label]): RunningTimer[] => {
      const dueMs = due[name] ?? null
      if (dueMs === null) {
        since.delete(name)
        return []
      }
      let seen = since.get(name)
      if (seen?.dueMs !== dueMs) since.set(name, (seen = { dueMs, fromMs: clockMs }))
      const leftMs = Math.max(0, dueMs - clockMs)
      return leftMs === 0 ? [] : [{ label, leftMs, fraction: Math.min(1, leftMs / Math.max(1, dueMs - seen.fromMs)) }]
    })
  }
}
