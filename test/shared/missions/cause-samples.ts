// Rounds of scripted students, scored as they are played.

import { watchResult } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { createHeader } from '#shared/recording/header.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { playPacedClass } from '../analysis/paced-class.ts'
import { answerCorrectly, classRound, judgeOption, runDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions } from './card-students.ts'

/** What fits on the projector, in characters. */
export const LENGTH_MAX = { symptom: 50, mistake: 54, advice: 95, legend: 62 }

type Round = ReturnType<typeof playPacedClass>

/** Plays a round through the cards, and scores it at the same time. The recording has no digests. */
export function playCardClass(
  mission: Mission,
  options: DecisionCardRoundOptions,
  onScored?: (watcher: ResultWatcher, fact: Fact) => void,
): Round {
  const facts: Fact[] = []
  let watcher: ResultWatcher | undefined
  const { seed, settings, inputs } = runDecisionCards(mission, {
    ...options,
    onFact(fact, sim) {
      watcher ??= watchResult(mission, { seed: options.seed, settings: sim.world.settings }, () => sim)
      watcher.onFact(fact)
      onScored?.(watcher, fact)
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

/** Plays the start of a guided round, in which the students make one kind of mistake whenever a card offers it. */
export const playRepeatedMistake = (mission: Mission, code: string, untilMs: number): Round =>
  playCardClass(mission, {
    ...classRound(mission, 'guided', 1),
    untilMs,
    strategy: turn =>
      turn.situation.options.flatMap(option => judgeOption(turn, option)).find(({ mistake }) => mistake?.code === code)
        ?.answer ?? answerCorrectly(turn),
  })
