// The faults of a finished round, as its list and its overview name them.

import { isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { ObservedFault } from './observed-faults.ts'
import { toStageFault } from './stage-fault.ts'

/** A fault, together with the `twins` that did the same at the same time. `id` names it in a replay's address. */
export interface ListedFault {
  id: string
  label: string
  fault: ObservedFault
  twins: readonly ObservedFault[]
}

/** Returns whether a replay lists a fault. */
export const isListedFault = (fault: { id: string; type: string }): boolean => !isPlannedAdversary(fault)

export const faultId = ({ fact }: ObservedFault): string => `fault-${fact}`

/** Returns the listed faults in the order of their start, with one entry for identical ones. */
export function listFaults(faults: readonly ObservedFault[], nodes: readonly NodeId[]): ListedFault[] {
  const groups = groupBy(faults.filter(isListedFault), ({ type, params, startedMs, endedMs }) =>
    JSON.stringify([type, params, startedMs, endedMs]),
  )
  return [...groups.values()].flatMap(([fault, ...twins]) => {
    if (fault === undefined) return []
    const { label } = toStageFault(fault, nodes)
    return { id: faultId(fault), label: twins.length === 0 ? label : `${label} ×${twins.length + 1}`, fault, twins }
  })
}
