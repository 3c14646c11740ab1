// Gives one bot peer a misconception (a deliberately wrong version of the protocol) for the player to find. The choice
// must produce clues: entries in the bots' logs that reveal it. The player is at seat 0.

import { faultRegistry as faults } from '#shared/faults/index.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { NodeId, PlayedBy, Seed, Settings } from '#shared/sim/model/types.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { hashText } from '#shared/sim/engine/hash.ts'
import { nodeIds, seatCountOf } from '#shared/sim/create-world.ts'
import { runPlanUntil } from '#shared/chaos/run-plan.ts'
import { watchBotLogs } from '#shared/review/debrief/bot-logs.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'

/** A peer and the id of its misconception. */
export interface HiddenMisconception {
  node: NodeId
  misconception: string
}

/** If a mission has fewer single-node misconceptions than this, its cluster-wide ones are candidates too. */
const CANDIDATES_MIN = 2

/** Returns the ids of the misconceptions that a single peer may hold in this mission. */
export function listHideableMisconceptions(mission: Mission): string[] {
  const all = Object.keys(mission.protocol.misconceptions)
  const singleNode = Object.entries(mission.protocol.misconceptions).flatMap(([id, { heldBy, hasCluesInOneNode }]) =>
    heldBy === 'one' || hasCluesInOneNode === true ? id : [],
  )
  return singleNode.length < CANDIDATES_MIN ? all : singleNode
}

/** Fewest clues that a round must produce. */
export const CLUES_MIN = 2

/** A practice round before a misconception is assigned. */
export interface PracticeRound {
  mission: Mission
  seed: Seed
  settings: Settings
  steps: readonly PlanStep[]
}

/**
 * Counts the clues in the first `LAP_MS` of the round, with the player's seat played by a bot or by an idle student.
 */
function countClues(
  { mission, seed, settings, steps }: PracticeRound,
  { node, misconception }: HiddenMisconception,
  player: PlayedBy,
): number {
  const botLogs = watchBotLogs(mission, 0)
  const leaders = watchLeaders(mission)
  const plan = new RunningPlan(steps)
  const untilMs = Math.min(settings.durationMs, LAP_MS)
  const sink = (fact: Fact): void => {
    leaders.onFact(fact)
    botLogs.onFact(fact, sim)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink, skipDigest: true }, seed, {
    ...settings,
    beliefs: { [NODE_IDS.indexOf(node)]: misconception },
    playedBy: settings.playedBy.with(0, player),
  })
  runPlanUntil(sim, leaders, plan, untilMs, input => {
    sim.submit(input)
    plan.markApplied(input)
  })
  sim.runUntil(untilMs)
  return botLogs.entries.filter(({ isClue }) => isClue).length
}

/**
 * Chooses a misconception and the peer that holds it, trying them in an order derived from the seed. The player affects
 * the round, so clues must appear both when the player acts correctly and when the player does nothing. Prefers a
 * choice with more than `CLUES_MIN` clues, and returns null if every choice has fewer than `CLUES_MIN`.
 */
export function chooseHiddenMisconception(round: PracticeRound): HiddenMisconception | null {
  const sortKey = (name: string): number => drawBetween(round.seed, 'hidden idea', hashText(name), 0, 0, 1_000_000)
  const shuffled = (names: readonly string[]): string[] => names.toSorted((a, b) => sortKey(a) - sortKey(b))
  let fallback: HiddenMisconception | null = null
  for (const misconception of shuffled(listHideableMisconceptions(round.mission)))
    for (const node of shuffled(nodeIds(seatCountOf(round.mission, round.settings.nodes)).slice(1))) {
      const hidden = { node, misconception }
      const botClues = countClues(round, hidden, 'bot')
      const clues = botClues < CLUES_MIN ? 0 : Math.min(botClues, countClues(round, hidden, 'student'))
      if (clues > CLUES_MIN) return hidden
      if (clues === CLUES_MIN) fallback ??= hidden
    }
  return fallback
}
