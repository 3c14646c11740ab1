import { describeFault, describeFaultRefusal } from '#shared/describe/faults.ts'
import type { LabelledFault } from '#shared/describe/faults.ts'
import { partition } from '#shared/faults/network/partition.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import { checkFaultAllowed, computeFaultScope, validateFaultParams } from '#shared/sim/validate-fault.ts'
import type { FaultPermissions } from '#shared/sim/validate-fault.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'
import type { FaultPreview } from '../../stage/scene.ts'
import { defaultFormValues } from './form.ts'
import { texts } from '#text/instructor-view'

/** What a fault would do if started, or why it cannot be started. */
export type FaultEffectPreview =
  | { refusal: string }
  | { refusal: null; aim: FaultPreview; sentence: string; composes: string }

/** Previews a fault with resolved parameters on a cluster, subject to what the mission allows. */
export function previewFault(
  fault: LabelledFault,
  params: FaultParams,
  nodes: readonly NodeId[],
  mission: FaultPermissions,
): FaultEffectPreview {
  const refusal = faultRefusalText(fault, params, nodes, mission)
  if (refusal !== null) return { refusal }
  const aim = computeFaultScope(fault, params, nodes)
  if (aim.nodes.length + aim.links.length === 0) return { refusal: texts.faults.nobody }
  return {
    refusal: null,
    aim,
    sentence: describeFault(fault.type, params),
    composes: fault.compositionHelp,
  }
}

/**
 * Returns why the fault cannot be started with these parameters, or null if it can. The mission's restrictions are
 * reported first, because editing the form would not help.
 */
export function faultRefusalText(
  fault: LabelledFault,
  params: FaultParams,
  nodes: readonly NodeId[],
  mission: FaultPermissions,
): string | null {
  const forbidden = checkFaultAllowed(fault, params, mission)
  if (forbidden !== null) return describeFaultRefusal(forbidden)
  const emptyField = Object.entries(fault.fields).find(
    ([name, field]) => field.type === 'nodes' && isEmpty(params[name]),
  )
  if (emptyField !== undefined) return texts.faults.chooseOne({ field: emptyField[1].label })
  const paramsError = validateFaultParams(fault, params, nodes)
  return paramsError === null ? null : describeFaultRefusal(paramsError)
}

const isEmpty = (value: Json | undefined): boolean => Array.isArray(value) && value.length === 0

/** Returns the two sides of a partition and all links between them. */
export const previewPartition = (side: readonly NodeId[], nodes: readonly NodeId[]): FaultPreview => ({
  ...computeFaultScope(partition, { side: [...side] }, nodes),
  sides: [side, nodes.filter(node => !side.includes(node))],
})

/** Returns why the mission does not allow the fault, or null if it does. */
export function disallowedReason(fault: LabelledFault, mission: FaultPermissions): string | null {
  const refusal = checkFaultAllowed(fault, defaultFormValues(fault), mission)
  return refusal === null ? null : describeFaultRefusal(refusal)
}
