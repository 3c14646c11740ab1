import { isWhole, NAME_LENGTH_MAX } from './model/fields.ts'
import type { Fault, FaultField, FaultParams } from './model/fault.ts'
import { PHASE_MS_MIN } from './model/limits.ts'
import type { Expected, FaultRefusal, Forbidden } from './model/refusals.ts'
import type { Scenario } from './model/scenario.ts'
import type { Json, NodeId } from './model/types.ts'

/** What can be said of a fault before it is started: what is wrong with it, and whom it will touch. */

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
      return isWhole(value, field) ? null : { code: 'whole', least: field.least, most: field.most, unit: field.unit }
    case 'choice':
      return field.options.includes(value as string) ? null : { code: 'one-of', options: field.options }
  }
}

/** The first thing wrong with the parameters of a fault for a cluster of these nodes; null when nothing is. */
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

/** What a mission says of the faults that it allows. */
export type Allowing = Pick<Scenario, 'garble' | 'bentClocks' | 'chaosLimits'>

/** What a mission does not allow of a fault; null when nothing is against it. Its parameters were checked. */
export function notAllowed(fault: Fault, params: FaultParams, mission: Allowing): Forbidden | null {
  const needs = fault.needs?.(params) ?? null
  switch (needs) {
    case 'lies':
      return mission.garble === undefined ? { code: needs } : null
    case 'bent-clocks':
      return mission.bentClocks ? null : { code: needs }
    // Where not even a monkey may cut the power, nobody may.
    case 'lost-writes':
      return Object.hasOwn(mission.chaosLimits, 'power-cut') ? null : { code: needs }
    case null:
      return null
  }
}

/** What is wrong with how long a fault is to last; null when nothing is. */
export function wrongDuration(fault: Fault, durationMs: number | null): FaultRefusal | null {
  if (durationMs === null) return fault.untilHealed ? null : { code: 'endless', mostMs: fault.durationMsMax }
  return Number.isInteger(durationMs) && durationMs >= 1 && durationMs <= fault.durationMsMax
    ? null
    : { code: 'lasts', mostMs: fault.durationMsMax }
}

/** What keeps a fault from being started in a cluster of these nodes and this mission; null when nothing does. */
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
 * The same for an input that was let in. Writes were once lost in every mission: what was recorded then is played as it
 * was.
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
 * Whom a fault touches, before it is started: nodes it acts on, clocks included, and directions of links. Of one that
 * comes and goes: in any of these phases, which are all that differ unless others are asked for.
 */
export function reach(
  fault: Fault,
  params: FaultParams,
  ids: readonly NodeId[],
  phases: readonly number[] = phaseMsOf(fault, params) === null ? [0] : [0, 1],
): { nodes: NodeId[]; links: [NodeId, NodeId][] } {
  // Plain loops: a hundred futures ask for every fault of each.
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

/** How often a fault turns, in ms; null for one that does not come and go. */
export function phaseMsOf(fault: Fault, params: FaultParams): number | null {
  const ms = fault.phaseMs?.(params) ?? null
  return ms === null ? null : Math.max(PHASE_MS_MIN, ms)
}
