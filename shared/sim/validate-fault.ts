// Checks on a fault before it starts: whether it is valid, and which nodes and links it will affect.

import { isIntegerInRange, NAME_LENGTH_MAX } from './model/fields.ts'
import type { Fault, FaultField, FaultParams } from './model/fault.ts'
import { PHASE_MS_MIN } from './model/limits.ts'
import type { ExpectedValue, FaultRefusal, ForbiddenCapability } from './model/refusals.ts'
import type { MissionModel } from './model/mission-model.ts'
import type { Json, NodeId } from './model/types.ts'

function validateField(field: FaultField, value: Json | undefined, ids: readonly NodeId[]): ExpectedValue | null {
  switch (field.type) {
    case 'nodes': {
      const list = Array.isArray(value) ? (value as Json[]) : []
      const isValid =
        list.length > 0 && list.every(item => ids.includes(item as string)) && new Set(list).size === list.length
      return isValid && (!field.proper || list.length < ids.length)
        ? null
        : { code: 'nodes', nodes: ids, proper: field.proper }
    }
    case 'node':
      return ids.includes(value as string) ? null : { code: 'one-of', options: ids }
    case 'integer':
      return isIntegerInRange(value, field) ? null : { code: 'whole', min: field.min, max: field.max, unit: field.unit }
    case 'choice':
      return field.options.includes(value as string) ? null : { code: 'one-of', options: field.options }
  }
}

/** Returns the first error in a fault's parameters for a cluster of these nodes, or null if they are valid. */
export function validateFaultParams(fault: Fault, params: Json, ids: readonly NodeId[]): FaultRefusal | null {
  if (!isFaultParams(params)) return { code: 'no-parameters' }
  for (const name of Object.keys(params)) {
    if (!Object.hasOwn(fault.fields, name)) return { code: 'unknown-parameter', name: name.slice(0, NAME_LENGTH_MAX) }
  }
  for (const name in fault.fields) {
    const expected = validateField(fault.fields[name] as FaultField, params[name], ids)
    if (expected !== null) return { code: 'must-be', name, expected }
  }
  const reason = fault.validate?.(params, ids) ?? null
  return reason === null ? null : { code: 'invalid', why: reason }
}

/** The fields of a mission that determine which faults it allows. */
export type FaultPermissions = Pick<MissionModel, 'faults'>

/** Returns why the mission forbids this fault, or null if it is allowed. `params` must already be validated. */
export function checkFaultAllowed(
  fault: Fault,
  params: FaultParams,
  mission: FaultPermissions,
): ForbiddenCapability | null {
  const capability = fault.needs?.(params) ?? null
  switch (capability) {
    case 'bent-clocks':
      return mission.faults.allowsClockFaults ? null : { code: capability }
    // A mission that excludes power failures from random faults allows none at all.
    case 'lost-writes':
      return Object.hasOwn(mission.faults.randomLimits, 'power-cut') ? null : { code: capability }
    case null:
      return null
  }
}

/** Returns why the duration is invalid for this fault, or null if it is valid. */
export function validateFaultDuration(fault: Fault, durationMs: number | null): FaultRefusal | null {
  if (durationMs === null) return fault.canLastUntilHealed ? null : { code: 'endless', maxMs: fault.durationMsMax }
  return Number.isInteger(durationMs) && durationMs >= 1 && durationMs <= fault.durationMsMax
    ? null
    : { code: 'lasts', maxMs: fault.durationMsMax }
}

/** Returns why a fault cannot be started in this cluster and mission, or null if it can. */
export function validateFaultStart(
  fault: Fault,
  params: Json,
  durationMs: number | null,
  ids: readonly NodeId[],
  mission: FaultPermissions,
): FaultRefusal | null {
  return (
    validateFaultParams(fault, params, ids) ??
    validateFaultDuration(fault, durationMs) ??
    checkFaultAllowed(fault, params as FaultParams, mission)
  )
}

/**
 * Returns the nodes (including their clocks) and the directed links that a fault affects in any of `phases`. The
 * default covers both phases of an intermittent fault.
 */
export function computeFaultScope(
  fault: Fault,
  params: FaultParams,
  ids: readonly NodeId[],
  phases: readonly number[] = phaseMsOf(fault, params) === null ? [0] : [0, 1],
): { nodes: NodeId[]; links: [NodeId, NodeId][] } {
  const contexts = phases.map(phase => ({ ids, phase }))
  const affectsNode = (id: NodeId): boolean =>
    contexts.some(context => fault.node?.(params, id, context) ?? fault.clock?.(params, id, context))
  const affectsLink = (from: NodeId, to: NodeId): boolean =>
    from !== to && contexts.some(context => fault.link?.(params, from, to, context))
  return {
    nodes: ids.filter(affectsNode),
    links: ids.flatMap(from => ids.filter(to => affectsLink(from, to)).map((to): [NodeId, NodeId] => [from, to])),
  }
}

/** Returns the interval at which a fault toggles, or null if it is not intermittent. */
export function phaseMsOf(fault: Fault, params: FaultParams): number | null {
  const ms = fault.phaseMs?.(params) ?? null
  return ms === null ? null : Math.max(PHASE_MS_MIN, ms)
}

/** Returns whether a value has the shape of a fault's parameters, whatever its fields are. */
export const isFaultParams = (params: Json): params is FaultParams =>
  typeof params === 'object' && params !== null && !Array.isArray(params)
