import { describe, expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { DEFAULT_FAULT_LIMITS } from '#shared/missions/kit/defaults.ts'
import { textsIn as cardsIn } from '#text/lesson/cards'
import { textsIn as missionNamesIn } from '#text/lesson/topics'
import { sampleSize, seedsUpTo } from '../../helpers/sample-sizes.ts'
import { correctRulesPlan, missionOf } from '../missions/contract/rounds.ts'

/** Checks the statements of the card `compared` by running the missions. */

const COLUMNS = ['quorum-store', 'paxos', 'replicated-log', 'election', 'lease'] as const
const ROUNDS = sampleSize({ test: 3, soak: 10 })

const planOf = (steps: readonly PlanStep[]): FaultPlan => ({
  format: PLAN_FORMAT,
  title: 'Trial',
  missionId: null,
  seed: 1,
  steps,
})

/** Returns the invariants that correct bots violate in the given number of rounds. */
function violatedInvariants(mission: Mission, rounds: number, chaos: FaultPlan | 'random'): string[] {
  const invariants = new Set<string>()
  for (const seed of seedsUpTo(rounds))
    playHeadlessRound(mission, { ...correctRulesPlan(mission, seed), chaos }, fact => {
      if (fact.kind === 'violated') invariants.add(fact.invariant)
    })
  return [...invariants].toSorted()
}

test('the columns have the names of their topics', () => {
  expect(getConceptCard('compared').table?.columns).toEqual(COLUMNS.map(id => missionNamesIn('en')[id].name))
  expect(getConceptCard('compared', cardsIn('es')).table?.columns).toEqual(
    COLUMNS.map(id => missionNamesIn('es')[id].name),
  )
})

describe('with clocks that jump and drift', { tags: 'slow' }, () => {
  const withClockFaults = (id: string): Mission => ({
    ...missionOf(id),
    faults: {
      ...missionOf(id).faults,
      allowsClockFaults: true,
      randomLimits: {
        partition: DEFAULT_FAULT_LIMITS.partition,
        latency: DEFAULT_FAULT_LIMITS.latency,
        'clock-bump': { params: { byMs: [-60_000, 60_000] } },
        'clock-drift': { durationMs: [30_000, 120_000], params: { msPerSecond: [-300, 300] } },
      },
    },
  })

  test.each(COLUMNS.slice(0, 3))('%s stays safe', id =>
    expect(violatedInvariants(withClockFaults(id), ROUNDS, 'random')).toEqual([]),
  )

  test('two workers hold a lease at once, but fencing tokens protect the file', () =>
    expect(violatedInvariants(withClockFaults('lease'), 20, 'random')).toEqual(['one-holder']))

  test('a partitioned leader whose clock is set back serves stale requests, but election safety holds', () => {
    const onLeader = { do: 'fault', atMs: 90_000, when: { kind: 'leader', forMs: 0 } } as const
    const partition: PlanStep = {
      ...onLeader,
      id: 'cut',
      type: 'partition',
      params: { side: ['leader'] },
      durationMs: 90_000,
    }
    const clockSetBack: PlanStep = {
      ...onLeader,
      id: 'back',
      type: 'clock-bump',
      params: { nodes: ['leader'], byMs: -60_000 },
      durationMs: null,
    }
    expect(violatedInvariants(withClockFaults('election'), 3, planOf([partition]))).toEqual([])
    expect(violatedInvariants(withClockFaults('election'), 3, planOf([partition, clockSetBack]))).toEqual([
      'no-stale-serve',
    ])
  })
})

test.each(COLUMNS)('%s stays safe when each message takes a minute', { tags: 'slow' }, id => {
  const params = {
    from: ['all'],
    to: ['all'],
    extraMs: 30_000,
    spreadMs: 0,
    share: 100,
    shape: 'constant',
    correlation: 0,
  }
  // A single fault cannot add a full minute, so use two.
  const steps = ['one', 'two'].map(
    name => ({ id: name, do: 'fault', atMs: 60_000, type: 'latency', params, durationMs: 400_000 }) as const,
  )
  expect(violatedInvariants(missionOf(id), ROUNDS, planOf(steps))).toEqual([])
})
