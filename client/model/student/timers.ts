import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClockMs, Self } from '#shared/sim/model/types.ts'

/** A running timer, with its remaining time in ms and as a fraction. */
export interface RunningTimer {
  label: string
  fraction: number
  remainingMs: number
}

/**
 * Returns a function that lists a node's running timers. The node's state has only their due times, so the tracker
 * remembers when it first saw each.
 */
export function createTimerTracker(): (mission: Mission, self: Self, clockMs: ClockMs) => RunningTimer[] {
  const spans = new Map<string, { dueMs: ClockMs; fromMs: ClockMs }>()
  return (mission, self, clockMs) => {
    const due = mission.protocol.timers(self)
    return Object.entries(mission.view.timerNames ?? {}).flatMap(([name, label]): RunningTimer[] => {
      const dueMs = due[name] ?? null
      if (dueMs === null) {
        spans.delete(name)
        return []
      }
      let span = spans.get(name)
      if (span?.dueMs !== dueMs) spans.set(name, (span = { dueMs, fromMs: clockMs }))
      const remainingMs = Math.max(0, dueMs - clockMs)
      return remainingMs === 0
        ? []
        : [{ label, remainingMs, fraction: Math.min(1, remainingMs / Math.max(1, dueMs - span.fromMs)) }]
    })
  }
}
