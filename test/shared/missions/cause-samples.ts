// Real violations of a mission, for the class's debrief to explain.

import { watchResult } from '#shared/analysis/stars.ts'
import { watchReplayInSteps } from '#shared/analysis/watch-replay.ts'
import { isDiscussed, traceCause } from '#shared/debrief/cause/trace.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { TracedCause } from '#shared/sim/model/view/cause.ts'
import { playPacedClass } from '../analysis/paced-class.ts'
import { answerCarelessly, playDecisionCards } from './card-students.ts'
import type { Strategy } from './card-students.ts'

/** What fits on the projector, in characters. */
export const LENGTH_MAX = { symptom: 50, mistake: 54, invariant: 95, advice: 95, legend: 62, title: 34 }

/** The percentage of cards on which a careless student takes a random action. */
const CARELESS_PERCENT = 40
const CARD_ROUND_MS = 240_000

type Round = ReturnType<typeof playPacedClass>

function playCardClass(mission: Mission, seed: number, nodes: number, strategy: Strategy): Round {
  const recording = playDecisionCards(mission, { seed, nodes, strategy, stage: 'guided', durationMs: CARD_ROUND_MS })
  const facts: Fact[] = []
  const replay = watchReplayInSteps(recording, mission, CARD_ROUND_MS, getSim => {
    const watcher = watchResult(mission, recording.header, getSim)
    const onFact = (fact: Fact): void => {
      facts.push(fact)
      watcher.onFact(fact)
    }
    return { watcher, onFact }
  })
  return { watcher: runToCompletion(replay).watcher, recording, facts }
}

const kindOf = ({ decision, violation }: TracedCause): string =>
  `${decision.kind === 'acted' ? decision.action.kind : decision.kind} ${violation.invariant}`

/** Returns all violations of a round that the class could discuss. */
export function causesOf(mission: Mission, { watcher, recording, facts }: Round): TracedCause[] {
  return watcher
    .occurrences()
    .filter(({ effect }) => isDiscussed(mission, effect))
    .flatMap(cause => traceCause(mission, recording, facts, cause) ?? [])
}

/** Returns all causes in a round whose students answer their cards by `strategy`. Default: often at random. */
export const sampleDecisionCardCauses = (
  mission: Mission,
  seed: number,
  nodes: number,
  strategy = answerCarelessly(CARELESS_PERCENT),
): TracedCause[] => causesOf(mission, playCardClass(mission, seed, nodes, strategy))

/**
 * Plays, for each seed, a round with each misconception and a round with wrong card options. Returns one cause for each
 * pair of wrong move and invariant in each round.
 */
export function sampleCauses(mission: Mission, seeds: readonly number[], nodes: number): TracedCause[] {
  const rounds = seeds.flatMap(seed => [
    ...Object.keys(mission.protocol.misconceptions).map(misconception =>
      causesOf(mission, playPacedClass(mission, { seed, nodes, paceMs: 3_000, strategyOf: () => misconception })),
    ),
    sampleDecisionCardCauses(mission, seed, nodes),
  ])
  return rounds.flatMap(causes => [...new Map(causes.toReversed().map(cause => [kindOf(cause), cause])).values()])
}
