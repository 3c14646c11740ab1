// The rules for the faults that an instructor controls during a round: which press repeats a running fault, and which
// faults Heal all ends. The server applies them, and the instructor view uses them to say what a press will do.

import { clockEffectOf, linkEffectOf, nodeEffectOf } from '../faults/effects.ts'
import type { FaultRef } from '../faults/effects.ts'
import { faultRegistry } from '../faults/index.ts'
import type { NodeId } from '../sim/model/types.ts'
import { isFaultParams } from '../sim/validate-fault.ts'
import { isPartitionButton } from './counterparts.ts'

/** Returns whether the instructor started a fault, rather than a fault plan. */
export const isManualFault = (id: string): boolean => /^h\d/.test(id)

/**
 * Returns whether an instructor added a fault during the round: by hand (`h`), or in a round of version 3.0 or earlier
 * by starting a plan (`p`).
 */
export const isAddedFault = (id: string): boolean => /^[hp]\d/.test(id)

/** Prefix of the ids of the faults of a plan that the instructor chose. Those of the mission's own plan have none. */
export const CUSTOM_PLAN_PREFIX = 'own'

/** Returns whether a fault is the instructor's choice: started by hand, or by any plan but the mission's own. */
export const isChosenFault = (id: string): boolean => isAddedFault(id) || id.startsWith(`${CUSTOM_PLAN_PREFIX}.`)

/**
 * Returns whether a fault is a plan's adversary. It fills most of a round, and a mission relies on it to turn mistakes
 * into violations. So it counts as part of the plan: Heal all leaves it running, and the replay gives it no row.
 */
export const isPlannedAdversary = ({ id, type }: { id: string; type: string }): boolean =>
  type === 'adversary' && !isManualFault(id)

/** Returns a string that is equal for faults that do the same, such as a partition of either of its sides. */
function effectKey(fault: FaultRef, ids: readonly NodeId[]): string {
  const context = { ids, phase: 0 }
  const effectsAt = (node: NodeId) => [
    nodeEffectOf(fault, node, context),
    clockEffectOf(fault, node, context),
    ids.map(to => (to === node ? null : linkEffectOf(fault, node, to, context))),
  ]
  return JSON.stringify([fault.type, ids.map(effectsAt)])
}

/**
 * Returns the running fault that a request repeats, and therefore extends. `requested` may have node selectors, and
 * `resolved` is the same fault with nodes. The Partition button names no sides, so it repeats any partition. A jump of
 * a clock repeats nothing, because a second jump adds to the first.
 */
export function findRepeated<Running extends FaultRef & { id: string }>(
  running: readonly Running[],
  requested: FaultRef,
  resolved: FaultRef,
  ids: readonly NodeId[],
): Running | undefined {
  const { type, params } = requested
  const fault = faultRegistry[type]
  if (fault !== undefined && isFaultParams(params) && isPartitionButton(fault, params))
    return running.findLast(other => other.type === type)
  if (ids.some(node => clockEffectOf(resolved, node, { ids, phase: 0 })?.shiftMs !== undefined)) return undefined
  const key = effectKey(resolved, ids)
  return running.findLast(other => !isPlannedAdversary(other) && effectKey(other, ids) === key)
}
