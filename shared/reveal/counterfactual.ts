import { watchEarned } from '../analysis/earned.ts'
import { registry as faults } from '../faults/index.ts'
import { endOf, inputsOf } from '../recording/format.ts'
import type { Recording } from '../recording/format.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Served } from '../sim/model/shown/counterfactual.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { Settings } from '../sim/model/types.ts'
import { start } from '../sim/simulation.ts'

/**
 * A fork at a round's first moment, into another design of its mission (`Scenario.counterfactual`). Seed and faults are
 * the round's, so the same customers want the same things. Bots play it: what students did has no meaning there.
 */

/** Simulated ms that one step plays at most. */
const SLICE_MS = 10_000

const isOfTheWorld = ({ kind }: Input): boolean => kind !== 'act' && kind !== 'seat' && kind !== 'level'

function* served(
  scenario: Scenario,
  recording: Recording,
  settings: Settings,
  inputs: readonly Input[],
): Generator<void, Served, void> {
  const endMs = endOf(recording),
    earned = watchEarned(scenario, recording.header),
    sim = start({ scenario, faults, sink: earned.take, undigested: true }, recording.header.seed, settings)
  let next = 0
  for (let atMs = 0; atMs < endMs && !sim.world.ended;) {
    atMs = Math.min(endMs, atMs + SLICE_MS)
    for (let input = inputs[next]; input !== undefined && input.atMs <= atMs; input = inputs[++next]) sim.submit(input)
    sim.runUntil(atMs)
    yield
  }
  const { right, wrong } = earned.result(endMs)
  return { right, wrong }
}

const sum = (one: Served, other: Served): Served => ({ right: one.right + other.right, wrong: one.wrong + other.wrong })

/** What customers got in some rounds together, and in their forks into the `other` design. It yields often. */
export function* counterfactualSteps(
  mission: Scenario,
  other: Scenario,
  recordings: readonly Recording[],
): Generator<void, { round: Served; fork: Served }, void> {
  let round: Served = { right: 0, wrong: 0 },
    fork = round
  for (const recording of recordings) {
    const { settings } = recording.header,
      inputs = inputsOf(recording),
      byBots: Settings = { ...settings, playedBy: settings.playedBy.map(() => 'bot'), beliefs: {} }
    round = sum(round, yield* served(mission, recording, settings, inputs))
    fork = sum(fork, yield* served(other, recording, byBots, inputs.filter(isOfTheWorld)))
  }
  return { round, fork }
}
