import { adjustClock, clockAt, offsetAt } from '../engine/clock.ts'
import type { ClockEffect } from '../model/fault.ts'
import { DRIFT_PPM_MAX } from '../model/limits.ts'
import { nodeAt, updateClockReading, emitLocal } from '../engine/context.ts'
import { rescheduleTimers } from './timers.ts'
import type { Run } from '../model/run.ts'
import type { FactNo } from '../model/types.ts'
import type { ActiveFault, NodeWorld } from '../model/world.ts'

function effectOn(run: Run, fault: ActiveFault, seat: number): ClockEffect | null {
  return (
    run.faults[fault.type]?.clock?.(fault.params, nodeAt(run, seat).self.id, { ids: run.ids, phase: fault.phase }) ??
    null
  )
}

/** Returns the total drift of the active faults. The sum is clamped once, so their start order is irrelevant. */
function driftPpmAt(run: Run, seat: number): number {
  const sum = run.world.faults.reduce((ppm, fault) => ppm + (effectOn(run, fault, seat)?.driftPpm ?? 0), 0)
  return Math.max(-DRIFT_PPM_MAX, Math.min(DRIFT_PPM_MAX, sum))
}

/** Shifts a clock, sets its drift and reschedules the node's timers. Does nothing if the clock would not change. */
function adjustNodeClock(run: Run, seat: number, byMs: number, driftPpm: number, because: readonly FactNo[]): void {
  const node = nodeAt(run, seat)
  const { nowMs } = run.world
  if (byMs === 0 && driftPpm === node.clock.driftPpm) return
  const before = offsetAt(node.clock, nowMs)
  adjustClock(node.clock, nowMs, byMs, driftPpm)
  const offsetMs = offsetAt(node.clock, nowMs)
  if (node.isUp && node.pausedAtMs === null) updateClockReading(run, node)
  if (node.isUp && offsetMs < before) forgetFutureFirings(run, node)
  emitLocal(run, node, { kind: 'clock-changed', byMs: offsetMs - before, offsetMs, driftPpm }, because)
  rescheduleTimers(run, seat)
}

/**
 * Forgets the timer firings that lie in the future after a clock was set back, so that new timers for those times can
 * fire. A timer that has fired and is still waiting for an action stays marked as fired.
 */
function forgetFutureFirings(run: Run, node: NodeWorld): void {
  const clockMs = clockAt(node.clock, run.world.nowMs)
  const timers = run.mission.protocol.timers(node.self)
  for (const [name, times] of Object.entries(node.firedTimers))
    node.firedTimers[name] = times.filter(dueMs => dueMs <= clockMs || dueMs === timers[name])
}

/** Applies the active faults to every clock, after a fault began or toggled. */
export function applyClockFaults(run: Run, because: FactNo): void {
  for (let seat = 0; seat < run.ids.length; seat++) {
    let byMs = 0
    for (const fault of run.world.faults) {
      const effect = effectOn(run, fault, seat)
      if (effect === null) continue
      const shiftMs = effect.shiftMs ?? 0
      byMs += shiftMs - (fault.clockShiftsMs[seat] ?? 0)
      if (effect.shiftMs !== undefined) fault.clockShiftsMs[seat] = shiftMs
    }
    adjustNodeClock(run, seat, byMs, driftPpmAt(run, seat), [because])
  }
}

/**
 * Updates the clocks after faults have ended. A shift is reverted if the fault was healed or its effect sets
 * `revertsOnEnd`, as a strobe does. Other shifts and accumulated drift remain until `resetClocks`.
 */
export function revertClockFaults(run: Run, ended: readonly ActiveFault[], isHealed: boolean, because: FactNo): void {
  for (let seat = 0; seat < run.ids.length; seat++) {
    let byMs = 0
    for (const fault of ended) {
      const effect = effectOn(run, fault, seat)
      if (effect !== null && (isHealed || effect.revertsOnEnd === true)) byMs -= fault.clockShiftsMs[seat] ?? 0
    }
    adjustNodeClock(run, seat, byMs, driftPpmAt(run, seat), [because])
  }
}

/** Resets every clock to its initial offset plus the shifts of the faults that are still active. */
export function resetClocks(run: Run): void {
  for (let seat = 0; seat < run.ids.length; seat++) {
    const { clock } = nodeAt(run, seat)
    let targetOffsetMs = run.world.settings.clockOffsetsMs[seat] as number
    for (const fault of run.world.faults) targetOffsetMs += fault.clockShiftsMs[seat] ?? 0
    adjustNodeClock(run, seat, targetOffsetMs - offsetAt(clock, run.world.nowMs), clock.driftPpm, [])
  }
}
