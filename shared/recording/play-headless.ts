import { drawBetween } from '../sim/engine/random.ts'
import type { Level, RoundStart, Seed, Settings } from '../sim/model/types.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import { start } from '../sim/simulation.ts'
import type { Simulation } from '../sim/simulation.ts'
import { faults } from '../faults/index.ts'
import { monkeySteps } from '../chaos/random-plan.ts'
import { RunningPlan } from '../chaos/plan-runner.ts'
import { watchLeaders } from '../chaos/leaders.ts'
import { runPlanned } from '../chaos/run-plan.ts'
import { FACTS_PER_DIGEST } from './format.ts'
import type { ChaosPlan } from '../chaos/plan.ts'
import type { Entry, Recording } from './format.ts'
import { headerOf, settingsFor } from './header.ts'
import { missionSteps } from '../chaos/mission-plan.ts'
import { positionOf } from '../sim/model/shown/position.ts'

/** How bots play a round without a room: for the command line, the contract suite and the bench. */
export interface RoundPlan {
  seed: Seed
  nodes: number
  /** Simulated length in ms. */
  durationMs: number
  /** `good`, or the name of a misconception. */
  rules: string
  /**
   * `default`: the mission's plan, again and again. `monkey`: hostile, over after three fifths of the round, so that
   * liveness can be asked for. Or a plan from outside, as `readPlan` gives it.
   */
  chaos: 'none' | 'default' | 'monkey' | ChaosPlan
  level?: Level
  /** A start position of the mission; its plan is the `default` then. */
  position?: string
  /** Numbers that the cluster chose, where not as usual. */
  chosen?: Settings['chosen']
}

/** How the round of a plan begins, for folds that watch it. */
export const startOf = ({
  seed,
  nodes,
  level = 'L2',
  chosen,
}: Pick<RoundPlan, 'seed' | 'nodes' | 'level' | 'chosen'>): RoundStart => ({
  seed,
  settings: { nodes, level, ...(chosen === undefined ? {} : { chosen }) },
})

/** The plan itself, or where its misconception shows only from a start position and it names none, one from there. */
export function whereItShows(scenario: Scenario, plan: RoundPlan): RoundPlan {
  const position = plan.position ?? scenario.misconceptions[plan.rules]?.position
  return position === undefined
    ? plan
    : { ...plan, position, nodes: positionOf(scenario, position)?.nodes ?? plan.nodes }
}

/** Settings of a round that bots play. A misconception is held by one seat, drawn from the seed, or by all. */
export function botSettings(scenario: Scenario, plan: RoundPlan): Settings {
  const { seed, nodes, position, chosen } = plan
  const belief = scenario.misconceptions[plan.rules]
  const holder = drawBetween(seed, 'who believes it', 0, 0, 0, nodes - 1)
  const seats =
    belief === undefined ? [] : belief.heldBy === 'all' ? Array.from({ length: nodes }, (_, seat) => seat) : [holder]
  const settings = settingsFor(
    scenario,
    seed,
    nodes,
    plan.durationMs,
    plan.level ?? 'L2',
    Array.from({ length: nodes }, () => 'bot' as const),
    Object.fromEntries(seats.map(seat => [String(seat), plan.rules])),
  )
  return { ...settings, ...(position === undefined ? {} : { position }), ...(chosen === undefined ? {} : { chosen }) }
}

/** The steps that a round's plan stands for. */
export function stepsOf(
  scenario: Scenario,
  { chaos, seed, nodes, durationMs, position }: RoundPlan,
): readonly PlanStep[] {
  if (chaos === 'none') return []
  if (chaos === 'default') return missionSteps(scenario, seed, durationMs, position)
  return chaos === 'monkey' ? monkeySteps(scenario, seed, nodes, durationMs) : chaos.steps
}

/** Plays a whole round. Facts go to `sink` as they happen; the inputs are those that a recording of it holds. */
export function playRound(
  scenario: Scenario,
  plan: RoundPlan,
  sink: (fact: Fact) => void,
): { sim: Simulation; inputs: Input[]; settings: Settings } {
  const settings = botSettings(scenario, plan)
  const leaders = watchLeaders(scenario)
  const sim = start(
    {
      scenario,
      faults,
      sink: fact => {
        leaders.take(fact)
        sink(fact)
      },
    },
    plan.seed,
    settings,
  )
  const inputs: Input[] = []
  const running = new RunningPlan(stepsOf(scenario, plan), {
    seed: typeof plan.chaos === 'string' ? null : plan.chaos.seed,
  })
  const submit = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    running.took(input)
  }
  runPlanned(sim, leaders, running, plan.durationMs, submit)
  submit({ kind: 'end', atMs: plan.durationMs })
  return { sim, inputs, settings }
}

/** Plays a round and keeps its recording, with digests. */
export function recordRound(scenario: Scenario, plan: RoundPlan, sink: (fact: Fact) => void = () => {}): Recording {
  const { inputs, settings } = playRound(scenario, plan, sink)
  return recordInputs(scenario, plan.seed, settings, inputs)
}

/** The recording of a round with these inputs, which are played for its digests. `cluster`: what it is called. */
export function recordInputs(
  scenario: Scenario,
  seed: Seed,
  settings: Settings,
  inputs: readonly Input[],
  cluster = 'Headless',
): Recording {
  const entries: Entry[] = []
  const sim = start(
    {
      scenario,
      faults,
      sink: fact => {
        if ((fact.n + 1) % FACTS_PER_DIGEST === 0) entries.push({ t: 'digest', fact: fact.n, digest: sim.digest() })
      },
    },
    seed,
    settings,
  )
  // The input first: a digest must never stand before an input that its facts depend on, or a file cut off between them
  // would lie.
  for (const input of inputs) {
    entries.push({ t: 'input', input })
    sim.submit(input)
  }
  entries.push({ t: 'closed', atMs: sim.world.nowMs, facts: sim.world.facts, digest: sim.digest() })
  return { header: headerOf(scenario, seed, settings, cluster, 1), entries }
}
