// Measures whether a mistake has a consequence. A faultless class plays a round. Then it plays the same round again,
// except that one student makes a central mistake once, on a card drawn evenly from all that offered it. The mistake
// has harmed a client if one complains within 45 s.

import { createRng } from '#shared/sim/engine/rng.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import { isAdversary } from '#shared/sim/model/secret-roles.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import { answerCorrectly, judgeOption, runDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions, Strategy } from './card-students.ts'

const HARM_WITHIN_MS = 45_000

type Complained = FactOf<'complained'>

/** A wrong move that a card offered. */
interface WrongMove {
  node: NodeId
  atMs: SimMs
  answer: PartialAction
  mistake: Mistake
}

export interface Trial extends WrongMove {
  isHarmful: boolean
}

function play(mission: Mission, options: DecisionCardRoundOptions) {
  const complaints: Complained[] = []
  const round = runDecisionCards(mission, {
    ...options,
    onFact: fact => void (fact.kind === 'complained' && complaints.push(fact)),
  })
  return { complaints, durationMs: round.settings.durationMs }
}

/**
 * Returns whether a move harmed a client. Correct play can cause costs too, so a complaint about a cost counts only if
 * the node that erred gets more of them than in the faultless round.
 */
function isHarmful({ node, atMs }: WrongMove, complaints: Complained[], faultless: Complained[]): boolean {
  const isSoonAfter = (fact: Complained): boolean => fact.atMs >= atMs && fact.atMs <= atMs + HARM_WITHIN_MS
  const countAtNode = (facts: Complained[]): number =>
    facts.filter(fact => isSoonAfter(fact) && fact.nodes.includes(node)).length
  return (
    complaints.some(fact => isSoonAfter(fact) && fact.invariant !== null) ||
    countAtNode(complaints) > countAtNode(faultless)
  )
}

/**
 * Plays a faultless round and, for each central mistake, up to `trialCount` rounds in which a student makes it once.
 * `falseComplaints` are those of the faultless round about an invariant.
 */
export function measureConsequences(
  mission: Mission,
  options: DecisionCardRoundOptions,
  trialCount: number,
): { trials: Trial[]; falseComplaints: Complained[] } {
  const offered: WrongMove[] = []
  const noteWrongMoves: Strategy = turn => {
    const { self, situation, atMs } = turn
    for (const { answer, mistake } of situation.options.flatMap(option => judgeOption(turn, option)))
      if (mistake !== null && !isAdversary(mission, self)) offered.push({ node: self.id, atMs, answer, mistake })
    return answerCorrectly(turn)
  }
  const faultless = play(mission, { ...options, strategy: noteWrongMoves })
  const rng = createRng(options.seed, 'consequences')
  const drawn = mission.scoring.centralMistakes.flatMap(code => {
    const moves = offered.filter(
      ({ mistake, atMs }) => mistake.code === code && atMs + HARM_WITHIN_MS < faultless.durationMs,
    )
    return Array.from({ length: Math.min(trialCount, moves.length) }, (_, index) =>
      moves.splice(rng.between(code, String(index), 0, moves.length - 1), 1),
    ).flat()
  })
  const trials = drawn.map(move => {
    const { complaints } = play(mission, {
      ...options,
      untilMs: move.atMs + HARM_WITHIN_MS,
      strategy: turn => (turn.atMs === move.atMs && turn.self.id === move.node ? move.answer : answerCorrectly(turn)),
    })
    return { ...move, isHarmful: isHarmful(move, complaints, faultless.complaints) }
  })
  return { trials, falseComplaints: faultless.complaints.filter(({ invariant }) => invariant !== null) }
}
