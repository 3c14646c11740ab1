// Node timers. A mission never sets or cancels a timer: it derives the due times from the node's state, and they are
// recomputed after every step. Each (name, due time) pair fires once.

import { trueAt } from '../engine/clock.ts'
import { nodeAt } from '../engine/context.ts'
import { withoutLeft } from '../engine/reserved-decisions.ts'
import { FIRED_MAX } from '../model/limits.ts'
import type { Run } from '../model/run.ts'
import type { NodeWorld } from '../model/world.ts'

/**
 * Returns whether the timer has fired for this due time since the node started, within the last `TIMER_HISTORY_MAX`
 * entries.
 */
export function hasFired(node: NodeWorld, name: string, dueMs: number): boolean {
  const times = node.fired[name]
  if (times === undefined) return false
  // The times are ascending, and `dueMs` is usually later than all of them.
  let at = times.length - 1
  while (at >= 0 && (times[at] as number) > dueMs) at--
  return at >= 0 && times[at] === dueMs
}

/**
 * Records that a timer fired. If the list is full, evicts the earliest time, or the latest if the new one is the
 * earliest.
 */
export function noteFired(node: NodeWorld, name: string, dueMs: number): void {
  const times = (node.fired[name] ??= [])
  let at = times.length
  while (at > 0 && (times[at - 1] as number) > dueMs) at--
  if (at === times.length) times.push(dueMs)
  else times.splice(at, 0, dueMs)
  if (times.length <= FIRED_MAX) return
  if (at > 0) times.shift()
  else times.pop()
}

/** Recomputes when the node's next timer fires. Must be called after every step of the node. */
export function rescheduleTimers(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  let earliest = Infinity
  // A slow node runs no timers until it has processed its start event.
  const starting = node.workMs > 0 && node.held[0]?.kind === 'start'
  if (node.up && node.pausedAtMs === null && !starting) {
    const timers = run.mission.timers(withoutLeft(node))
    for (const name in timers) {
      const due = timers[name]
      if (due === null || due === undefined) continue
      // A slow node's timers fire `processingMs` late. For timers that it missed, the delay counts from when it
      // resumed.
      const dueAtMs = trueAt(node.clock, due)
      const at = node.workMs === 0 ? dueAtMs : Math.max(dueAtMs, node.runsSinceMs) + node.workMs
      if (at < earliest && !hasFired(node, name, due)) earliest = at
    }
  }
  run.timerAtMs[seat] = earliest
}
