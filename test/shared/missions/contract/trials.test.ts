import { describe, expect, test } from 'vitest'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import type { CoverageWatcher } from '#shared/analysis/invariant-coverage.ts'
import { exercisedByEach } from '#shared/invariants/common/coverage.ts'
import { playRound, roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { withStrategy } from '../../analysis/strategies.ts'
import { wrongPlan } from './misconceptions.ts'
import { nodesFor } from './rounds.ts'
import { thresholds } from '../../../missions.ts'

/** Rounds of each kind. Only a few have a deposed leader that could be mistaken for the current one. */
const NIGHTS = sampleSize({ test: 8, soak: 500 })
/** Rounds of each misconception. In the fast tier, misconceptions.test.ts checks this on the rounds that it plays. */
const WRONG_NIGHTS = sampleSize({ test: 1, soak: 500 })
const NIGHT_MS = 300_000

const testedMissions = Object.values(missions) as Mission[]
const election = missions['election'] as Mission

/** Plays a round with a coverage watcher. Calls `onViolation` before the watcher receives the violation. */
function watched(
  mission: Mission,
  plan: HeadlessOptions,
  onViolation: (invariant: string, trials: CoverageWatcher) => void = () => {},
): CoverageWatcher {
  const trials = watchCoverage(mission, roundStartOf(plan))
  playRound(mission, plan, fact => {
    if (fact.kind === 'breached') onViolation(fact.claim, trials)
    trials.onFact(fact)
  })
  return trials
}

/** Returns the invariants that a misconception violated before anything exercised them. */
const brokeUntried = (mission: Mission): string[] =>
  Object.keys(mission.misconceptions).flatMap(rules =>
    seedsUpTo(WRONG_NIGHTS).flatMap(seed => {
      const found: string[] = []
      const plan = wrongPlan(mission, rules, seed)
      watched(mission, plan, (invariant, trials) => {
        if (trials.outcomeOf(invariant, 0).state === 'untried') found.push(`${invariant}: ${rules}, seed ${seed}`)
      })
      return found
    }),
  )

const needsKeys = ({ id }: Mission, invariant: string, level: 'L0' | 'L2'): boolean =>
  level === 'L0' || !thresholds.invariantsHeldWithoutStudents(id).includes(invariant)

/** Returns the invariants, and the safety results, that are wrongly credited to a cluster of idle students. */
const keptAsleep = (mission: Mission): string[] =>
  (['L0', 'L2'] as const).flatMap(level =>
    seedsUpTo(NIGHTS).flatMap(seed => {
      const chaos = (['default', 'random', 'none'] as const)[seed % 3] ?? 'none'
      const plan: HeadlessOptions = {
        seed,
        nodes: nodesFor(mission, seed),
        durationMs: NIGHT_MS,
        rules: 'good',
        chaos,
        level,
      }
      const trials = watched(withStrategy(mission, 'idle', level), plan)
      const states = Object.keys(mission.invariants).map(invariant => ({
        invariant,
        ...trials.outcomeOf(invariant, NIGHT_MS),
      }))
      const isUnsafe = states.some(
        ({ invariant, state }) => state === 'broken' && mission.invariants[invariant]?.severity !== 'liveness',
      )
      return [
        ...states.flatMap(({ invariant, state }) =>
          state === 'kept' && needsKeys(mission, invariant, level) ? [`${invariant}: ${level}, seed ${seed}`] : [],
        ),
        ...(trials.isSafetyExercised() === isUnsafe ? [] : [`safety: ${level}, seed ${seed}`]),
      ]
    }),
  )

/** Returns the invariants that correct bots never both exercise and satisfy under the mission's fault plan. */
function neverTried(mission: Mission): string[] {
  const nights = seedsUpTo(NIGHTS).map(seed =>
    watched(mission, {
      seed,
      nodes: mission.nodes.defaultCount,
      durationMs: NIGHT_MS,
      rules: 'good',
      chaos: 'default',
    }),
  )
  return Object.keys(mission.invariants).filter(invariant =>
    nights.every(trials => trials.outcomeOf(invariant, NIGHT_MS).state !== 'kept'),
  )
}

/** Plays a fixed round and returns its facts and digest. */
function leftBy(mission: Mission): { facts: Fact[]; digest: string } {
  const facts: Fact[] = []
  const plan: HeadlessOptions = { seed: 1, nodes: 5, durationMs: NIGHT_MS, rules: 'good', chaos: 'default' }
  const { sim } = playRound(mission, plan, fact => facts.push(fact))
  return { facts, digest: sim.digest() }
}

/** Returns the mission with one invariant modified. */
const withInvariant = (mission: Mission, id: string, change: Partial<Invariant>): Mission => ({
  ...mission,
  invariants: { ...mission.invariants, [id]: { ...(mission.invariants[id] as Invariant), ...change } },
})

describe.each(testedMissions.map(one => [one.id, one] as const))('%s', (_id, mission) => {
  if (WRONG_NIGHTS > 1)
    test('an invariant is exercised before a misconception violates it', () =>
      expect(brokeUntried(mission)).toEqual([]))
  test('idle students get no credit for invariants that need their actions', () =>
    expect(keptAsleep(mission)).toEqual([]))
  test("correct bots exercise every invariant under the mission's fault plan", () =>
    expect(neverTried(mission), 'invariants that correct bots never both exercised and kept').toEqual([]))
  test('the simulation never evaluates coverage, and coverage changes no fact', () => {
    const { facts, digest } = leftBy(mission)
    const before = JSON.stringify(facts)
    const never = (): never => {
      throw new Error('the simulation looked at trials')
    }
    const invariants = Object.entries(mission.invariants).map(([id, invariant]) => [
      id,
      { ...invariant, coverage: { init: never, folds: { sent: never, acted: never }, open: never } },
    ])
    const alone = leftBy({ ...mission, invariants: Object.fromEntries(invariants) as Mission['invariants'] })
    expect(alone.digest).toBe(digest)
    const trials = watchCoverage(mission, roundStartOf({ seed: 1, nodes: 5 }))
    for (const fact of facts) trials.onFact(fact)
    expect(JSON.stringify(facts)).toBe(before)
    expect(JSON.stringify(alone.facts)).toBe(before)
  })
})

describe('the same number of rounds detects', () => {
  test('an invariant that nothing exercises', () => {
    const silent = withInvariant(election, 'quorum-to-lead', { coverage: exercisedByEach({}) })
    expect(brokeUntried(silent).join()).toContain('quorum-to-lead: eager')
    expect(neverTried(silent)).toEqual(['quorum-to-lead'])
  })
  test('an invariant that unanswered requests or timers alone exercise', () => {
    const asking = withInvariant(election, 'no-stale-serve', {
      coverage: exercisedByEach({ requested: ({ node }) => node }),
    })
    expect(keptAsleep(asking).join()).toContain('no-stale-serve: L2')
    const ageing = withInvariant(election, 'one-vote', { coverage: exercisedByEach({ timer: ({ node }) => node }) })
    expect(keptAsleep(ageing).join()).toContain('one-vote: L2')
  })
  test('an invariant that reports its coverage as facts', () => {
    const telling = withInvariant(election, 'one-vote', {
      folds: { sent: (_state, fact, judge) => judge.reportViolation(String(fact.n), [fact.n], {}) },
    })
    expect(leftBy(telling).digest).not.toBe(leftBy(election).digest)
  })
})
