// The set-up of a cluster of bots, which the page `/bots` holds in its address and a lesson stores in a step.

import type { FaultChoice } from '../chaos/fault-choice.ts'
import type { Outage } from '../outages/index.ts'
import { nodeCountOf, nodeIds, seatCountOf } from '../sim/create-world.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import { clusterSizeRange } from './cluster-size.ts'

/** The mission's fault plan, no faults but the user's, or a random plan. */
export const BOT_FAULTS = ['mission', 'none', 'random'] as const

export interface BotSetup {
  missionId: string
  /** The id of the misconception that the bots hold. Absent for the correct rules. */
  rules?: string | undefined
  /**
   * Who holds a misconception that one bot can hold: `all`, a node, or `one` for a node that is drawn from the seed.
   * Default: `one` under a plan. Else `all` if that does harm, so that a fault by hand hits a believer anywhere.
   */
  believer?: string | undefined
  /** `random`, which older lessons and addresses hold, is the random plan of the first seed. */
  faults: FaultChoice | 'random'
  /** The cluster's parameters that differ from their defaults. */
  chosen?: { readonly [name: string]: number } | undefined
  /** The number of nodes. Default: the start position's, or else the mission's. */
  nodes?: number | undefined
  /** The start position. Default: the misconception's, if it needs one. */
  position?: string | undefined
}

/** Returns the set-up in which bots play an outage as it happened, or cured. */
export function botSetupOfOutage(outage: Outage, version: 'before' | 'cured' = 'before'): BotSetup {
  const { id, missionId, nodes } = outage
  return { missionId, faults: { outage: id }, nodes, ...outage[version], believer: 'all' }
}

/** Returns the numbers of nodes with which bots can play the mission, or its start position. */
export function botNodeCounts(mission: MissionModel, position: string | undefined): number[] {
  const { min, max } = clusterSizeRange(mission, position)
  return Array.from({ length: max - min + 1 }, (_, index) => nodeCountOf(mission, min + index))
}

/** Returns the start position of a set-up, if it has one. */
const positionOf = ({ protocol }: MissionModel, { rules = '', position }: BotSetup): string | undefined =>
  position ?? protocol.misconceptions[rules]?.position

/** Returns the values that `believer` can have in a set-up that is otherwise valid. */
export function believerChoices(mission: MissionModel, setup: BotSetup): string[] {
  if (mission.protocol.misconceptions[setup.rules ?? '']?.heldBy === 'all') return ['all']
  return ['all', 'one', ...nodeIds(seatCountOf(mission, completeBotSetup(mission, setup).nodes))]
}

/** Returns the first field of `setup` whose value the mission does not have, or null if bots can play it. */
export function findInvalidField(
  mission: MissionModel,
  setup: BotSetup,
): 'rules' | 'position' | 'nodes' | 'believer' | null {
  const { rules, position, nodes, believer } = setup
  if (rules !== undefined && !Object.hasOwn(mission.protocol.misconceptions, rules)) return 'rules'
  if (position !== undefined && !Object.hasOwn(mission.setup.positions ?? {}, position)) return 'position'
  if (nodes !== undefined && !botNodeCounts(mission, positionOf(mission, setup)).includes(nodes)) return 'nodes'
  return believer === undefined || believerChoices(mission, setup).includes(believer) ? null : 'believer'
}

/** Returns a valid set-up with its start position, number of nodes and believer filled in. */
export function completeBotSetup(
  mission: MissionModel,
  setup: BotSetup,
): BotSetup & { nodes: number; believer: string } {
  const position = positionOf(mission, setup)
  const fixedCount = position === undefined ? undefined : mission.setup.positions?.[position]?.nodes
  const nodes = setup.nodes ?? fixedCount ?? mission.setup.nodes.defaultCount
  const { heldBy = 'all', isHarmlessIfShared = false } = mission.protocol.misconceptions[setup.rules ?? ''] ?? {}
  const isShared = setup.faults === 'none' && !isHarmlessIfShared
  return { ...setup, position, nodes, believer: setup.believer ?? (isShared ? 'all' : heldBy) }
}

/**
 * Returns the set-up after a change of belief. A misconception that needs a start position gets it. The correct rules
 * keep that position, so that they meet the same situation.
 */
export function withBelief(mission: MissionModel, setup: BotSetup, rules: string | undefined): BotSetup {
  if (rules === undefined) return { ...setup, rules, position: positionOf(mission, setup) }
  const needsPosition = mission.protocol.misconceptions[rules]?.position !== undefined
  return needsPosition ? { ...setup, rules, position: undefined, nodes: undefined } : { ...setup, rules }
}
