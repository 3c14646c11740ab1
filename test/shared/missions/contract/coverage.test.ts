import { describe, expect, test } from 'vitest'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import type { CoverageWatcher } from '#shared/analysis/invariant-coverage.ts'
import { exercisedByEach } from '#shared/invariants/common/extractors.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { withStrategy } from '../../analysis/strategies.ts'
import { runMission } from '../../invariants/missions.ts'
import { findUnexercised } from './misconceptions.contract.ts'
import { misconceptionPlan } from './misconceptions.ts'
import { nodeCountForSeed } from './rounds.ts'
import { describeEachMission, thresholds } from '../../../helpers/missions.ts'
import { playTestRound } from '../test-rounds.ts'

/** Rounds of each kind. Only a few have a deposed leader that could be mistaken for the current one. */
const ROUNDS = sampleSize({ test: 8, soak: 500 })
/** Rounds of each misconception. In the gate, the contract checks this on the rounds that it shares. */
const MISCONCEPTION_ROUNDS = sampleSize({ test: 1, soak: 500 })
const ROUND_MS = 300_000

const election = missions['election'] as Mission

function playWithCoverage(mission: Mission, plan: HeadlessOptions): CoverageWatcher {
  const coverage = watchCoverage(mission, roundStartOf(plan))
  playTestRound(mission, { ...plan, skipDigest: true }, fact => coverage.onFact(fact))
  return coverage
}

/** Returns the invariants that a misconception violated before anything exercised them. */
const findUnexercisedViolations = (mission: Mission): string[] =>
  Object.keys(mission.protocol.misconceptions).flatMap(rules =>
    seedsUpTo(MISCONCEPTION_ROUNDS).flatMap(seed => {
      const plan = misconceptionPlan(mission, rules, seed)
      return findUnexercised(mission, plan, runMission(mission, plan)).map(id => `${id}: ${rules}, seed ${seed}`)
    }),
  )

const needsStudentAction = ({ id }: Mission, invariant: string, level: 'L0' | 'L2'): boolean =>
  level === 'L0' || !thresholds.invariantsHeldWithoutStudents(id).includes(invariant)

/** Returns the invariants, and the safety results, that are wrongly credited to a cluster of idle students. */
const findCreditedWhileIdle = (mission: Mission): string[] =>
  (['L0', 'L2'] as const).flatMap(level =>
    seedsUpTo(ROUNDS).flatMap(seed => {
      const chaos = (['default', 'random', 'none'] as const)[seed % 3] ?? 'none'
      const plan: HeadlessOptions = {
        seed,
        nodes: nodeCountForSeed(mission, seed),
        durationMs: ROUND_MS,
        rules: 'good',
        chaos,
        level,
      }
      const coverage = playWithCoverage(withStrategy(mission, 'idle', level), plan)
      const states = Object.keys(mission.scoring.invariants).map(invariant => ({
        invariant,
        ...coverage.outcomeOf(invariant, ROUND_MS),
      }))
      // Only a violation, or an invariant that automatic rules uphold, may exercise safety.
      const expectsSafetyResult = states.some(
        ({ invariant, state }) =>
          mission.scoring.invariants[invariant]?.severity !== 'liveness' &&
          (state === 'broken' || (state === 'kept' && !needsStudentAction(mission, invariant, level))),
      )
      return [
        ...states.flatMap(({ invariant, state }) =>
          state === 'kept' && needsStudentAction(mission, invariant, level)
            ? [`${invariant}: ${level}, seed ${seed}`]
            : [],
        ),
        ...(coverage.isSafetyExercised() === expectsSafetyResult ? [] : [`safety: ${level}, seed ${seed}`]),
      ]
    }),
  )

/**
 * Returns the invariants that correct bots never both exercise and satisfy under the mission's fault plan. One that
 * belongs to a start position must be exercised there, but may be violated, because a position may break an assumption.
 */
function findNeverExercised(mission: Mission): string[] {
  const play = (seed: number, position?: string): CoverageWatcher =>
    playWithCoverage(mission, {
      seed,
      nodes: findStartPosition(mission, position)?.nodes ?? mission.setup.nodes.defaultCount,
      durationMs: ROUND_MS,
      rules: 'good',
      chaos: 'default',
      ...(position !== undefined && { position }),
    })
  const coverageOf = memoize(play)
  return Object.entries(mission.scoring.invariants)
    .filter(([id, { position }]) =>
      position === undefined
        ? seedsUpTo(ROUNDS).every(seed => coverageOf(seed).outcomeOf(id, ROUND_MS).state !== 'kept')
        : play(1, position).outcomeOf(id, ROUND_MS).state === 'untried',
    )
    .map(([id]) => id)
}

/** Plays a fixed round and returns its facts and digest. */
function playAndDigest(mission: Mission): { facts: Fact[]; digest: string } {
  const facts: Fact[] = []
  const plan: HeadlessOptions = { seed: 1, nodes: 5, durationMs: ROUND_MS, rules: 'good', chaos: 'default' }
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

describeEachMission(mission => {
  if (MISCONCEPTION_ROUNDS > 1)
    test('an invariant is exercised before a misconception violates it', () =>
      expect(findUnexercisedViolations(mission)).toEqual([]))
  test('idle students get no credit for invariants that need their actions', () =>
    expect(findCreditedWhileIdle(mission)).toEqual([]))
  test("correct bots exercise every invariant under the mission's fault plan", () =>
    expect(findNeverExercised(mission), 'invariants that correct bots never both exercised and kept').toEqual([]))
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
