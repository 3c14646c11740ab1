// Starts, toggles and ends faults. After each change, the state of all links and nodes is recomputed from the whole set
// of active faults, so overlapping faults compose regardless of the order in which they began.

import { assert } from './model/assert.ts'
import { applyClockFaults, revertClockFaults } from './node/clock-faults.ts'
import { computeFaultScope, phaseMsOf, validateFaultStart } from './validate-fault.ts'
import type { Fault, FaultParams, NodeEffect } from './model/fault.ts'
import { NAME_LENGTH_MAX } from './model/fields.ts'
import type { FaultRefusal } from './model/refusals.ts'
import { updateRateLimiters } from './network/rate-limit.ts'
import { FAULTS_MAX } from './model/limits.ts'
import { buildLinkTable } from './network/links.ts'
import { releaseHeldMessages } from './network/held-messages.ts'
import { crashNode, pauseNode, restartNode, resumeNode } from './node/lifecycle.ts'
import { nodeAt, schedule, emitGlobal } from './engine/context.ts'
import type { Run } from './model/run.ts'
import type { FactNo, Json, NodeId, SimMs } from './model/types.ts'
import { setProcessingTime } from './node/dispatch.ts'
import type { ActiveFault } from './model/world.ts'

/** Returns the current effect of an active fault on a node, which is empty for most faults. */
const effectOn = (run: Run, { type, params, phase }: ActiveFault, node: NodeId): NodeEffect =>
  run.faults[type]?.node?.(params, node, { ids: run.ids, phase }) ?? {}

/** A fault that began, toggled or ended in this step, with the fact that records the change. */
interface Change {
  fault: ActiveFault
  fact: FactNo
}

/**
 * Returns the fact to blame for a node's change: the last change of a fault that affects it, or else the last of all.
 */
function causeFor(run: Run, changes: readonly Change[], node: NodeId): FactNo {
  const cause = changes.findLast(({ fault }) => Object.keys(effectOn(run, fault, node)).length > 0) ?? changes.at(-1)
  assert(cause !== undefined, 'something changed')
  return cause.fact
}

/** Applies the active faults to every node. A power failure takes precedence over a crash, and a crash over a pause. */
function applyNodeFaults(run: Run, changes: readonly Change[]): void {
  for (let seat = 0; seat < run.ids.length; seat++) {
    const node = nodeAt(run, seat)
    const effects = run.world.faults.map(activeFault => effectOn(run, activeFault, node.self.id))
    const because = causeFor(run, changes, node.self.id)
    const powers = effects.map(activeFault => activeFault.power)
    const lostWrite = powers.includes('power-cut')
    const crashed = lostWrite || powers.includes('crash')
    const paused = powers.includes('pause')
    const processingMs = Math.max(0, ...effects.map(activeFault => activeFault.workMs ?? 0))
    if (node.isUp && crashed) crashNode(run, seat, because, lostWrite)
    else if (!node.isUp && !crashed) {
      node.processingMs = processingMs
      restartNode(run, seat, because, paused)
    } else if (node.isUp) {
      if (node.pausedAtMs === null && paused) pauseNode(run, seat, because)
      setProcessingTime(run, seat, processingMs)
      if (node.pausedAtMs !== null && !paused) resumeNode(run, seat, because)
    }
  }
}

/** Updates links, nodes and held messages in one step, after faults began, toggled or ended. */
function applyFaultChanges(run: Run, changes: readonly Change[]): void {
  run.links = buildLinkTable(run.world, run.faults, run.ids)
  applyNodeFaults(run, changes)
  updateRateLimiters(run)
  releaseHeldMessages(run)
}

/** Returns the fault's definition if it can be started now, otherwise the refusal. */
function checkStartable(
  run: Run,
  id: string,
  type: string,
  params: Json,
  durationMs: number | null,
): Fault | FaultRefusal {
  const fault = Object.hasOwn(run.faults, type) ? run.faults[type] : undefined
  if (fault === undefined) return { code: 'unknown-fault', type: type.slice(0, NAME_LENGTH_MAX) }
  if (run.world.faults.some(activeFault => activeFault.id === id))
    return { code: 'fault-active', id: id.slice(0, NAME_LENGTH_MAX) }
  if (run.world.faults.length >= FAULTS_MAX) return { code: 'too-many-faults', max: FAULTS_MAX }
  const refusal = validateFaultStart(fault, params, durationMs, run.ids, run.mission)
  // Lost writes are always permitted here, because older recordings contain them in any mission and must replay
  // unchanged.
  return refusal === null || refusal.code === 'lost-writes' ? fault : refusal
}

/** Starts a fault, or emits `fault-refused`. */
export function startFault(run: Run, id: string, type: string, params: Json, durationMs: number | null): void {
  const fault = checkStartable(run, id, type, params, durationMs)
  if ('code' in fault) {
    emitGlobal(run, { kind: 'fault-refused', fault: id, reason: fault })
    return
  }
  const startedMs = run.world.nowMs
  const endsAtMs = durationMs === null ? null : startedMs + durationMs
  const { nodes, links } = computeFaultScope(fault, params as FaultParams, run.ids)
  const fact = emitGlobal(run, { kind: 'fault-started', fault: id, type, params, endsAtMs, nodes, links })
  const active: ActiveFault = {
    id,
    type,
    params: params as FaultParams,
    startedMs,
    endsAtMs,
    fact,
    phase: 0,
    clockShiftsMs: {},
  }
  run.world.faults.push(active)
  if (endsAtMs !== null) schedule(run, endsAtMs, { kind: 'faults' })
  scheduleToggle(run, active)
  if (fault.clock !== undefined) applyClockFaults(run, fact)
  applyFaultChanges(run, [{ fault: active, fact }])
}

