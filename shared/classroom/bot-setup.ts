// The set-up of a cluster of bots, which the page `/bots` holds in its address and a lesson stores in a step.

import { outageOfChoice, randomPlanOf } from '../chaos/fault-choice.ts'
import type { FaultChoice } from '../chaos/fault-choice.ts'
import type { Outage, OutageVersion } from '../outages/index.ts'
import { nodeCountOf, nodeIds, parameterRange, seatCountOf } from '../sim/create-world.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { Mission } from '../sim/model/mission.ts'
import { findStartPosition } from '../sim/model/start-position.ts'
import { sameJson } from '../util/json.ts'
import type { Stage } from '../sim/model/types.ts'
import { clusterSizeRange } from './cluster-size.ts'
import { ROUND_MINUTES_DEFAULT } from './round-length.ts'

export interface BotSetup {
  missionId: string
  /** The id of the misconception that the bots hold. Absent for the correct rules. */
  rules?: string | undefined
  /**
   * Who holds a misconception that one bot can hold: `all`, a node, or `one` for a node that is drawn from the seed.
   * Default: `all` in an outage and under faults by hand, if that does harm, so that a fault hits a believer anywhere.
   * Else `one`.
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
  /** The stage whose clients the bots serve, if they rehearse a class's round. It is never stored. */
  stage?: Stage | undefined
}

export const DEFAULT_BOT_SETUP: BotSetup = { missionId: 'replicated-log', faults: 'mission' }

/** Returns the set-up in which bots play an outage as it happened, or cured. */
export function botSetupOfOutage(outage: Outage, version: OutageVersion = 'before'): BotSetup {
  const { id, missionId, nodes } = outage
  return { missionId, faults: { outage: id }, nodes, ...outage[version] }
}

/** Returns the outage whose faults a set-up has, if any. */
export const outageOf = ({ faults }: BotSetup): Outage | undefined => outageOfChoice(faults)

/** Returns whether a valid set-up is its outage as it happened or cured. Null if it has none, or has been changed. */
export function outageVersionOf(mission: MissionModel, setup: BotSetup): OutageVersion | null {
  const outage = outageOf(setup)
  const isVersion = (version: OutageVersion): boolean => {
    const other = outage && botSetupOfOutage(outage, version)
    return other !== undefined && haveSameFaults(mission, setup, other) && behaveAlike(mission, setup, other)
  }
  return (['before', 'cured'] as const).find(isVersion) ?? null
}

/** Returns whether two valid set-ups of a mission put the same cluster under the same faults. */
export function haveSameFaults(mission: MissionModel, first: BotSetup, second: BotSetup): boolean {
  const a = completeBotSetup(mission, first)
  const b = completeBotSetup(mission, second)
  return a.nodes === b.nodes && a.position === b.position && sameJson(a.faults, b.faults)
}

/** Returns whether two valid set-ups of a mission have the same belief, believer and parameters. */
export function behaveAlike(mission: MissionModel, first: BotSetup, second: BotSetup): boolean {
  const a = completeBotSetup(mission, first)
  const b = completeBotSetup(mission, second)
  const hasSameBelief = a.rules === b.rules && (a.rules === undefined || a.believer === b.believer)
  return hasSameBelief && sameJson(a.chosen ?? {}, b.chosen ?? {})
}

/** Returns the length of a run, in minutes on the wall clock. */
export const botMinutes = (mission: Mission, position: string | undefined): number =>
  findStartPosition(mission, position)?.minutes ?? ROUND_MINUTES_DEFAULT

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
): 'faults' | 'rules' | 'position' | 'nodes' | 'chosen' | 'believer' | null {
  const { rules, position, nodes, chosen = {}, believer } = setup
  if ((outageOf(setup)?.missionId ?? mission.id) !== mission.id) return 'faults'
  if (rules !== undefined && !Object.hasOwn(mission.protocol.misconceptions, rules)) return 'rules'
  if (position !== undefined && !Object.hasOwn(mission.setup.positions ?? {}, position)) return 'position'
  if (nodes !== undefined && !botNodeCounts(mission, positionOf(mission, setup)).includes(nodes)) return 'nodes'
  for (const [name, value] of Object.entries(chosen)) {
    const [min, max] = parameterRange(mission, completeBotSetup(mission, setup).nodes, name)
    if (value < min || value > max) return 'chosen'
  }
  return believer === undefined || believerChoices(mission, setup).includes(believer) ? null : 'believer'
}

/** Returns a valid set-up with its faults, start position, number of nodes and believer filled in. */
export function completeBotSetup(
  mission: MissionModel,
  setup: BotSetup,
): BotSetup & { faults: FaultChoice; nodes: number; believer: string } {
  const position = positionOf(mission, setup)
  const fixedCount = position === undefined ? undefined : mission.setup.positions?.[position]?.nodes
  const nodes = setup.nodes ?? fixedCount ?? mission.setup.nodes.defaultCount
  const { heldBy = 'all', isHarmlessIfShared = false } = mission.protocol.misconceptions[setup.rules ?? ''] ?? {}
  const isShared = (setup.faults === 'none' || outageOf(setup) !== undefined) && !isHarmlessIfShared
  const faults = setup.faults === 'random' ? { plan: randomPlanOf(mission, nodes, 1) } : setup.faults
  return { ...setup, faults, position, nodes, believer: setup.believer ?? (isShared ? 'all' : heldBy) }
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
