// Three start positions that each break one assumption of OM(1), and one in which signatures let three generals agree.

import type { PlanStep } from '../../sim/model/plan.ts'
import type { SecretRoleDraw } from '../../sim/model/secret-roles.ts'
import type { PositionModel } from '../../sim/model/start-position.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { faultBetween } from '../kit/stages.ts'
import { scoutingArmies } from './adversary.ts'
import type { ByzantineTypes, Variant } from './state.ts'

const SLOW_LINK = { from: 'C', to: 'A' }

/** The delay makes every message on the link miss its deadline. Most still arrive within their battle. */
const slowLinkFault: PlanStep = faultBetween(0, null, 'latency', {
  from: [SLOW_LINK.from],
  to: [SLOW_LINK.to],
  extraMs: 25_000,
  spreadMs: 0,
  share: 100,
  shape: 'constant',
  correlation: 0,
})

const setupOf = (
  variant: Variant,
  { nodes, minutes }: { nodes: number; minutes: number },
): PositionModel<ByzantineTypes> => ({
  nodes,
  minutes,
  seats: NODE_IDS.slice(0, nodes),
  initialState: (_id, { disk, memory }) => ({ disk: { ...disk, variant }, memory }),
  faultPlan: [],
})

export const SETUPS = {
  'three-generals': setupOf('attack-only', { nodes: 3, minutes: 2 }),
  'two-traitors': setupOf('oral', { nodes: 7, minutes: 5 }),
  'slow-link': { ...setupOf('attack-only', { nodes: 5, minutes: 3 }), faultPlan: [slowLinkFault] },
  signed: { ...setupOf('signed', { nodes: 3, minutes: 4 }), clients: scoutingArmies },
}

export type PositionId = keyof typeof SETUPS

/** Returns the traitors of a battle, or null if the round draws them as usual. */
export function drawTraitorsInPosition(
  { position, nodes, students, isSelfPaced, pick }: SecretRoleDraw,
  commander: NodeId,
): NodeId[] | null {
  const lieutenants = nodes.filter(node => node !== commander)
  switch (position) {
    // Here a lie defeats even bots, so a student alone may be the traitor too.
    case 'three-generals':
      return [pick(lieutenants)]
    // Two lieutenants cannot outvote the four others, so one of the traitors must command.
    // A student alone is loyal, and so commands a battle that two lying lieutenants lose.
    case 'two-traitors': {
      const candidates = nodes.filter(node => !isSelfPaced || !students.includes(node))
      const first = candidates.includes(commander) ? commander : pick(candidates)
      return [first, pick(candidates.filter(node => node !== first))]
    }
    // A traitor at either end of the link would be the only faulty general, which OM(1) tolerates.
    case 'slow-link':
      return [pick(lieutenants.filter(node => !Object.values(SLOW_LINK).includes(node)))]
    default:
      return null
  }
}
