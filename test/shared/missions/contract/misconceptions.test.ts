import { describe, expect, test } from 'vitest'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { exercisedByEach } from '#shared/invariants/common/coverage.ts'
import { missions } from '#shared/missions/index.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { inLanguage } from '../../../in-language.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { findEnglishWord, extractInterpolatedValues } from '../../../english.ts'
import { contractErrors } from '../../invariants/contract.ts'
import type { RunFacts } from '../../invariants/scripted-run.ts'
import { runMission } from '../../invariants/missions.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { sampledMissions, thresholds } from '../../../missions.ts'
import { planKept } from '../transcripts/plan.ts'
import { misconceptionPlan } from './misconceptions.ts'
import { reproCommand } from './rounds.ts'
import { violationTextErrors } from '../violation-text.ts'

/** Rounds of each misconception. Each is played once, and every check in this file reads its facts. */
const SEEDS = sampleSize({ test: 1, soak: 20 })
/** One round in this many also checks the invariants that were not violated. */
const FULL_CHECK_INTERVAL = sampleSize({ test: 4, soak: 20 })

/**
 * Returns the first few rounds of correct rules and of each misconception, plus the round of each stored transcript.
 */
const plansOf = (mission: Mission): HeadlessOptions[] =>
  Object.entries({ good: { violates: [] }, ...mission.protocol.misconceptions }).flatMap(([rules, { violates }]) => [
    ...Array.from({ length: SEEDS }, (_, seed) => misconceptionPlan(mission, rules, seed + 1)),
    ...violates.map(invariant => planKept(mission.id, rules, invariant)),
  ])

/**
 * Returns a run's errors against the invariant contract. For an invariant that was not violated, only its state can be
 * wrong.
 */
const findContractErrors = ({ scoring: { invariants } }: Mission, run: RunFacts, checkAll: boolean): string[] => {
  const violated = new Set(run.facts.flatMap(fact => (fact.kind === 'violated' ? [fact.invariant] : [])))
  return Object.entries(invariants).flatMap(([id, invariant]) =>
    violated.has(id) || checkAll ? contractErrors(id, invariant, run).map(error => `${id}: ${error}`) : [],
  )
}

/**
 * Returns an error unless a fact's Spanish description has the same names and numbers as the English one. Otherwise
 * returns null.
 */
function findTranslationError(fact: Fact, english: Mission, spanish: Mission): string | null {
  const englishText = describeFact(fact, english)
  const spanishText = inLanguage('es', () => describeFact(fact, spanish))
  const isSpanish =
    englishText !== spanishText &&
    findEnglishWord(spanishText) === null &&
    /^«?[A-ZÁÉÍÓÚ].*\.$/.test(spanishText) &&
    !/undefined|null|NaN|\[object/.test(spanishText)
  if (!isSpanish) return `${fact.kind}: ${spanishText}`
  // The Spanish text of a linearizability violation gives the operations and times but omits the reason, which has a
  // dozen forms.
  if (fact.kind === 'violated' && fact.invariant === 'linearizable') return null
  const parts = extractInterpolatedValues(spanishText)
  return extractInterpolatedValues(englishText).every(part => parts.includes(part))
    ? null
    : `${englishText} / ${spanishText}`
}

interface Findings {
  contractErrors: string[]
  sentenceErrors: string[]
  translationErrors: Set<string>
  violated: Set<string>
  /** Violations with a value that holds a list joined in English. */
  joinedLists: Set<string>
  kinds: Set<string>
  /** Invariants that were violated although nothing had exercised them. */
  unexercised: string[]
}

function collectFindings(mission: Mission, spanish: Mission): Findings {
  const findings: Findings = {
    contractErrors: [],
    sentenceErrors: [],
    translationErrors: new Set(),
    violated: new Set(),
    joinedLists: new Set(),
    kinds: new Set(),
    unexercised: [],
  }
  for (const [index, plan] of plansOf(mission).entries()) {
    const run = runMission(mission, plan)
    for (const error of findContractErrors(mission, run, index % FULL_CHECK_INTERVAL === 0))
      findings.contractErrors.push(`${error}\n${reproCommand(mission.id, plan)}`)
    const coverage = watchCoverage(mission, roundStartOf(plan))
    for (const fact of run.facts) {
      if (fact.kind === 'violated' && coverage.outcomeOf(fact.invariant, 0).state === 'untried')
        findings.unexercised.push(`${fact.invariant}: ${reproCommand(mission.id, plan)}`)
      coverage.onFact(fact)
      findings.kinds.add(fact.kind)
      if (fact.kind === 'violated') {
        findings.violated.add(fact.invariant)
        findings.sentenceErrors.push(...violationTextErrors(mission.id, fact))
      }
      if (fact.kind === 'violated' && JSON.stringify(fact.values).includes(' and '))
        findings.joinedLists.add(`${fact.invariant}: ${JSON.stringify(fact.values)}`)
      const translationError = findTranslationError(fact, mission, spanish)
      if (translationError !== null) findings.translationErrors.add(translationError)
    }
  }
  return findings
}

describe.each(Object.values(sampledMissions))('rounds of the misconceptions of $id', mission => {
  let cached: Findings | null = null
  const findings = (): Findings => (cached ??= collectFindings(mission, spanishMissions[mission.id]!))

  test('every violation satisfies the invariant contract', () => {
    expect(findings().contractErrors).toEqual([])
    expect([...findings().violated]).toEqual(
      expect.arrayContaining(Object.values(mission.protocol.misconceptions).flatMap(({ violates }) => violates)),
    )
  })

  test('every violation has the values that its sentence needs, in every language', () =>
    expect(findings().sentenceErrors).toEqual([]))

  test('an invariant is exercised before it is violated', () => expect(findings().unexercised).toEqual([]))

  test('no violation value contains " and "', () => expect([...findings().joinedLists]).toEqual([]))

  test('every fact and violation is described in Spanish with the same names and numbers', () => {
    expect([...findings().translationErrors]).toEqual([])
    expect(findings().kinds.size).toBeGreaterThanOrEqual(thresholds.factKindsMin(mission.id))
    expect(findings().violated.size).toBeGreaterThan(2)
  })
})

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
      plansOf(faultyMission).some(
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
    expect(plansOf(election).some(isDetected)).toBe(true)
  })
})

test('the invariant harness throws if a witness alone does not reproduce the violation', () => {
  const [first] = Object.values(missions)
  const forgetful: Invariant<{ crashCount: number }> = {
    name: 'One crash per node',
    statement: 'No node crashes twice.',
    severity: 'minor',
    concept: 'crashes',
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
