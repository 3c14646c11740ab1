// Samples what a mission shows to students, from rounds in which they make mistakes. The contract test checks the
// samples, and `npm run shots:boards` draws them.

import { isOptionAllowed, actionsOf, completeAction, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { groundTruthOf } from '#shared/debrief/truth.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { runPlanUntil } from '#shared/chaos/run-plan.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { parseAction } from '#shared/seat/action.ts'
import { createRng } from '#shared/sim/engine/rng.ts'
import { cloneJson } from '#shared/sim/model/json.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level, Self } from '#shared/sim/model/types.ts'
import type { DecisionExplanation, Situation } from '#shared/sim/model/view/play.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

/** Long names, which are the hardest to fit. */
export const PLAYER_NAMES = Object.fromEntries(['B', 'C', 'D', 'E', 'F', 'G'].map(id => [id, `${id}artholomew Jones`]))

const STEP_MS = 3_000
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

/** Plays a round with a student at every seat, who answers one card every three seconds. Returns what each saw. */
export function samplePlay(
  mission: Mission,
  seed: number,
  nodes: number,
  level: Level,
  durationMs = 240_000,
): PlaySample[] {
  const settings = createSettings(
    mission,
    seed,
    nodes,
    durationMs,
    level,
    Array.from({ length: nodes }, () => 'student'),
  )
  const leaders = watchLeaders(mission)
  const plan = new RunningPlan(missionSteps(mission, seed, durationMs), { seed: null })
  const sim = startSimulation({ mission, faults, sink: fact => leaders.onFact(fact) }, seed, settings)
  const rng = createRng(seed, 'samples')
  const submit = (input: Input): void => {
    sim.submit(input)
    plan.markApplied(input)
  }
  const explainOptions = (self: Self, situation: Situation): PlaySample['explanations'] =>
    situation.options.flatMap(option => {
      const [chosen] = actionsOf([option])
      const action = chosen === undefined ? 'nothing' : completeAction(mission, self, chosen)
      const isSound = mission.protocol.allows(self, situation.event, action)
      const decision = { self, situation, action, isSound, violation: null, truth: groundTruthOf(sim) } as const
      const explanation = mission.play?.explain(decision, PLAYER_NAMES)
      return explanation === undefined ? [] : [{ option: option.id, isSound, explanation }]
    })
  const samples: PlaySample[] = []
  const counts = new Map<string, number>()
  for (let atMs = STEP_MS; atMs < durationMs; atMs += STEP_MS) {
    runPlanUntil(sim, leaders, plan, atMs + 1, submit)
    sim.runUntil(atMs)
    for (const [seat, { isUp, pausedAtMs }] of sim.world.nodes.entries()) {
      if (!isUp || pausedAtMs !== null) continue
      const self = cloneJson(sim.self(seat))
      const situations = situationsOf(mission, level, self)
      const [first] = situations
      const kind = `${self.role} ${first?.options.map(({ id }) => id).join()}`
      const count = counts.get(kind) ?? 0
      counts.set(kind, count + 1)
      if (count < FIRST_SAMPLES || count % LATER_SAMPLE_INTERVAL === 0)
        samples.push({ self, situations, explanations: first === undefined ? [] : explainOptions(self, first) })
      const key = `${atMs} ${seat}`
      const isCareless = rng.between('mistake', key, 1, 100) <= MISTAKE_PERCENT
      const actions = situations.flatMap(situation =>
        actionsOf(situation.options).filter(
          choice => isCareless || isOptionAllowed(mission, self, situation, { id: '', label: '', choice }),
        ),
      )
      const action = actions[isCareless ? rng.between('option', key, 0, Math.max(0, actions.length - 1)) : 0]
      const parsed = action && parseAction({ mission, sim }, seat, completeAction(mission, self, action) as never)
      if (parsed?.ok === true) submit({ kind: 'act', atMs, seat, action: parsed.action })
    }
  }
  return samples
}
