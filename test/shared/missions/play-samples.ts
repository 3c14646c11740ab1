// Samples what a mission shows to students, from rounds in which they make mistakes. The contract test checks the
// samples, and `npm run shots:boards` draws them.

import { actionsOf, completeAction, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { groundTruthOf } from '#shared/debrief/truth.ts'
import { cloneJson } from '#shared/sim/model/json.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level, Self } from '#shared/sim/model/types.ts'
import type { DecisionExplanation, Situation } from '#shared/sim/model/view/play.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { answerCarelessly, playDecisionCards } from './card-students.ts'

/** Long names, which are the hardest to fit. */
export const PLAYER_NAMES = Object.fromEntries(['B', 'C', 'D', 'E', 'F', 'G'].map(id => [id, `${id}artholomew Jones`]))

const SAMPLE_INTERVAL_MS = 3_000
const MISTAKE_PERCENT = 15
/** Of each kind of card, the first few are sampled and then only some, so that rare cards are covered cheaply. */
const FIRST_SAMPLES = 3
const LATER_SAMPLE_INTERVAL = 11

export interface PlaySample {
  self: Self
  /** Everything in the queue. The first is on the card. */
  situations: Situation[]
  /** The debrief that each option of the first situation would get. */
  explanations: { option: string; isSound: boolean; explanation: DecisionExplanation }[]
}

function explainOptions(
  mission: Mission,
  sim: Simulation,
  self: Self,
  situation: Situation,
): PlaySample['explanations'] {
  return situation.options.flatMap(option => {
    const [chosen] = actionsOf([option])
    const action = chosen === undefined ? 'nothing' : completeAction(mission, self, chosen)
    const mistake = mission.protocol.judge(self, situation.event, action)
    const decision = { self, situation, action, mistake, violation: null, truth: groundTruthOf(sim) } as const
    const explanation = mission.play.explain(decision, PLAYER_NAMES)
    return [{ option: option.id, isSound: mistake === null, explanation }]
  })
}

/** Plays a round with a careless student at every seat. Returns some of what they saw. */
export function samplePlay(
  mission: Mission,
  seed: number,
  nodes: number,
  level: Level,
  durationMs = 240_000,
): PlaySample[] {
  const samples: PlaySample[] = []
  const counts = new Map<string, number>()
  playDecisionCards(mission, {
    seed,
    nodes,
    level,
    durationMs,
    strategy: answerCarelessly(MISTAKE_PERCENT),
    onLook({ sim, atMs, self: liveSelf, situations: [card] }) {
      if (liveSelf === null || atMs % SAMPLE_INTERVAL_MS !== 0) return
      const kind = `${liveSelf.role} ${card?.options.map(({ id }) => id).join()}`
      const count = counts.get(kind) ?? 0
      counts.set(kind, count + 1)
      if (count >= FIRST_SAMPLES && count % LATER_SAMPLE_INTERVAL !== 0) return
      // A situation refers to the state that it was made from, so the sample's are made from the copy.
      const self = cloneJson(liveSelf)
      const situations = situationsOf(mission, level, self)
      const [first] = situations
      samples.push({
        self,
        situations,
        explanations: first === undefined ? [] : explainOptions(mission, sim, self, first),
      })
    },
  })
  return samples
}
