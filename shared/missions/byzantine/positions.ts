// Three start positions that each break one assumption of OM(1), and one in which signatures let three generals agree.
// The picture of each shows the votes of one typical battle, because the traitors differ from round to round.

import type { PlanStep } from '../../sim/model/plan.ts'
import type { SecretRoleDraw } from '../../sim/model/secret-roles.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { Variant } from './state.ts'

const SLOW_LINK = { from: 'C', to: 'A' }

/** The delay makes every message on the link miss its deadline. Most still arrive within their battle. */
const slowLinkFault: PlanStep = {
  do: 'fault',
  atMs: 0,
  type: 'latency',
  params: {
    from: [SLOW_LINK.from],
    to: [SLOW_LINK.to],
    extraMs: 25_000,
    spreadMs: 0,
    share: 100,
    shape: 'constant',
    correlation: 0,
  },
  durationMs: null,
}

export interface Setup {
  nodes: number
  minutes: number
  /** When the instructor's second cue is due. The first is due at the start. */
  secondCueAtMs: number
  variant: Variant
  faultPlan?: readonly PlanStep[]
  /** The votes of each loyal lieutenant: ▲ for attack, ▼ for retreat, and – for one that is missing. */
  votes: { readonly [node: NodeId]: string }
}

export const SETUPS = {
  'three-generals': { nodes: 3, minutes: 2, secondCueAtMs: 80_000, variant: 'attack-only', votes: { A: '▲▼' } },
  'two-traitors': {
    nodes: 7,
    minutes: 5,
    secondCueAtMs: 120_000,
    variant: 'oral',
    votes: { A: '▲▲▲▼▼▲', C: '▲▲▲▼▼▲', D: '▲▲▲▼▼▼', E: '▲▲▲▼▼▼', F: '▲▲▲▼▼▼' },
  },
  'slow-link': {
    nodes: 5,
    minutes: 3,
    secondCueAtMs: 80_000,
    variant: 'attack-only',
    faultPlan: [slowLinkFault],
    votes: { A: '▲–▲▼', C: '▲▲▲▼', D: '▲▲▲▼' },
  },
  signed: { nodes: 3, minutes: 3, secondCueAtMs: 80_000, variant: 'signed', votes: { A: '▲▼', C: '▲▼' } },
} satisfies { [id: string]: Setup }

export type PositionId = keyof typeof SETUPS

/** Returns the traitors of a battle, or null if the round draws them as usual. */
export function drawTraitorsInPosition({ position, nodes, pick }: SecretRoleDraw, commander: NodeId): NodeId[] | null {
  const lieutenants = nodes.filter(node => node !== commander)
  switch (position) {
    case 'three-generals':
      return [pick(lieutenants)]
    // Two lieutenants cannot outvote the four others, so one of the traitors must command.
    case 'two-traitors':
      return [commander, pick(lieutenants)]
    // A traitor at either end of the link would be the only faulty general, which OM(1) tolerates.
    case 'slow-link':
      return [pick(lieutenants.filter(node => !Object.values(SLOW_LINK).includes(node)))]
    default:
      return null
  }
}
