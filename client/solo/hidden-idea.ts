import { registry as faults } from '#shared/faults/index.ts'
import { start } from '#shared/sim/simulation.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { LAP_MS } from '#shared/chaos/repeat-plan.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { NodeId, PlayedBy, Seed, Settings } from '#shared/sim/model/types.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { hashText } from '#shared/sim/engine/hash.ts'
import { nodeIds } from '#shared/sim/create.ts'
import { runPlanned } from '#shared/chaos/run-plan.ts'
import { watchDiaries } from '#shared/reveal/diaries.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'

/** Which peer holds which wrong idea: only one that shows. The player sits at the first seat. */

/** A peer's wrong idea, by the name of the misconception. */
export interface Hidden {
  node: NodeId
  belief: string
}

/** With fewer ideas to choose from than this, those that a whole cluster would share count too. */
const IDEAS_LEAST = 2

/** The wrong ideas that a single peer of this mission may hold. */
export function ideasOf(mission: Scenario): string[] {
  const all = Object.keys(mission.misconceptions)
  const own = Object.entries(mission.misconceptions).flatMap(([id, { heldBy, showsInOne }]) =>
    heldBy === 'one' || showsInOne === true ? id : [],
  )
  return own.length < IDEAS_LEAST ? all : own
}

/** So many clues a round must show. */
export const CLUES_LEAST = 2

/** A practice round before an idea is dealt. */
export interface Undealt {
  scenario: Scenario
  seed: Seed
  settings: Settings
  steps: readonly PlanStep[]
}

/** The clues of the first lap, where a bot plays for the player, or a student who does nothing. */
function cluesIn({ scenario, seed, settings, steps }: Undealt, { node, belief }: Hidden, player: PlayedBy): number {
  const diaries = watchDiaries(scenario, 0)
  const leaders = watchLeaders(scenario)
  const plan = new RunningPlan(steps)
  const untilMs = Math.min(settings.durationMs, LAP_MS)
  const sink = (fact: Fact): void => {
    leaders.take(fact)
    diaries.take(fact, sim)
  }
  const sim: Simulation = start({ scenario, faults, sink, undigested: true }, seed, {
    ...settings,
    beliefs: { [NODE_IDS.indexOf(node)]: belief },
    playedBy: settings.playedBy.with(0, player),
  })
  runPlanned(sim, leaders, plan, untilMs, input => {
    sim.submit(input)
    plan.took(input)
  })
  sim.runUntil(untilMs)
  return diaries.entries.filter(({ isClue }) => isClue).length
}

/**
 * Tries ideas and peers in an order drawn from the seed. The player changes the round, so an idea must show whether
 * they play well or not at all; one with a clue to spare is taken first. Null where none shows twice.
 */
export function hiddenOf(round: Undealt): Hidden | null {
  const drawn = (name: string): number => drawBetween(round.seed, 'hidden idea', hashText(name), 0, 0, 1_000_000)
  const shuffled = (names: readonly string[]): string[] => names.toSorted((a, b) => drawn(a) - drawn(b))
  let barely: Hidden | null = null
  for (const belief of shuffled(ideasOf(round.scenario)))
    for (const node of shuffled(nodeIds(round.settings.nodes).slice(1))) {
      const hidden = { node, belief }
      const played = cluesIn(round, hidden, 'bot')
      const clues = played < CLUES_LEAST ? 0 : Math.min(played, cluesIn(round, hidden, 'student'))
      if (clues > CLUES_LEAST) return hidden
      if (clues === CLUES_LEAST) barely ??= hidden
    }
  return barely
}
