// Three start positions that each break one assumption of OM(1), and one in which signatures let three generals agree.
// The picture of each shows the votes of one typical battle, because the traitors differ from round to round.

import type { PlanStep } from '../../../sim/model/plan.ts'
import type { SecretRoleDraw } from '../../../sim/model/secret-roles.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { ClosingQuestion, StartPosition } from '../../../sim/model/start-position.ts'
import type { ByzantineTypes, Variant } from '../state.ts'
import type { PositionText } from './en.ts'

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

interface Setup {
  nodes: number
  minutes: number
  variant: Variant
  faultPlan?: readonly PlanStep[]
  /** The votes of each loyal lieutenant: ▲ for attack, ▼ for retreat, and – for one that is missing. */
  votes: { readonly [node: NodeId]: string }
}

const SETUPS = {
  'three-generals': { nodes: 3, minutes: 2, variant: 'attack-only', votes: { A: '▲▼' } },
  'two-traitors': {
    nodes: 7,
    minutes: 5,
    variant: 'oral',
    votes: { A: '▲▲▲▼▼▲', C: '▲▲▲▼▼▲', D: '▲▲▲▼▼▼', E: '▲▲▲▼▼▼', F: '▲▲▲▼▼▼' },
  },
  'slow-link': {
    nodes: 5,
    minutes: 3,
    variant: 'attack-only',
    faultPlan: [slowLinkFault],
    votes: { A: '▲–▲▼', C: '▲▲▲▼', D: '▲▲▲▼' },
  },
  signed: { nodes: 3, minutes: 3, variant: 'signed', votes: { A: '▲▼', C: '▲▼' } },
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

function watchOutcome(t: PositionText['outcome']): ReturnType<ClosingQuestion['watch']> {
  const lostBattles = new Set<number>()
  let battleCount = 0
  return {
    onFact(fact) {
      if (fact.kind === 'replied' && 'battle' in fact.reply) battleCount = Number(fact.reply.battle)
      if (fact.kind === 'violated' && fact.severity === 'severe') lostBattles.add(Number(fact.values['battle']))
    },
    outcome: () => ({
      verdict: lostBattles.size === 0 ? t.agreed : t.split,
      story: t.story(lostBattles.size, battleCount),
      lostFrom: {},
    }),
  }
}

function createPosition(id: PositionId, t: PositionText): StartPosition<ByzantineTypes> {
  const { nodes, minutes, variant, faultPlan = [], votes }: Setup = SETUPS[id]
  const { question, answer, legend, ...intro } = t.positions[id]
  const rows = Object.fromEntries(Object.entries(votes).map(([node, row]) => [node, row.split('')]))
  return {
    ...intro,
    nodes,
    minutes,
    seats: NODE_IDS.slice(0, nodes),
    initialState: (_id, { disk, memory }) => ({ disk: { ...disk, variant }, memory }),
    faultPlan,
    closing: {
      question,
      answer,
      picture: { legend: `${legend} ${t.symbols}`, lost: '', rows },
      watch: () => watchOutcome(t.outcome),
    },
  }
}

export const createPositions = (t: PositionText): { [Id in PositionId]: StartPosition<ByzantineTypes> } => ({
  'three-generals': createPosition('three-generals', t),
  'two-traitors': createPosition('two-traitors', t),
  'slow-link': createPosition('slow-link', t),
  signed: createPosition('signed', t),
})
