import type { Level, RoundStart, Seed, Settings, Stage } from '../sim/model/types.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import { startSimulation } from '../sim/simulation.ts'
import type { Simulation } from '../sim/simulation.ts'
import { faults } from '../faults/index.ts'
import { randomStepsForRound } from '../chaos/random-plan.ts'
import { RunningPlan } from '../chaos/plan-runner.ts'
import { watchLeaders } from '../chaos/leaders.ts'
import { runPlanUntil } from '../chaos/run-plan.ts'
import { FACTS_PER_DIGEST } from './format.ts'
import type { FaultPlan } from '../chaos/plan.ts'
import type { RecordingEntry, Recording } from './format.ts'
import { createHeader, createSettings, drawBeliefs } from './header.ts'
import { missionSteps } from '../chaos/mission-plan.ts'
import { findStartPosition } from '../sim/model/start-position.ts'

/**
 * Options for a round that only bots play, without a server. Used by the command line, contract tests and benchmarks.
 */
export interface HeadlessOptions {
  seed: Seed
  nodes: number
  /** Simulated length in ms. */
  durationMs: number
  /** `good` for the correct rules, or the name of a misconception. */
  rules: string
  /**
   * The fault plan. `default` is a plan of the guided stage. The random plan injects faults during the first three
   * fifths of the round, so that liveness can be checked afterwards. A custom plan comes from `parsePlan`.
   */
  chaos: 'none' | 'default' | 'random' | FaultPlan
  level?: Level
  /** The stage whose clients the round has. Its fault plans then become the `default`. */
  stage?: Stage
  /** Gives the round its stage's cooperative setup, which the stage must have. */
  isCooperative?: true
  /** A start position of the mission. Its fault plan then becomes the `default`. */
  position?: string
  /** Cluster-wide parameters that differ from their defaults. */
  parameters?: Settings['chosen']
  /** Makes the round faster for a caller that does not read the simulation's digest. */
  skipDigest?: true
}

/** Returns the seed and settings from which the round's invariants and metrics compute their initial state. */
export const roundStartOf = ({
  seed,
  nodes,
  level = 'L2',
  parameters,
}: Pick<HeadlessOptions, 'seed' | 'nodes' | 'level' | 'parameters'>): RoundStart => ({
  seed,
  settings: { nodes, level, ...(parameters === undefined ? {} : { chosen: parameters }) },
})

/**
 * Returns `options` with a start position and that position's node count. The start position is `options.position`, or
 * else the one in which the chosen misconception has a visible effect. Returns `options` unchanged if there is neither.
 */
export function withStartPosition(mission: MissionModel, options: HeadlessOptions): HeadlessOptions {
  const position = options.position ?? mission.protocol.misconceptions[options.rules]?.position
  return position === undefined
    ? options
    : { ...options, position, nodes: findStartPosition(mission, position)?.nodes ?? options.nodes }
}

/** Returns the settings of a round that only bots play. */
export function headlessRoundSettings(mission: MissionModel, options: HeadlessOptions): Settings {
  const { seed, nodes, position, parameters } = options
  const beliefs = drawBeliefs(mission, options.rules, seed, nodes)
  const playedBy = Array.from({ length: nodes }, () => 'bot' as const)
  return {
    ...createSettings(mission, seed, nodes, options.durationMs, options.level ?? 'L2', playedBy, beliefs),
    ...(options.stage && { stage: options.stage, ...mission.stages?.[options.stage]?.settings }),
    ...(options.isCooperative && { isCooperative: true }),
    ...(position === undefined ? {} : { position }),
    ...(parameters === undefined ? {} : { chosen: parameters }),
  }
}

/** Resolves the `chaos` option to the steps of a fault plan. */
export function faultStepsOf(
  mission: Mission,
  { chaos, seed, nodes, durationMs, position, stage }: HeadlessOptions,
): readonly PlanStep[] {
  if (chaos === 'none') return []
  if (chaos === 'default') return missionSteps(mission, seed, durationMs, { position, stage })
  return chaos === 'random' ? randomStepsForRound(mission, seed, nodes, durationMs) : chaos.steps
}

/** A finished round. The inputs are those that a recording of it would contain. */
interface HeadlessRound {
  sim: Simulation
  inputs: Input[]
  settings: Settings
}

/** Runs a whole round and passes each fact to `sink` as it occurs. */
export function playHeadlessRound(
  mission: Mission,
  options: HeadlessOptions,
  sink: (fact: Fact) => void,
): HeadlessRound {
  const settings = headlessRoundSettings(mission, options)
  const leaders = watchLeaders(mission)
  const sim = startSimulation(
    {
      mission,
      faults,
      ...(options.skipDigest && { skipDigest: true }),
      sink: fact => {
        leaders.onFact(fact)
        sink(fact)
      },
    },
    options.seed,
    settings,
  )
  const inputs: Input[] = []
  const running = new RunningPlan(faultStepsOf(mission, options), {
    seed: typeof options.chaos === 'string' ? null : options.chaos.seed,
  })
  const submit = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    running.markApplied(input)
  }
  runPlanUntil(sim, leaders, running, options.durationMs, submit)
  submit({ kind: 'end', atMs: options.durationMs })
  return { sim, inputs, settings }
}

/** Runs a round and returns its recording, including digests. */
export function recordHeadlessRound(
  mission: Mission,
  options: HeadlessOptions,
  sink: (fact: Fact) => void = () => {},
): Recording {
  const { inputs, settings } = playHeadlessRound(mission, { ...options, skipDigest: true }, sink)
  return recordInputs(mission, options.seed, settings, inputs)
}

/** A simulation whose inputs and digests are being recorded. */
interface Recorder {
  /** Advance it as usual, but give its inputs to `submit`. */
  sim: Simulation
  submit(input: Input): void
  /** Returns the finished recording. `cluster` is the cluster's name. */
  close(cluster: string): Recording
}

/** Starts a simulation, which passes each fact to `sink`, and records it. */
export function startRecording(
  mission: MissionModel,
  seed: Seed,
  settings: Settings,
  sink?: (fact: Fact) => void,
): Recorder {
  const entries: RecordingEntry[] = []
  const onFact = (fact: Fact): void => {
    if ((fact.n + 1) % FACTS_PER_DIGEST === 0) entries.push({ t: 'digest', fact: fact.n, digest: sim.digest() })
    sink?.(fact)
  }
  const sim = startSimulation({ mission, faults, sink: onFact }, seed, settings)
  return {
    sim,
    submit(input) {
      // Append the input before submitting it. A digest must not precede an input that its facts depend on, or a file
      // truncated between the two would report a false divergence.
      entries.push({ t: 'input', input })
      sim.submit(input)
    },
    close(cluster) {
      entries.push({ t: 'closed', atMs: sim.world.nowMs, facts: sim.world.factCount, digest: sim.digest() })
      return { header: createHeader(mission, seed, settings, cluster, 1), entries }
    },
  }
}

/** Builds a recording from `inputs`, running them to compute the digests. `cluster` is the cluster's name. */
export function recordInputs(
  mission: MissionModel,
  seed: Seed,
  settings: Settings,
  inputs: readonly Input[],
  cluster = 'Headless',
): Recording {
  const recorder = startRecording(mission, seed, settings)
  for (const input of inputs) recorder.submit(input)
  return recorder.close(cluster)
}
