// What every mission must satisfy when correct bots play it, and when students press its buttons at random.

import { deepStrictEqual } from 'node:assert/strict'
import { expect, test } from 'vitest'
import { unpackFacts } from '#shared/recording/packed-facts.ts'
import { cloneJson } from '#shared/util/json.ts'
import type { Mission, Rule } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { MissionTypes, Seed, Self } from '#shared/sim/model/types.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { runMission } from '../../invariants/missions.ts'
import { packFacts } from '../../recording/pack-facts.ts'
import { playFuzzed } from '../../sim/fuzz.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { ADVERSARY_SEEDS, expectSafeAgainstAdversary } from './adversary/adversary.ts'
import { misconceptionPlan } from './misconceptions.ts'
import { FUZZED_ROUNDS, fuzzLegalActions } from './random-actions.ts'
import type { RoundSet } from './round-set.ts'
import {
  correctRulesPlan,
  formatViolation,
  linearizabilityOf,
  metricsWithBounds,
  playChecked,
  reproCommand,
} from './rounds.ts'
import type { RoundOutcome } from './rounds.ts'

const RANDOM_FAULT_ROUNDS = sampleSize({ test: 12, soak: 50 })
/** The rounds of random faults that are checked for more than safety and liveness. */
const INSPECTED_SEEDS = seedsUpTo(sampleSize({ test: 12, soak: 30 }))

/**
 * Fails on any violation in the rounds that `play` returns, or if a metric exceeds its percentile bounds. A metric
 * without a value counts as infinite.
 */
export function expectSafeAndLive(
  mission: Mission,
  play: (seed: Seed) => Pick<RoundOutcome, 'plan' | 'violations' | 'metrics'>,
): void {
  const { id } = mission
  const boundedMetrics = metricsWithBounds(mission)
  // Every mission needs a bounded recovery metric, because doing nothing is trivially safe.
  expect(boundedMetrics.map(([name]) => name)).not.toEqual([])
  const values = new Map<string, { seed: Seed; value: number }[]>(boundedMetrics.map(([name]) => [name, []]))
  for (const seed of seedsUpTo(RANDOM_FAULT_ROUNDS)) {
    const { plan, violations, metrics } = play(seed)
    if (violations.length > 0)
      throw new Error(
        `${violations.map(violation => formatViolation(id, violation)).join('\n')}\nRepeat: ${reproCommand(id, plan)}`,
      )
    for (const [name, samples] of values) samples.push({ seed, value: metrics[name] ?? Infinity })
  }
  for (const [name, { title, percentileBounds = {} }] of boundedMetrics) {
    for (const [key, atMost] of Object.entries(percentileBounds)) {
      const percent = Number(key)
      const samples = values.get(name) ?? []
      const exceeding = samples.filter(({ value }) => value > atMost)
      const allowed = Math.floor((samples.length * (100 - percent)) / 100)
      const first = exceeding[0]
      if (first === undefined || exceeding.length <= allowed) continue
      expect.fail(
        `${title}: more than ${atMost} in ${exceeding.length} of ${samples.length} rounds; ${allowed} may. ` +
          `The first one: ${first.value}. Repeat: ${reproCommand(id, play(first.seed).plan)}`,
      )
    }
  }
}

/** Returns the mission with rules that report each of their decisions, with the mistake that `judge` finds or null. */
function withJudgedRules(mission: Mission, report: (mistake: Mistake | null) => void): Mission {
  const judged = (rule: Rule<MissionTypes>): Rule<MissionTypes> => ({
    ...rule,
    act(self, event, rng) {
      const actions = rule.act(self, event, rng)
      if (rule.category === 'decision')
        for (const action of actions) report(mission.protocol.judge(self, event, action))
      return actions
    },
  })
  const rules = Object.fromEntries(Object.entries(mission.protocol.rules).map(([id, rule]) => [id, judged(rule)]))
  return { ...mission, protocol: { ...mission.protocol, rules } }
}

/**
 * Plays correct bots under random faults, and returns only what the tests read. Retaining all facts of these long
 * rounds would slow down every garbage collection.
 */
function playRandomFaults(mission: Mission, seed: Seed) {
  const verdicts: (Mistake | null)[] = []
  const judged = withJudgedRules(mission, verdict => verdicts.push(verdict))
  const { facts, ...round } = playChecked(mission.id, correctRulesPlan(mission, seed), judged)
  const promisesLinearizability = mission.workload.guarantee === 'linearizable'
  return {
    ...round,
    verdicts,
    faultFacts: facts.filter(({ kind }) => kind === 'fault-started' || kind === 'fault-refused'),
    linearizability: promisesLinearizability ? linearizabilityOf(mission, { ...round, facts }) : null,
  }
}