/** Returns the time at which a fault next toggles, or null if it is not intermittent. */
function nextToggleMs(run: Run, { type, params, startedMs, phase }: ActiveFault): SimMs | null {
  const fault = run.faults[type]
  const phaseMs = fault === undefined ? null : phaseMsOf(fault, params)
  return phaseMs === null ? null : startedMs + (phase + 1) * phaseMs
}

function scheduleToggle(run: Run, active: ActiveFault): void {
  const atMs = nextToggleMs(run, active)
  if (atMs !== null) schedule(run, atMs, { kind: 'faults' })
}

/**
 * Returns the end of a fault that lasts `byMs` longer, or until healed if that is null. No fault lasts longer than its
 * type allows, counted from its start, and none ends sooner than before.
 */
export function extendedEndMs(
  { durationMsMax, canLastUntilHealed }: Fault,
  { startedMs, endsAtMs }: Pick<ActiveFault, 'startedMs' | 'endsAtMs'>,
  byMs: number | null,
): SimMs | null {
  if (endsAtMs === null || (byMs === null && canLastUntilHealed)) return null
  return Math.min(endsAtMs + (byMs ?? Infinity), startedMs + durationMsMax)
}

/** Extends a fault as `extendedEndMs` says. Does nothing if the fault is not active, or if its end stays the same. */
export function extendFault(run: Run, id: string, byMs: number | null): void {
  const active = run.world.faults.find(activeFault => activeFault.id === id)
  const fault = active && run.faults[active.type]
  if (active === undefined || fault === undefined) return
  const endsAtMs = extendedEndMs(fault, active, byMs)
  if (endsAtMs === active.endsAtMs) return
  // The event that was scheduled for the earlier end finds nothing due.
  active.endsAtMs = endsAtMs
  if (endsAtMs !== null) schedule(run, endsAtMs, { kind: 'faults' })
  emitGlobal(run, { kind: 'fault-extended', fault: id, type: active.type, endsAtMs }, [active.fact])
}

/** Heals the active faults whose ids are chosen: ends them in one step, and reverts any clock shifts of theirs. */
export function healFaults(run: Run, isChosen: (id: string) => boolean): void {
  endAndToggle(
    run,
    run.world.faults.filter(({ id }) => isChosen(id)),
    'undone',
  )
}

/**
 * Ends and toggles all faults that are due in this millisecond, in one step so that their start order is irrelevant.
 */
export function processDueFaults(run: Run): void {
  const { nowMs, faults } = run.world
  const ending = faults.filter(activeFault => activeFault.endsAtMs === nowMs)
  endAndToggle(
    run,
    ending,
    'over',
    faults.filter(activeFault => !ending.includes(activeFault) && nextToggleMs(run, activeFault) === nowMs),
  )
}

/**
 * Ends all faults but those with the ids in `except`, in one step. Clock shifts remain unless their effect sets
 * `revertsOnEnd`; `resetClocks` clears them.
 */
export function endAllFaults(run: Run, except: readonly string[] = []): void {
  const ending = run.world.faults.filter(({ id }) => !except.includes(id))
  endAndToggle(run, ending, 'halted')
}

function endAndToggle(
  run: Run,
  ending: readonly ActiveFault[],
  how: 'undone' | 'over' | 'halted',
  toggling: readonly ActiveFault[] = [],
): void {
  run.world.faults = run.world.faults.filter(activeFault => !ending.includes(activeFault))
  const changes = [
    ...ending.map(activeFault => emitFaultEnded(run, activeFault, how)),
    ...toggling.map(activeFault => toggleFault(run, activeFault)),
  ]
  if (changes.length === 0) return
  const clockChange = changes.findLast(({ fault }) => run.faults[fault.type]?.clock !== undefined)
  if (clockChange !== undefined) {
    revertClockFaults(run, ending, how === 'undone', clockChange.fact)
    applyClockFaults(run, clockChange.fact)
  }
  applyFaultChanges(run, changes)
}

function emitFaultEnded(run: Run, fault: ActiveFault, how: 'undone' | 'over' | 'halted'): Change {
  const { id, type, fact } = fault
  return { fault, fact: emitGlobal(run, { kind: 'fault-ended', fault: id, type, healed: how !== 'over' }, [fact]) }
}

/** Moves an intermittent fault to its next phase. */
function toggleFault(run: Run, active: ActiveFault): Change {
  const fault = run.faults[active.type]
  assert(fault !== undefined, `an active fault has an unknown type: ${active.type}`)
  active.phase++
  const { id, type, params, phase } = active
  const scope = computeFaultScope(fault, params, run.ids, [phase])
  const fact = emitGlobal(run, { kind: 'fault-toggled', fault: id, type, params, phase, ...scope }, [active.fact])
  scheduleToggle(run, active)
  return { fault: active, fact }
}
