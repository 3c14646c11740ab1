import { describe, expect, test } from 'vitest'
import { watchChallenge, meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { isListed, watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { hasLiveMetrics, watchMetrics } from '#shared/analysis/recent-metrics.ts'
import { isServed } from '#shared/analysis/served.ts'
import { scoredMetricsOf, watchService } from '#shared/analysis/stars.ts'
import type { Fact, Severity } from '#shared/sim/model/facts.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import type { RoundStart } from '#shared/sim/model/types.ts'
import { partial } from '../../helpers/partial.ts'
import { factOf, violationOf } from './facts.ts'
import { createTinyMission } from './tiny-mission.ts'

const mission = createTinyMission()
const roundOf = (settings: Partial<RoundStart['settings']> = {}): RoundStart => ({
  seed: 1,
  settings: { nodes: 3, level: 'L2', ...settings },
})
const CHALLENGE = roundOf({ stage: 'challenge' })
const SLIDERS = roundOf({ level: 'L3' })
const timeouts = (count: number): Fact[] => Array.from({ length: count }, () => factOf('timer'))
const HARMLESS = [violationOf({ severity: 'liveness' }), violationOf({ values: { assumption: 'drift' } })]

function after<W extends { onFact(fact: Fact): void }>(watcher: W, facts: readonly Fact[]): W {
  for (const fact of facts) watcher.onFact(fact)
  return watcher
}

describe('meetsObjective', () => {
  test('includes both bounds', () => {
    expect([1, 2, 3, 4].map(value => meetsObjective({ objective: { atLeast: 2, atMost: 3 } }, value))).toEqual([
      false,
      true,
      true,
      false,
    ])
  })

  test('is null without a value or an objective', () => {
    expect([meetsObjective({ objective: null }, 1), meetsObjective({ objective: { atMost: 1 } }, null)]).toEqual([
      null,
      null,
    ])
  })

  test('needs no upper bound', () => expect(meetsObjective({ objective: { atLeast: 2 } }, 9)).toBe(true))
})

describe('watchChallenge', () => {
  test.each([
    [null, false],
    [1, true],
    [2, false],
  ])('compares the value %s with the goal, not with the ordinary objective', (value, isMet) => {
    expect(after(watchChallenge(mission, CHALLENGE), timeouts(value ?? 0)).outcome()).toEqual({
      objectives: [{ metric: 'timeouts', value, isMet }],
      violations: 0,
      isMet,
    })
  })

  test('is failed only by a violation that costs a star', () => {
    const watcher = after(watchChallenge(mission, CHALLENGE), [...timeouts(1), ...HARMLESS])
    expect(watcher.outcome().isMet).toBe(true)
    expect(after(watcher, [violationOf()]).outcome()).toMatchObject({ violations: 1, isMet: false })
  })

  test('needs every objective, each at the time of the last fact', () => {
    const timed = createTinyMission()
    Object.assign(timed.scoring.metrics, {
      time: { ...mission.scoring.metrics['timeouts'], value: (_state: object, nowMs: number) => nowMs },
    })
    Object.assign(timed.stages.challenge.goal, { time: { atMost: 5 } })
    expect(after(watchChallenge(timed, CHALLENGE), [factOf('timer', { atMs: 6 })]).outcome()).toMatchObject({
      objectives: [{ isMet: true }, { value: 6 }],
      isMet: false,
    })
  })
})

describe('watchService', () => {
  const served = factOf('replied', { reply: { kind: 'ok' } })
  const refused = factOf('replied', { reply: { kind: 'no' } })
  const availabilityOf = (...facts: Fact[]) => after(watchService(mission, roundOf()), facts).result().availability

  test('counts refused, expired and unreachable requests as ended but not served', () => {
    expect(availabilityOf(served, refused, factOf('expired'), factOf('unreachable'), factOf('redirected'))).toEqual({
      served: 1,
      ended: 4,
    })
  })

  test.each([
    [true, 0],
    [false, 1],
  ])('subtracts a complaint only if its request was served (%s)', (wasServed, count) => {
    expect(availabilityOf(served, factOf('complained', { wasServed }))).toEqual({ served: count, ended: 1 })
  })

  test('counts every reply as served in a mission without outcomes', () => {
    expect(isServed(partial({ workload: {} }), refused)).toBe(true)
  })

  test.each([
    [0, true],
    [2, false],
    [3, true],
  ])('misses the ordinary objective at L3 after %i timeouts: %s', (count, isMissed) => {
    expect(after(watchService(mission, SLIDERS), timeouts(count)).result().isObjectiveMissed).toBe(isMissed)
  })

  test('scores metrics only in a challenge and at L3', () => {
    expect([roundOf(), CHALLENGE, SLIDERS].map(round => scoredMetricsOf(mission, round))).toEqual([
      [],
      ['timeouts'],
      ['timeouts'],
    ])
  })
})

describe('watchMetrics', () => {
  test('forgets a fact after two minutes, in steps of five seconds', () => {
    const watcher = after(watchMetrics(mission, SLIDERS), timeouts(1))
    expect([124_999, 125_000].map(ms => watcher.valuesAt(ms).recent)).toEqual([{ timeouts: 1 }, { timeouts: 0 }])
  })

  test('counts only the violations that cost a star', () => {
    expect(after(watchMetrics(mission, SLIDERS), [violationOf(), ...HARMLESS]).valuesAt(0).violations).toBe(1)
  })

  test('withholds the values of a challenge with cards until it ends', () => {
    const watcher = after(watchMetrics(mission, CHALLENGE), timeouts(1))
    expect(watcher.valuesAt(0).recent).toEqual({})
    expect(after(watcher, [factOf('ended')]).valuesAt(0).recent).toEqual({ timeouts: 1 })
  })

  test('shows the values at L3, also in a challenge', () => {
    expect(hasLiveMetrics(mission, SLIDERS.settings)).toBe(true)
    expect(watchMetrics(mission, roundOf({ level: 'L3', stage: 'challenge' })).valuesAt(0).recent).toEqual({
      timeouts: 0,
    })
  })

  test('follows the goal of a challenge', () => {
    expect(after(watchMetrics(mission, CHALLENGE), timeouts(1)).valuesAt(0).challenge?.isMet).toBe(true)
  })
})

describe('watchCoverage', () => {
  /** Watches one invariant, which each timeout exercises. */
  function coverageAfter(facts: Fact[], pendingUntilMs: number[] = [], severity: Severity = 'severe') {
    const safe = partial<Invariant>({
      severity,
      coverage: {
        init: () => ({ exercisedCount: 0 }),
        folds: { timer: state => void state.exercisedCount++ },
        pendingUntilMs: () => pendingUntilMs,
      },
    })
    return after(watchCoverage({ ...mission, scoring: { invariants: { safe } } }, roundOf()), facts)
  }

  test.each<[string, Fact[], number[], object, boolean]>([
    ['nothing', [], [], { state: 'untried' }, false],
    ['two tests', timeouts(2), [9], { state: 'kept', times: 2 }, true],
    ['a violation', [...timeouts(2), violationOf()], [], { state: 'broken', times: 1 }, true],
    ['tests in progress', [factOf('paused')], [9, 5], { state: 'due', atMs: 5 }, false],
    ['a test that has just ended', [factOf('paused', { atMs: 5 })], [9, 5], { state: 'kept', times: 1 }, true],
    ['a test without a known end', [], [Infinity], { state: 'due', atMs: null }, false],
    ['a test that outlasts the round', [factOf('ended')], [5], { state: 'due', atMs: null }, false],
  ])('gives the outcome after %s', (_title, facts, pending, outcome, isExercised) => {
    const watcher = coverageAfter(facts, pending)
    expect([watcher.outcomeOf('safe'), watcher.isSafetyExercised()]).toEqual([outcome, isExercised])
  })

  test('does not take liveness for safety', () => {
    expect(coverageAfter(timeouts(1), [], 'liveness').isSafetyExercised()).toBe(false)
  })

  test('lists the invariant of a start position only once it is exercised', () => {
    expect([
      isListed({}, { state: 'untried' }),
      isListed({ position: 'p' }, { state: 'untried' }),
      isListed({ position: 'p' }, { state: 'kept', times: 1 }),
    ]).toEqual([true, false, true])
  })
})