/** Declares the tests of a mission's correct rules and of its actions. */
export function botsContract(mission: Mission, rounds: RoundSet): void {
  const randomFaults = memoize((seed: Seed) => playRandomFaults(mission, seed))

  test(`correct bots violate no invariant and recover in time in ${RANDOM_FAULT_ROUNDS} rounds of random faults`, () =>
    expectSafeAndLive(mission, randomFaults))

  test('correct bots violate no invariant against an omniscient adversary', () =>
    expectSafeAgainstAdversary(mission.id, ADVERSARY_SEEDS))

  test('`judge` allows every decision of a correct bot', () => {
    const verdicts = INSPECTED_SEEDS.slice(0, 30).flatMap(seed =>
      randomFaults(seed).verdicts.map(mistake => ({ seed, mistake })),
    )
    expect(verdicts.filter(({ mistake }) => mistake !== null)).toEqual([])
    expect(verdicts.length).toBeGreaterThan(200)
  })

  test('every random fault starts, and none is active after the halt', () => {
    for (const seed of INSPECTED_SEEDS) {
      const { faultFacts, inputs, world } = randomFaults(seed)
      const planned = inputs.flatMap(input => (input.kind === 'fault' ? [input.id] : []))
      expect(faultFacts.flatMap(fact => (fact.kind === 'fault-started' ? [fact.fault] : []))).toEqual(planned)
      expect(faultFacts.filter(fact => fact.kind === 'fault-refused')).toEqual([])
      expect(world.faults).toEqual([])
      expect(world.nodes.every(node => node.isUp && node.pausedAtMs === null)).toBe(true)
    }
  })

  // The invariants watch the protocol, and may all hold while clients see something impossible.
  if (mission.workload.guarantee === 'linearizable')
    test('correct bots give linearizable histories', () => {
      for (const seed of INSPECTED_SEEDS)
        expect(randomFaults(seed).linearizability, `random faults, seed ${seed}`).toBe('fine')
      for (const plan of [2, 4, 6].map(seed => misconceptionPlan(mission, 'good', seed)))
        expect(linearizabilityOf(mission, rounds.bots(plan)), reproCommand(mission.id, plan)).toBe('fine')
    })

  test('the facts survive packing and JSON', () => {
    const { facts } = rounds.bots(misconceptionPlan(mission, 'good', 1))
    // There are thousands of facts, and `expect` would take several times as long.
    deepStrictEqual(unpackFacts(JSON.parse(JSON.stringify(packFacts(facts)))), cloneJson(facts))
  })

  test('the mission has the same facts in Spanish', () => {
    for (const seed of seedsUpTo(sampleSize({ test: 1, soak: 2 }))) {
      const plan = misconceptionPlan(mission, 'good', seed)
      deepStrictEqual(runMission(spanishMissions[mission.id]!, plan).facts, rounds.bots(plan).facts)
    }
  })

  test(`${FUZZED_ROUNDS} rounds of random legal actions neither throw nor violate the simulation model`, () =>
    fuzzLegalActions(mission, 1, FUZZED_ROUNDS))

  test('a node shows at most six buttons at once, each with a distinct label', () => {
    const actions = Object.entries(mission.protocol.actions)
    const buttons = (self: Self): string[] =>
      actions
        .filter(([, spec]) => !('message' in spec.fields) && !('request' in spec.fields) && spec.isOffered(self, null))
        .map(([, spec]) => spec.label(self))
    let max = 0
    for (let seed = 1; seed <= sampleSize({ test: 6, soak: 12 }); seed++) {
      playFuzzed(
        mission,
        seed,
        {
          nodes: mission.setup.nodes.min,
          durationMs: 60_000,
          gapMsMax: 800,
          actions: 'legal',
          faults: true,
          level: 'L0',
        },
        sim => fact => {
          const node = sim.world.nodes.find(item => item.self.id === fact.node)
          if (node === undefined || !node.isUp) return
          const labels = buttons(node.self)
          max = Math.max(max, labels.length)
          if (new Set(labels).size !== labels.length || labels.includes(''))
            throw new Error(`buttons of ${node.self.id}: ${labels.join(', ')}`)
          for (const message of node.self.inbox) {
            const cards = actions.filter(([, spec]) => 'message' in spec.fields && spec.isOffered(node.self, message))
            if (cards.length > 3)
              throw new Error(`too many choices on a card: ${cards.map(([kind]) => kind).join(', ')}`)
          }
        },
      )
    }
    expect(max).toBeGreaterThan(0)
    expect(max).toBeLessThanOrEqual(6)
  })
}
