import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { headlessRoundSettings } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { FaultRegistry } from '#shared/sim/model/fault.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { describeEachMission, thresholds } from '../../../helpers/missions.ts'
import { playTestRound } from '../../missions/test-rounds.ts'

/** The outcome drawn for a message on sending, and the faults that were active on its link. */
interface MessageOutcome {
  faults: string
  arrivals: string
  atMs: SimMs
  timeDependent: boolean
  loadDependent: boolean
}

/** Returns a sink for the facts of a round, and the maps that it fills. */
function watchOutcomes() {
  const outcomes = new Map<string, MessageOutcome>()
  const deliveries = new Map<string, SimMs>()
  const active = new Map<string, Set<string>>()
  /** Faults whose effect depends on the send time, and (below) on the other traffic on the link. */
  const timeDependent = new Set<string>()
  const loadDependent = new Set<string>()
  const sink = (fact: Fact): void => {
    if (fact.kind === 'fault-started' && (fact.type === 'burst-loss' || fact.type === 'latency'))
      timeDependent.add(fact.fault)
    if (fact.kind === 'fault-started' && fact.type === 'rate') loadDependent.add(fact.fault)
    if (fact.kind === 'fault-started' || fact.kind === 'fault-toggled')
      active.set(fact.fault, new Set(fact.links.map(([from, to]) => `${from}>${to}`)))
    else if (fact.kind === 'fault-ended') active.delete(fact.fault)
    else if (fact.kind === 'delivered') deliveries.set(`${fact.message} ${fact.copy} at ${fact.atMs}`, fact.atMs)
    else if (fact.kind === 'sent') {
      const link = `${fact.node}>${fact.to}`
      const activeIds = [...active].filter(([, links]) => links.has(link)).map(([id]) => id)
      outcomes.set(fact.message, {
        faults: activeIds.join(' '),
        arrivals: fact.arrivals.join(' '),
        atMs: fact.atMs,
        timeDependent: activeIds.some(id => timeDependent.has(id)),
        loadDependent: activeIds.some(id => loadDependent.has(id)),
      })
    }
  }
  return { sink, outcomes, deliveries }
}

/** Plays a round under its plan's faults. */
function playOriginal(mission: Mission, plan: HeadlessOptions) {
  const { sink, ...watched } = watchOutcomes()
  return { ...watched, inputs: playTestRound(mission, plan, sink).inputs }
}

function outcomesOf(
  mission: Mission,
  plan: HeadlessOptions,
  inputs: readonly Input[],
  registry: FaultRegistry = faults,
) {
  const { sink, outcomes, deliveries } = watchOutcomes()
  const sim = startSimulation(
    { mission, faults: registry, sink, skipDigest: true },
    plan.seed,
    headlessRoundSettings(mission, plan),
  )
  for (const input of inputs) sim.submit(input)
  return { outcomes, deliveries }
}

const SEEDS = sampleSize({ test: 8, soak: 20 })
const COMPARED_MIN = 125 * SEEDS

/**
 * Removes one fault from each of many rounds. `changed` lists the messages that it did not affect but whose outcome
 * changed.
 */
function compareWithoutOneFault(
  mission: Mission,
  createRegistry?: () => FaultRegistry,
): { changed: string[]; compared: number; unchangedShare: number } {
  const changed: string[] = []
  let compared = 0
  let unchanged = 0
  let all = 0
  // A mission with little traffic needs more rounds for the same number of messages.
  for (let seed = 1; seed <= (compared > COMPARED_MIN ? SEEDS : 4 * SEEDS); seed++) {
    const plan: HeadlessOptions = {
      seed,
      nodes: mission.setup.nodes.defaultCount,
      durationMs: 240_000,
      rules: 'good',
      chaos: 'random',
      skipDigest: true,
    }
    const { inputs, ...played } = playOriginal(mission, plan)
    const removed = inputs.find((input, n) => input.kind === 'fault' && n >= 2)
    if (removed === undefined || removed.kind !== 'fault') continue
    const original = createRegistry === undefined ? played : outcomesOf(mission, plan, inputs, createRegistry())
    const without = outcomesOf(
      mission,
      plan,
      inputs.filter(input => input !== removed),
      createRegistry?.(),
    )
    for (const [message, outcome] of original.outcomes) {
      const other = without.outcomes.get(message)
      // Compare only messages that met the same faults in both runs, not including the removed one.
      if (other === undefined || other.faults !== outcome.faults || outcome.faults.split(' ').includes(removed.id))
        continue
      // Under a time-dependent fault, a message sent at another time may have another outcome.
      if (outcome.timeDependent && other.atMs !== outcome.atMs) continue
      // What a rate limit drops depends on the other traffic.
      if (outcome.loadDependent) continue
      compared++
      if (other.arrivals !== outcome.arrivals) changed.push(`seed ${seed} without ${removed.id}: ${message}`)
    }
    for (const [delivery, atMs] of original.deliveries) {
      if (atMs < removed.atMs) continue
      all++
      if (without.deliveries.has(delivery)) unchanged++
    }
  }
  return { changed, compared, unchangedShare: unchanged / all }
}

/** Returns faults that add a delay based on the number of earlier calls, as draws from one sequential stream would. */
function sequentialDrawRegistry(): FaultRegistry {
  let calls = 0
  return Object.fromEntries(
    Object.entries(faults as FaultRegistry).map(([id, fault]) => [
      id,
      fault.link === undefined
        ? fault
        : {
            ...fault,
            link: (...args) => {
              const effect = fault.link?.(...args) ?? null
              return effect === null ? null : { ...effect, latency: { shape: 'constant', ms: 1 + (calls++ % 997) } }
            },
          },
    ]),
  )
}

describeEachMission(mission => {
  test('removing a fault does not change the outcome of messages that it did not affect', () => {
    const { changed, compared, unchangedShare } = compareWithoutOneFault(mission)
    expect(changed).toEqual([])
    expect(compared).toBeGreaterThan(COMPARED_MIN)
    // A sequential stream of random numbers would leave almost no later message unchanged.
    expect(unchangedShare).toBeGreaterThan(thresholds.unchangedMessageShareMin(mission.id))
  })

  test('a fault that affects no link changes no delivery', () => {
    const plan: HeadlessOptions = {
      seed: 5,
      nodes: mission.setup.nodes.defaultCount,
      durationMs: 120_000,
      rules: 'good',
      chaos: 'default',
    }
    const { inputs, deliveries } = playOriginal(mission, plan)
    const idle: Input = {
      kind: 'fault',
      atMs: 0,
      id: 'idle',
      type: 'latency',
      params: { from: ['A'], to: ['A'], extraMs: 5_000, spreadMs: 0, share: 100, shape: 'constant', correlation: 0 },
      durationMs: null,
    }
    expect([...outcomesOf(mission, plan, [idle, ...inputs]).deliveries]).toEqual([...deliveries])
  })
})

test('the check detects faults that draw from a sequential stream', () =>
  expect(compareWithoutOneFault(missions['election']!, sequentialDrawRegistry).changed.length).toBeGreaterThan(0))
