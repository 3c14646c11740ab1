// Real violations of a mission, for the class's debrief to explain.

import { watchResult } from '#shared/analysis/stars.ts'
import type { ResultWatcher } from '#shared/analysis/stars.ts'
import { isDiscussed, traceCause } from '#shared/review/debrief/cause/trace.ts'
import { createHeader } from '#shared/recording/header.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { TracedCause } from '#shared/sim/model/view/cause.ts'
import { playPacedClass } from '../analysis/paced-class.ts'
import { answerCarelessly, runDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions } from './card-students.ts'

/** What fits on the projector, in characters. */
export const LENGTH_MAX = { symptom: 50, mistake: 54, invariant: 95, advice: 95, legend: 62, title: 34 }

/** The percentage of cards on which a careless student takes a random action. */
const CARELESS_PERCENT = 40
const CARD_ROUND_MS = 240_000

type Round = ReturnType<typeof playPacedClass>

/** Plays a round through the cards, and scores it at the same time. The recording has no digests. */
export function playCardClass(mission: Mission, options: DecisionCardRoundOptions): Round {
  const facts: Fact[] = []
  let watcher: ResultWatcher | undefined
  const { seed, settings, inputs } = runDecisionCards(mission, {
    ...options,
    onFact(fact, sim) {
      watcher ??= watchResult(mission, { seed: options.seed, settings: sim.world.settings }, () => sim)
      watcher.onFact(fact)
      facts.push(fact)
      options.onFact?.(fact, sim)
    },
  })
  const header = createHeader(mission, seed, settings, 'Headless', 1)
  return { watcher: watcher!, facts, recording: { header, entries: inputs.map(input => ({ t: 'input', input })) } }
}

/** Plays a round in which every student holds a misconception. */
export const playMisledClass = (mission: Mission, misconception: string, seed: number, nodes: number): Round =>
  playPacedClass(mission, { seed, nodes, paceMs: 3_000, strategyOf: () => misconception })

const kindOf = ({ decision, violation }: TracedCause): string =>
  `${decision.kind === 'acted' ? decision.action.kind : decision.kind} ${violation.invariant}`

/** Returns the first cause for each pair of wrong move and invariant. */
export const distinctCauses = (causes: readonly TracedCause[]): TracedCause[] => [
  ...new Map(causes.toReversed().map(cause => [kindOf(cause), cause])).values(),
]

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
): TracedCause[] =>
  causesOf(mission, playCardClass(mission, { seed, nodes, strategy, stage: 'guided', durationMs: CARD_ROUND_MS }))

/**
 * Plays, for each seed, a round with each misconception and a round with wrong card options. Returns one cause for each
 * pair of wrong move and invariant in each round.
 */
export function sampleCauses(mission: Mission, seeds: readonly number[], nodes: number): TracedCause[] {
  const rounds = seeds.flatMap(seed => [
    ...Object.keys(mission.protocol.misconceptions).map(misconception =>
      causesOf(mission, playMisledClass(mission, misconception, seed, nodes)),
    ),
    sampleDecisionCardCauses(mission, seed, nodes),
  ])
  return rounds.flatMap(distinctCauses)
}
