// Helpers for a mission's `stages.ts`, `adversary.ts` and `workload.ts`.

import { ALL_LINKS } from '../../faults/common.ts'
import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import { fail } from '../../sim/model/assert.ts'
import type { MissionStep, PlannedFault } from '../../sim/model/plan.ts'
import type { MissionTypes, NodeId, SimMs } from '../../sim/model/types.ts'

/** Returns a plan step for a fault that lasts from `fromMs` to `toMs`. */
export const faultBetween = (
  fromMs: SimMs,
  toMs: SimMs,
  type: string,
  params: PlannedFault['params'],
): MissionStep => ({ do: 'fault', atMs: fromMs, type, params, durationMs: toMs - fromMs })

/** Returns a plan step that gives all links to the adversary. */
export const adversaryBetween = (fromMs: SimMs, toMs: SimMs): MissionStep =>
  faultBetween(fromMs, toMs, 'adversary', ALL_LINKS)

/** Returns a plan step that partitions `side`, a node selector, from the other nodes. */
export const partitionBetween = (fromMs: SimMs, toMs: SimMs, side: string): MissionStep =>
  faultBetween(fromMs, toMs, 'partition', { side: [side] })

/** Returns the verdict that delays a message by `delayMs`, rounded up to whole seconds. */
export const delayBy = ({ heldMs }: Pick<AdversaryContext, 'heldMs'>, delayMs: number): AdversaryVerdict =>
  heldMs < delayMs ? 'hold' : 'deliver'

/** Returns the true state of a node. Throws if the cluster has no such node. */
export const observeNode = <S extends MissionTypes>({ nodes }: ObservedCluster<S>, id: NodeId) =>
  nodes.find(({ self }) => self.id === id) ?? fail(`there is no node ${id}`)
