// Node timers. A mission never sets or cancels a timer: it derives the due times from the node's state, and they are
// recomputed after every step. Each (name, due time) pair fires once.

import { trueTimeAt } from '../engine/clock.ts'
import { nodeAt } from '../engine/context.ts'
import { withoutReserved } from '../engine/reserved-decisions.ts'
import { TIMER_HISTORY_MAX } from '../model/limits.ts'
import type { Run } from '../model/run.ts'
import type { NodeWorld } from '../model/world.ts'

/**
 * Returns whether the timer has fired for this due time since the node started, within the last `TIMER_HISTORY_MAX`
 * entries.
 */
export function hasFired(node: NodeWorld, name: string, dueMs: number): boolean {
  const times = node.firedTimers[name]
  if (times === undefined) return false
  // The times are ascending, and `dueMs` is usually later than all of them.
  let index = times.length - 1
  while (index >= 0 && (times[index] as number) > dueMs) index--
  return index >= 0 && times[index] === dueMs
}

/**
 * Records that a timer fired. If the list is full, evicts the earliest time, or the latest if the new one is the
 * earliest.
 */
export function recordFired(node: NodeWorld, name: string, dueMs: number): void {
  const times = (node.firedTimers[name] ??= [])
  let index = times.length
  while (index > 0 && (times[index - 1] as number) > dueMs) index--
  if (index === times.length) times.push(dueMs)
  else times.splice(index, 0, dueMs)
  if (times.length <= TIMER_HISTORY_MAX) return
  if (index > 0) times.shift()
  else times.pop()
}

/** Recomputes when the node's next timer fires. Must be called after every step of the node. */
export function rescheduleTimers(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  let earliest = Infinity
  // A slow node runs no timers until it has processed its start event.
  const isStarting = node.processingMs > 0 && node.backlog[0]?.kind === 'start'
  if (node.isUp && node.pausedAtMs === null && !isStarting) {
    const timers = run.mission.protocol.timers(withoutReserved(node))
    for (const name in timers) {
      const due = timers[name]
      if (due === null || due === undefined) continue
      // A slow node's timers fire `processingMs` late. For timers that it missed, the delay counts from when it
      // resumed.
      const dueAtMs = trueTimeAt(node.clock, due)
      const firesAtMs = node.processingMs === 0 ? dueAtMs : Math.max(dueAtMs, node.runningSinceMs) + node.processingMs
      if (firesAtMs < earliest && !hasFired(node, name, due)) earliest = firesAtMs
    }
  }
  run.timerAtMs[seat] = earliest
}
