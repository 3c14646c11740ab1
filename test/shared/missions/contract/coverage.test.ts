import { describe, expect, test } from 'vitest'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { exercisedByEach } from '#shared/invariants/common/extractors.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { runMission } from '../../invariants/missions.ts'
import { findCreditedWhileIdle, findNeverExercised } from './coverage.contract.ts'
import { findUnexercised } from './misconceptions.contract.ts'
import { misconceptionPlan } from './misconceptions.ts'
import { playTestRound } from '../test-rounds.ts'

const election = missions['election'] as Mission

/** Returns the invariants that a misconception violated before anything exercised them. */
const findUnexercisedViolations = (mission: Mission): string[] =>
  Object.keys(mission.protocol.misconceptions).flatMap(rules => {
    const plan = misconceptionPlan(mission, rules, 1)
    return findUnexercised(mission, plan, runMission(mission, plan)).map(id => `${id}: ${rules}`)
  })

/** Plays a fixed round and returns its facts and digest. */
function playAndDigest(mission: Mission): { facts: Fact[]; digest: string } {
  const facts: Fact[] = []
  const plan: HeadlessOptions = { seed: 1, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'default' }
  const { sim } = playTestRound(mission, plan, fact => facts.push(fact))
  return { facts, digest: sim.digest() }
}

/** Returns the mission with one invariant modified. */
const withInvariant = (mission: Mission, id: string, overrides: Partial<Invariant>): Mission => ({
  ...mission,
  scoring: {
    ...mission.scoring,
    invariants: {
      ...mission.scoring.invariants,
      [id]: { ...(mission.scoring.invariants[id] as Invariant), ...overrides },
    },
  },
})

test('the simulation never evaluates coverage, and coverage changes no fact', () => {
  const { facts, digest } = playAndDigest(election)
  const before = JSON.stringify(facts)
  const fail = (): never => {
    throw new Error('the simulation looked at trials')
  }
  const invariants = Object.entries(election.scoring.invariants).map(([id, invariant]) => [
    id,
    { ...invariant, coverage: { init: fail, folds: { sent: fail, acted: fail }, open: fail } },
  ])
  const withoutCoverage = playAndDigest({
    ...election,
    scoring: { ...election.scoring, invariants: Object.fromEntries(invariants) as Mission['scoring']['invariants'] },
  })
  expect(withoutCoverage.digest).toBe(digest)
  const coverage = watchCoverage(election, roundStartOf({ seed: 1, nodes: 5 }))
  for (const fact of facts) coverage.onFact(fact)
  expect(JSON.stringify(facts)).toBe(before)
  expect(JSON.stringify(withoutCoverage.facts)).toBe(before)
})

describe('the same number of rounds detects', () => {
  test('an invariant that nothing exercises', () => {
    const neverExercised = withInvariant(election, 'quorum-to-lead', { coverage: exercisedByEach({}) })
    expect(findUnexercisedViolations(neverExercised).join()).toContain('quorum-to-lead: eager')
    expect(findNeverExercised(neverExercised)).toEqual(['quorum-to-lead'])
  })
  test('an invariant that unanswered requests or timers alone exercise', () => {
    const exercisedByRequests = withInvariant(election, 'no-stale-serve', {
      coverage: exercisedByEach({ requested: ({ node }) => node }),
    })
    expect(findCreditedWhileIdle(exercisedByRequests).join()).toContain('no-stale-serve: L2')
    const exercisedByTimers = withInvariant(election, 'one-vote', {
      coverage: exercisedByEach({ timer: ({ node }) => node }),
    })
    expect(findCreditedWhileIdle(exercisedByTimers).join()).toContain('one-vote: L2')
  })
  test('an invariant that reports its coverage as facts', () => {
    const reportingMission = withInvariant(election, 'one-vote', {
      folds: { sent: (_state, fact, checker) => checker.reportViolation(String(fact.n), [fact.n], {}) },
    })
    expect(playAndDigest(reportingMission).digest).not.toBe(playAndDigest(election).digest)
  })
})
