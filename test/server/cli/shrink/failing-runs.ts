import { faults } from '#shared/faults/index.ts'
import { findFailure } from '#server/cli/shrink/failure.ts'
import type { Failure, RunSpec } from '#server/cli/shrink/failure.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { validateReproduction } from '#server/cli/shrink/shrink.ts'
import type { ShrinkResult } from '#server/cli/shrink/shrink.ts'

/** Returns the failures that a misconception declares: violated invariants or a missed objective. */
export function failuresOf(mission: Mission, rules: string): Failure[] {
  const { violates = [], missesObjective } = mission.protocol.misconceptions[rules] ?? {}
  return [
    ...violates.map((id): Failure => ({ kind: 'invariant', id })),
    ...(missesObjective === undefined ? [] : [{ kind: 'metric' as const, id: missesObjective }]),
  ]
}

/** Returns a run with random faults for this seed. */
export function randomFaultRun(
  mission: Mission,
  rules: string,
  seed: Seed,
  nodes = mission.setup.nodes.defaultCount,
): RunSpec {
  const { settings, inputs } = playHeadlessRound(
    mission,
    { seed, nodes, durationMs: 300_000, rules, chaos: 'random' },
    () => {},
  )
  return { seed, settings, inputs }
}

/** Returns the first run that shows the failure. */
export function firstFailing(mission: Mission, rules: string, failure: Failure): RunSpec {
  for (let seed = 1; seed <= 1_000; seed++) {
    const round = randomFaultRun(mission, rules, seed)
    if (findFailure(mission, round, failure) !== null) return round
  }
  throw new Error(`no seed up to 1,000 shows ${failure.id} with ${rules}`)
}

/** Measures a run's fact count and end time, independently of the shrinker. */
function measureRun(mission: Mission, { seed, settings, inputs }: RunSpec): { facts: number; ms: number } {
  let facts = 0
  const sim = startSimulation(
    {
      mission,
      faults,
      sink: () => {
        facts++
      },
    },
    seed,
    settings,
  )
  for (const input of inputs) sim.submit(input)
  return { facts, ms: sim.world.nowMs }
}

/** Returns the total duration of the faults, and the total number of nodes that they list. */
function faultTotals(inputs: readonly Input[]): { durationMs: number; nodeCount: number } {
  const durations = inputs.map(input => (input.kind === 'fault' ? (input.durationMs ?? Infinity) : 0))
  const nodeCount = inputs.map(input =>
    input.kind === 'fault'
      ? Object.values(input.params as object)
          .filter(Array.isArray)
          .flat().length
      : 0,
  )
  return {
    durationMs: durations.reduce((sum, value) => sum + value, 0),
    nodeCount: nodeCount.reduce((sum, value) => sum + value, 0),
  }
}

/**
 * Returns what is wrong with a shrunk run. Its recording must reproduce the failure, it must not be larger than the
 * original in any dimension, and its reported sizes must be correct.
 */
export function shrinkErrors(
  mission: Mission,
  original: RunSpec,
  failure: Failure,
  { round, text, before, after }: Pick<ShrinkResult, 'round' | 'text' | 'before' | 'after'>,
): string[] {
  const reproductionError = validateReproduction(mission, text, failure)
  const [originalSize, shrunkSize] = [
    { ...measureRun(mission, original), ...faultTotals(original.inputs) },
    { ...measureRun(mission, round), ...faultTotals(round.inputs) },
  ]
  const sizes: [string, number, number][] = [
    ['inputs', original.inputs.length, round.inputs.length],
    ['nodes', original.settings.nodes, round.settings.nodes],
    ['ms', originalSize.ms, shrunkSize.ms],
    ['facts', originalSize.facts, shrunkSize.facts],
    ['ms of faults', originalSize.durationMs, shrunkSize.durationMs],
    ['nodes named', originalSize.nodeCount, shrunkSize.nodeCount],
  ]
  return [
    ...(reproductionError === null ? [] : [`its recording ${reproductionError}`]),
    ...(findFailure(mission, round, failure) === null ? ['it does not fail so'] : []),
    ...sizes.flatMap(([what, max, value]) => (value <= max ? [] : [`${value} ${what}, more than ${max}`])),
    ...(before.inputs === original.inputs.length &&
    before.nodes === original.settings.nodes &&
    before.ms === originalSize.ms &&
    before.facts === originalSize.facts
      ? []
      : ['it says of another round what it was made from']),
    ...(after.inputs === round.inputs.length &&
    after.nodes === round.settings.nodes &&
    after.ms === shrunkSize.ms &&
    after.facts === shrunkSize.facts
      ? []
      : ['it says another size than it has']),
  ]
}
