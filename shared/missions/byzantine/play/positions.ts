// Joins the start positions with their text, and tells how a round from one of them ended.

import type { PositionsText } from '#text/missions/byzantine'
import type { ClosingQuestion, StartPosition } from '../../../sim/model/start-position.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { SETUPS } from '../positions.ts'
import type { PositionId, Setup } from '../positions.ts'
import type { ByzantineTypes } from '../state.ts'

function watchOutcome(t: PositionsText['outcome']): ReturnType<ClosingQuestion['watch']> {
  const lostBattles = new Set<number>()
  let battleCount = 0
  return {
    onFact(fact) {
      if (fact.kind === 'replied' && 'battle' in fact.reply) battleCount = Number(fact.reply.battle)
      if (fact.kind === 'violated' && fact.severity === 'severe') lostBattles.add(Number(fact.values['battle']))
    },
    outcome: () => ({
      verdict: lostBattles.size === 0 ? t.agreed : t.split,
      story: t.story({ lost: lostBattles.size, battles: battleCount }),
      lostFrom: {},
    }),
  }
}

function createPosition(id: PositionId, t: PositionsText): StartPosition<ByzantineTypes> {
  const { nodes, minutes, secondCueAtMs, variant, faultPlan = [], votes }: Setup = SETUPS[id]
  const { question, answer, legend, runbook, ...intro } = t.positions[id]
  const rows = Object.fromEntries(Object.entries(votes).map(([node, row]) => [node, row.split('')]))
  return {
    ...intro,
    runbook: [
      { ...runbook[0], atMs: 0 },
      { ...runbook[1], atMs: secondCueAtMs },
    ],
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

export const createPositions = (t: PositionsText): { [Id in PositionId]: StartPosition<ByzantineTypes> } => ({
  'three-generals': createPosition('three-generals', t),
  'two-traitors': createPosition('two-traitors', t),
  'slow-link': createPosition('slow-link', t),
  signed: createPosition('signed', t),
})
