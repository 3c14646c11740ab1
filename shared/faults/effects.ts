// Looks up the effects of a fault for code that reads facts, such as views, scoring and descriptions.

import type {
  ClockEffect,
  FaultParams,
  FaultRegistry,
  LinkEffect,
  NodeEffect,
  FaultContext,
} from '../sim/model/fault.ts'
import type { Json, NodeId } from '../sim/model/types.ts'
import { registry } from './index.ts'

/** A fault as it appears in a `fault-started` or `fault-turned` fact, or in a list of active faults. */
export interface Named {
  type: string
  params: Json
}

const one = ({ type }: Named): FaultRegistry[string] | undefined =>
  Object.hasOwn(registry, type) ? registry[type] : undefined

/**
 * Returns the fault's effect on one direction of a link in the given phase, or null if it has none or its type is
 * unknown.
 */
export function linkEffectOf(fault: Named, from: NodeId, to: NodeId, turn: FaultContext): LinkEffect | null {
  return one(fault)?.link?.(fault.params as FaultParams, from, to, turn) ?? null
}

/** Returns the fault's effect on a node in the given phase, or null. */
export function nodeEffectOf(fault: Named, node: NodeId, turn: FaultContext): NodeEffect | null {
  return one(fault)?.node?.(fault.params as FaultParams, node, turn) ?? null
}

/** Returns the fault's effect on a node's clock in the given phase, or null. */
export function clockEffectOf(fault: Named, node: NodeId, turn: FaultContext): ClockEffect | null {
  return one(fault)?.clock?.(fault.params as FaultParams, node, turn) ?? null
}

/** Returns whether the fault keeps the node down, by a crash or a power failure. */
export function keepsDown(fault: Named, node: NodeId, turn: FaultContext): boolean {
  const power = nodeEffectOf(fault, node, turn)?.power
  return power === 'crash' || power === 'power-cut'
}

/** Returns whether the effect blocks all delivery over a link while it lasts. */
export const closes = (effect: LinkEffect | null): boolean =>
  effect !== null && (effect.partitioned === true || effect.hold === true || (effect.lossPpm ?? 0) >= 1_000_000)
