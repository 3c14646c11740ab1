import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createHeader } from '#shared/recording/header.ts'
import { decodeRecording, encodeRecording, inputsOf } from '#shared/recording/format.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { cloneJson } from '#shared/util/json.ts'
import type { Rule, Mission } from '#shared/sim/model/mission.ts'
import { resumeSimulation, startSimulation } from '#shared/sim/simulation.ts'
import type { Settings, MissionTypes } from '#shared/sim/model/types.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { createHistoryChecker } from '../history-checker.ts'
import { probe } from '../probe.ts'
import { playFuzzed } from '../fuzz.ts'
import type { FuzzOptions } from '../fuzz.ts'
import { describeEachMission } from '../../../helpers/missions.ts'

interface Run {
  facts: Fact[]
  digest: string
  world: string
}
type Play = (mission: Mission, seed: number, settings: Settings, inputs: readonly Input[]) => Run

/** Advances the simulation only by submitting inputs. */
const inOneGo: Play = (mission, seed, settings, inputs) => {
  const facts: Fact[] = []
  const sim = startSimulation({ mission, faults, sink: fact => facts.push(fact) }, seed, settings)
  for (const input of inputs) sim.submit(input)
  return { facts, digest: sim.digest(), world: JSON.stringify(sim.world) }
}

const inSmallSteps: Play = (mission, seed, settings, inputs) => {
  const facts: Fact[] = []
  const sim = startSimulation({ mission, faults, sink: fact => facts.push(fact) }, seed, settings)
  for (const input of inputs) {
    for (let atMs = sim.world.nowMs + 37; atMs < input.atMs; atMs += 37) sim.runUntil(atMs)
    sim.submit(input)
  }
  return { facts, digest: sim.digest(), world: JSON.stringify(sim.world) }
}

/** Resumes from a clone of the world after every event and every input. */
const viaClones: Play = (mission, seed, settings, inputs) => {
  const facts: Fact[] = []
  const deps = {
    mission,
    faults,
    sink: (fact: Fact) => {
      facts.push(fact)
    },
  }
  let sim = startSimulation(deps, seed, settings)
  const renew = (): void => {
    sim = resumeSimulation(deps, cloneJson(sim.world))
  }
  for (const input of inputs) {
    for (let atMs = sim.nextAtMs(); atMs !== null && atMs < input.atMs; atMs = sim.nextAtMs()) {
      sim.runUntil(atMs)
      renew()
    }
    sim.submit(cloneJson(input))
    renew()
  }
  return { facts, digest: sim.digest(), world: JSON.stringify(sim.world) }
}

/** Encodes and decodes the inputs as a recording first. */
const viaRecording: Play = (mission, seed, settings, inputs) => {
  const text = encodeRecording({
    header: createHeader(mission, seed, settings, 'Heron', 1),
    entries: inputs.map(input => ({ t: 'input', input })),
  })
  const decoded = decodeRecording(
    text,
    () => null,
    () => null,
  )
  if (!decoded.ok || decoded.damage !== null) throw new Error('a recording could not be read back')
  const { header, entries } = decoded.recording
  return inOneGo(mission, header.seed, header.settings, inputsOf({ entries }))
}

const SEEDS = sampleSize({ test: 5, soak: 15 })

function optionsFor(seed: number, nodesMin = 3): FuzzOptions {
  return {
    nodes: Math.max(nodesMin, 3 + (seed % 5)),
    durationMs: 24_000,
    gapMsMax: 1_200,
    actions: 'any',
    faults: true,
    level: LEVELS[seed % LEVELS.length] ?? 'L0',
  }
}

/** Returns the first difference between the ways of playing this seed's round, or null if there is none. */
function difference(mission: Mission, seed: number): string | null {
  const { settings, inputs, facts, digest } = playFuzzed(
    mission,
    seed,
    optionsFor(seed, mission.setup.nodes.min),
    sim => {
      const checker = createHistoryChecker(cloneJson(sim.world), sim.world.settings, faults)
      return fact => checker.check(fact, sim.world)
    },
  )
  const expected = JSON.stringify(facts)
  // Inspecting a node may update its clock reading, so compare the final worlds only among the unobserved runs.
  let world: string | null = null
  for (const [name, play] of Object.entries({ inOneGo, inSmallSteps, viaClones, viaRecording })) {
    const run = play(mission, seed, settings, inputs)
    const actual = JSON.stringify(run.facts)
    world ??= run.world
    if (actual !== expected) {
      const index = run.facts.findIndex((fact, n) => JSON.stringify(fact) !== JSON.stringify(facts[n]))
      return `seed ${seed}, ${name}, fact ${index}: ${JSON.stringify(run.facts[index])}, not ${JSON.stringify(facts[index])}`
    }
    if (run.world !== world) return `seed ${seed}, ${name}: another world at the end`
    if (run.digest !== digest) return `seed ${seed}, ${name}: another digest`
  }
  return null
}

function firstDifference(mission: Mission, from: number, count: number): string | null {
  for (let seed = from; seed < from + count; seed++) {
    const actual = difference(mission, seed)
    if (actual !== null) return actual
  }
  return null
}

/** The probe mission allows clock faults, which others may forbid. */
const probeMission = probe as unknown as Mission

const title = `${SEEDS} fuzzed rounds give the same facts in one go, in steps, via clones and via a recording`
test(`probe: ${title}`, () => expect(firstDifference(probeMission, 1, SEEDS)).toBeNull())
describeEachMission(mission => test(title, () => expect(firstDifference(mission, 1, SEEDS)).toBeNull()))

test('detects a mission that keeps state outside the world', () => {
  const serve = probe.protocol.rules['serve']! as unknown as Rule<MissionTypes>
  const callCounts = new WeakMap<object, number>()
  const act: Rule<MissionTypes>['act'] = (self, event, rng) => {
    const times = (callCounts.get(self.memory) ?? 0) + 1
    callCounts.set(self.memory, times)
    return times === 2 ? [] : serve.act(self, event, rng)
  }
  const withHiddenState = {
    ...probeMission,
    protocol: {
      ...probeMission.protocol,
      rules: { ...probeMission.protocol.rules, serve: { ...serve, act } },
    },
  }
  expect(firstDifference(withHiddenState, 1, SEEDS)).toMatch(/^seed \d+, viaClones/)
})
