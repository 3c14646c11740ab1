import { describe, expect, test } from 'vitest'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { exercisedByEach } from '#shared/invariants/common/extractors.ts'
import { missions } from '#shared/missions/index.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { runMission } from '../../invariants/missions.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { findContractErrors, findTranslationError } from './misconceptions.contract.ts'
import { misconceptionPlans } from './round-set.ts'

describe('the same number of rounds detects', () => {
  const election = missions['election']!

  test('an invariant that omits the first fact of its witnesses', () => {
    const forgetful = (invariant: Invariant): Invariant => ({
      ...invariant,
      folds: Object.fromEntries(
        Object.entries(invariant.folds).map(([kind, fold]) => [
          kind,
          (state: never, fact: never, checker: Parameters<typeof fold>[2], cluster: never) =>
            fold(
              state,
              fact,
              {
                nowMs: checker.nowMs,
                checkAt: checker.checkAt,
                reportViolation: (key, witness, values) => checker.reportViolation(key, witness.slice(1), values),
              },
              cluster,
            ),
        ]),
      ),
    })
    const invariants = Object.fromEntries(
      Object.entries(election.scoring.invariants).map(([id, invariant]) => [id, forgetful(invariant)]),
    )
    const faultyMission = { ...election, scoring: { ...election.scoring, invariants } }
    expect(
      misconceptionPlans(faultyMission).some(
        plan => findContractErrors(faultyMission, runMission(faultyMission, plan), false).length > 0,
      ),
    ).toBe(true)
  })

  test('a mission whose violations are not translated into Spanish', () => {
    const halfTranslated = {
      ...spanishMissions['election']!,
      scoring: { ...spanishMissions['election']!.scoring, invariants: election.scoring.invariants },
    }
    const isDetected = (plan: HeadlessOptions): boolean =>
      runMission(election, plan).facts.some(fact => findTranslationError(fact, election, halfTranslated) !== null)
    expect(misconceptionPlans(election).some(isDetected)).toBe(true)
  })
})

test('the invariant harness throws if a witness alone does not reproduce the violation', () => {
  const [first] = Object.values(missions)
  const forgetful: Invariant<{ crashCount: number }> = {
    name: 'One crash per node',
    statement: 'No node crashes twice.',
    severity: 'minor',
    prevention: 'Do not.',
    init: () => ({ crashCount: 0 }),
    folds: {
      crashed(state, fact, checker) {
        if (++state.crashCount === 2) checker.reportViolation('twice', [fact.n], {})
      },
    },
    coverage: exercisedByEach<string>({ crashed: ({ node }) => node }),
    sentence: () => 'A node crashed twice.',
  }
  const harness = createInvariantHarness(
    {
      ...(first as Mission),
      scoring: { ...(first as Mission).scoring, invariants: { forgetful } },
    },
    'forgetful',
  )
  harness.crash(1_000, 'A')
  expect(() => harness.crash(2_000, 'A')).toThrow('alone does not break it')
})
