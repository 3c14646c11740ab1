import { faults } from '../../localized/faults.ts'
import { describeFaultRefusal } from '../../localized/refusals.ts'
import { partition } from '#shared/faults/network/partition.ts'
import type { Fault, FaultParams } from '#shared/sim/model/fault.ts'
import { checkFaultAllowed, computeFaultScope, validateFaultParams } from '#shared/sim/fault-check.ts'
import type { FaultPermissions } from '#shared/sim/fault-check.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'
import type { StageAim } from '../../stage/scene.ts'
import { texts } from '../../texts/cockpit.ts'

/** What a fault would do if started, or why it cannot be started. */
export type Preview =
  | { refusal: string }
  | { refusal: null; aim: StageAim; touches: string; sentence: string; composes: string }

/** Previews a fault with resolved parameters on a cluster, subject to what the mission allows. */
export function previewOf(
  fault: Fault,
  params: FaultParams,
  nodes: readonly NodeId[],
  mission: FaultPermissions,
): Preview {
  const refusal = refusalOf(fault, params, nodes, mission)
  if (refusal !== null) return { refusal }
  const aim = computeFaultScope(fault, params, nodes)
  if (aim.nodes.length + aim.links.length === 0) return { refusal: texts.faults.nobody }
  return {
    refusal: null,
    aim,
    touches: describeReach(aim, nodes.length),
    sentence: fault.sentence(params),
    composes: fault.compositionHelp,
  }
}

/**
 * Returns why the fault cannot be started with these parameters, or null if it can. The mission's restrictions are
 * reported first, because editing the form would not help.
 */
export function refusalOf(
  fault: Fault,
  params: FaultParams,
  nodes: readonly NodeId[],
  mission: FaultPermissions,
): string | null {
  const forbidden = checkFaultAllowed(fault, params, mission)
  if (forbidden !== null) return describeFaultRefusal(forbidden, faults)
  const empty = Object.entries(fault.fields).find(([name, field]) => field.type === 'nodes' && isEmpty(params[name]))
  if (empty !== undefined && 'label' in empty[1]) return texts.faults.chooseOne(empty[1].label)
  const wrong = validateFaultParams(fault, params, nodes)
  return wrong === null ? null : describeFaultRefusal(wrong, faults)
}

const isEmpty = (value: Json | undefined): boolean => Array.isArray(value) && value.length === 0

/** Returns the two sides of a partition and all links between them. */
export const aimOfCut = (side: readonly NodeId[], nodes: readonly NodeId[]): StageAim => ({
  ...computeFaultScope(partition, { side: [...side] }, nodes),
  sides: [side, nodes.filter(node => !side.includes(node))],
})

const nodesOf = ({ nodes, links }: StageAim): Set<NodeId> => new Set([...nodes, ...links.flat()])

/** Returns the nodes that a fault affects, directly or at either end of a link. */
export const touchedBy = (fault: Fault, params: FaultParams, nodes: readonly NodeId[]): ReadonlySet<NodeId> =>
  nodesOf(computeFaultScope(fault, params, nodes))

/** Returns e.g. `Touches 4 of 20 directions, 5 of 5 nodes.` Both ends of an affected link count. */
function describeReach(aim: StageAim, count: number): string {
  const touched = nodesOf(aim)
  const { links } = aim
  return texts.faults.affects(
    [
      ...(links.length === 0 ? [] : [texts.faults.directions(links.length, count * (count - 1))]),
      texts.faults.touches(touched.size, count),
    ].join(', '),
  )
}

/** Returns why the mission allows none of the fault's presets, or null if it allows one. */
export function neverAllowed(fault: Fault, mission: FaultPermissions): string | null {
  const reasons = fault.presets.map(preset => checkFaultAllowed(fault, preset.params, mission))
  const first = reasons[0] ?? null
  return first === null || reasons.includes(null) ? null : describeFaultRefusal(first, faults)
}
