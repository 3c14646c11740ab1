import { describe, expect, test } from 'vitest'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { isListed, watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { isServed } from '#shared/analysis/served.ts'
import { watchAvailability } from '#shared/analysis/served.ts'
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
const timeouts = (count: number): Fact[] => Array.from({ length: count }, () => factOf('timer'))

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

describe('watchAvailability', () => {
  const served = factOf('replied', { reply: { kind: 'ok' } })
  const refused = factOf('replied', { reply: { kind: 'no' } })
  const availabilityOf = (...facts: Fact[]) => after(watchAvailability(mission), facts).result()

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

  test('leaves a liveness property undecided until its last deadline or the end of the round', () => {
    const stateAfter = (...facts: Fact[]) =>
      coverageAfter([...timeouts(1), ...facts], [9], 'liveness').outcomeOf('safe').state
    expect([stateAfter(), stateAfter(factOf('paused', { atMs: 9 })), stateAfter(factOf('ended'))]).toEqual([
      'due',
      'kept',
      'kept',
    ])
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
