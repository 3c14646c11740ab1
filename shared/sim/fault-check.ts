// Checks on a fault before it starts: whether it is valid, and which nodes and links it will affect.

import { isWhole, NAME_LENGTH_MAX } from './model/fields.ts'
import type { Fault, FaultField, FaultParams } from './model/fault.ts'
import { PHASE_MS_MIN } from './model/limits.ts'
import type { Expected, FaultRefusal, Forbidden } from './model/refusals.ts'
import type { Mission } from './model/scenario.ts'
import type { Json, NodeId } from './model/types.ts'

function wrong(field: FaultField, value: Json | undefined, ids: readonly NodeId[]): Expected | null {
  switch (field.type) {
    case 'nodes': {
      const list = Array.isArray(value) ? (value as Json[]) : []
      const known =
        list.length > 0 && list.every(one => ids.includes(one as string)) && new Set(list).size === list.length
      return known && (!field.proper || list.length < ids.length)
        ? null
        : { code: 'nodes', nodes: ids, proper: field.proper }
    }
    case 'node':
      return ids.includes(value as string) ? null : { code: 'one-of', options: ids }
    case 'integer':
      return isWhole(value, field) ? null : { code: 'whole', least: field.min, most: field.max, unit: field.unit }
    case 'choice':
      return field.options.includes(value as string) ? null : { code: 'one-of', options: field.options }
  }
}

/** Returns the first error in a fault's parameters for a cluster of these nodes, or null if they are valid. */
export function wrongParams(fault: Fault, params: Json, ids: readonly NodeId[]): FaultRefusal | null {
  if (params === null || typeof params !== 'object' || Array.isArray(params)) return { code: 'no-parameters' }
  const given = params as { readonly [name: string]: Json | undefined }
  for (const name of Object.keys(given)) {
    if (!Object.hasOwn(fault.fields, name)) return { code: 'unknown-parameter', name: name.slice(0, NAME_LENGTH_MAX) }
  }
  for (const name in fault.fields) {
    const expected = wrong(fault.fields[name] as FaultField, given[name], ids)
    if (expected !== null) return { code: 'must-be', name, expected }
  }
  const why = fault.invalid?.check(given as FaultParams, ids) ?? null
  return why === null ? null : { code: 'invalid', why }
}

/** The fields of a mission that determine which faults it allows. */
export type Allowing = Pick<Mission, 'garble' | 'bentClocks' | 'chaosLimits'>

/** Returns why the mission forbids this fault, or null if it is allowed. `params` must already be validated. */
export function notAllowed(fault: Fault, params: FaultParams, mission: Allowing): Forbidden | null {
  const needs = fault.needs?.(params) ?? null
  switch (needs) {
    case 'lies':
      return mission.garble === undefined ? { code: needs } : null
    case 'bent-clocks':
      return mission.bentClocks ? null : { code: needs }
    // A mission that excludes power failures from random faults allows none at all.
    case 'lost-writes':
      return Object.hasOwn(mission.chaosLimits, 'power-cut') ? null : { code: needs }
    case null:
      return null
  }
}

/** Returns why the duration is invalid for this fault, or null if it is valid. */
export function wrongDuration(fault: Fault, durationMs: number | null): FaultRefusal | null {
  if (durationMs === null) return fault.untilHealed ? null : { code: 'endless', mostMs: fault.durationMsMax }
  return Number.isInteger(durationMs) && durationMs >= 1 && durationMs <= fault.durationMsMax
    ? null
    : { code: 'lasts', mostMs: fault.durationMsMax }
}

/** Returns why a fault cannot be started in this cluster and mission, or null if it can. */
export function wrongStart(
  fault: Fault,
  params: Json,
  durationMs: number | null,
  ids: readonly NodeId[],
  mission: Allowing,
): FaultRefusal | null {
  return wrongInput(fault, params, durationMs, ids, mission) ?? notAllowed(fault, params as FaultParams, mission)
}

/**
 * Like `validateFaultStart`, for an input that was already accepted. It always permits lost writes, because older
 * recordings contain them in any mission and must replay unchanged.
 */
export function wrongInput(
  fault: Fault,
  params: Json,
  durationMs: number | null,
  ids: readonly NodeId[],
  mission: Allowing,
): FaultRefusal | null {
  const wrong = wrongParams(fault, params, ids) ?? wrongDuration(fault, durationMs)
  return (
    wrong ??
    (fault.needs?.(params as FaultParams) === 'lost-writes' ? null : notAllowed(fault, params as FaultParams, mission))
  )
}

/**
 * Returns the nodes (including their clocks) and the directed links that a fault affects in any of `phases`. The
 * default covers both phases of an intermittent fault.
 */
export function reach(
  fault: Fault,
  params: FaultParams,
  ids: readonly NodeId[],
  phases: readonly number[] = phaseMsOf(fault, params) === null ? [0] : [0, 1],
): { nodes: NodeId[]; links: [NodeId, NodeId][] } {
  // Plain loops for speed: this runs for every fault in each of a hundred forks.
  const nodes: NodeId[] = []
  const links: [NodeId, NodeId][] = []
  const seen = phases.map(phase => ({ ids, phase }))
  for (const id of ids) {
    for (const now of seen) {
      if ((fault.node?.(params, id, now) ?? fault.clock?.(params, id, now) ?? null) === null) continue
      nodes.push(id)
      break
    }
  }
  for (const from of ids) {
    for (const to of ids) {
      for (const now of to === from ? [] : seen) {
        if ((fault.link?.(params, from, to, now) ?? null) === null) continue
        links.push([from, to])
        break
      }
    }
  }
  return { nodes, links }
}

/** Returns the interval at which a fault toggles, or null if it is not intermittent. */
export function phaseMsOf(fault: Fault, params: FaultParams): number | null {
  const ms = fault.phaseMs?.(params) ?? null
  return ms === null ? null : Math.max(PHASE_MS_MIN, ms)
}
