// What the facts and violations of every mission must satisfy, in rounds of bots that hold its misconceptions.

import { expect, test } from 'vitest'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { extractInterpolatedValues, findEnglishWord } from '../../../helpers/english.ts'
import { inLanguage } from '../../../helpers/in-language.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { thresholds } from '../../../helpers/missions.ts'
import { byTier } from '../../../helpers/sample-sizes.ts'
import { contractErrors } from '../../invariants/contract.ts'
import type { RunFacts } from '../../invariants/scripted-run.ts'
import { possibleFactKinds } from '../fact-kinds.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { violationTextErrors } from '../violation-text.ts'
import { misconceptionPlans } from './round-set.ts'
import type { RoundSet } from './round-set.ts'
import { linearizabilityOf, reproCommand } from './rounds.ts'

/** One round in this many also checks the invariants that were not violated. */
const FULL_CHECK_INTERVAL = byTier({ test: 4, soak: 20 })

/**
 * Returns a run's errors against the invariant contract. For an invariant that was not violated, only its state can be
 * wrong.
 */
export const findContractErrors = (
  { scoring: { invariants } }: Mission,
  run: RunFacts,
  checkAll: boolean,
): string[] => {
  const violated = new Set(run.facts.flatMap(fact => (fact.kind === 'violated' ? [fact.invariant] : [])))
  return Object.entries(invariants).flatMap(([id, invariant]) =>
    violated.has(id) || checkAll ? contractErrors(id, invariant, run).map(error => `${id}: ${error}`) : [],
  )
}

/**
 * Returns an error unless a fact's Spanish description has the same names and numbers as the English one. Otherwise
 * returns null.
 */
export function findTranslationError(fact: Fact, english: Mission, spanish: Mission): string | null {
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

/** Returns the invariants that were violated in a round before anything had exercised them. */
export function findUnexercised(mission: Mission, plan: HeadlessOptions, { facts }: RunFacts): string[] {
  const coverage = watchCoverage(mission, roundStartOf(plan))
  return facts.flatMap(fact => {
    const isUnexercised = fact.kind === 'violated' && coverage.outcomeOf(fact.invariant, 0).state === 'untried'
    coverage.onFact(fact)
    return isUnexercised ? [fact.invariant] : []
  })
}

/** How many facts of one kind, with one kind of message or action, are described in each round. */
const SIMILAR_FACTS_MAX = byTier({ test: 40, soak: Infinity })

/** Returns every violation and rare fact of a round, and an even sample of the others. */
function sampleFacts(facts: readonly Fact[]): Fact[] {
  const groups = new Map<string, Fact[]>()
  for (const fact of facts) {
    const subject =
      fact.kind === 'sent' || fact.kind === 'delivered' ? fact.body : fact.kind === 'acted' ? fact.action : null
    const key = fact.kind === 'violated' ? String(fact.n) : `${fact.kind} ${subject?.kind}`
    if (!groups.has(key)) groups.set(key, [])
    groups.get(key)!.push(fact)
  }
  return [...groups.values()].flatMap(group =>
    group.filter((_, index) => index % (1 + Math.floor(group.length / SIMILAR_FACTS_MAX)) === 0),
  )
}

/** Declares the tests that read the rounds of a mission's misconceptions. */
export function misconceptionsContract(mission: Mission, rounds: RoundSet): void {
  const { id } = mission
  const plans = memoize(() => misconceptionPlans(mission))
  const errorsOf = (find: (run: RunFacts, plan: HeadlessOptions, index: number) => string[]): string[] =>
    plans().flatMap((plan, index) =>
      find(rounds.bots(plan), plan, index).map(error => `${error}\n${reproCommand(id, plan)}`),
    )
  const errorsInFacts = (find: (fact: Fact) => string | null): string[] =>
    errorsOf(({ facts }) => sampleFacts(facts).flatMap(fact => find(fact) ?? []))
  const violations = memoize(() =>
    plans().flatMap(plan => rounds.bots(plan).facts.filter(fact => fact.kind === 'violated')),
  )

  test('the rounds violate every invariant that a misconception names', () => {
    const violated = [...new Set(violations().map(({ invariant }) => invariant))]
    const named = Object.values(mission.protocol.misconceptions).flatMap(({ violates }) => violates)
    expect(violated).toEqual(expect.arrayContaining(named))
    expect(violated.length).toBeGreaterThan(2)
  })

  test('the rounds have facts of nearly every kind', () => {
    const kinds = [...new Set(plans().flatMap(plan => rounds.bots(plan).facts.map(({ kind }) => kind)))]
    const expected = possibleFactKinds(mission, [
      'requested',
      'sent',
      'delivered',
      'lost',
      'acted',
      'stored',
      'timer',
      'replied',
      'crashed',
      'restarted',
      'paused',
      'resumed',
      'fault-started',
      'fault-ended',
      'violated',
      'ended',
    ]).filter(kind => !thresholds.factKindsAbsent(id).includes(kind))
    expect(kinds).toEqual(expect.arrayContaining(expected))
    expect(kinds.length).toBeGreaterThanOrEqual(thresholds.factKindsMin(id))
  })

  test('every violation satisfies the invariant contract', () =>
    expect(
      errorsOf((run, _plan, index) => findContractErrors(mission, run, index % FULL_CHECK_INTERVAL === 0)),
    ).toEqual([]))

  test('every violation has the values that its sentence needs, in every language', () =>
    expect(violations().flatMap(violation => violationTextErrors(id, violation))).toEqual([]))

  test('an invariant is exercised before it is violated', () =>
    expect(errorsOf((run, plan) => findUnexercised(mission, plan, run))).toEqual([]))

  test('no violation value contains " and "', () =>
    expect(violations().filter(({ values }) => JSON.stringify(values).includes(' and '))).toEqual([]))

  test('a fact is described as a sentence that names its node and has no raw data', () => {
    const errors = errorsInFacts(fact => {
      const sentence = describeFact(fact, mission)
      const namesNode = fact.node === null || fact.kind === 'violated' || sentence.split(/\W/).includes(fact.node)
      const isSentence = /^"?[A-Z].*\.$/.test(sentence) && !/undefined|null|\[object|[{}]|NaN/.test(sentence)
      return namesNode && isSentence ? null : sentence
    })
    expect(errors).toEqual([])
  })

  test('a fact is described in Spanish with the same names and numbers', () =>
    expect(errorsInFacts(fact => findTranslationError(fact, mission, spanishMissions[id]!))).toEqual([]))

  if (mission.workload.guarantee === 'linearizable')
    test('every history that is not linearizable has a violation of safety', () => {
      const isUnnoticed = (run: RunFacts): boolean =>
        !run.facts.some(fact => fact.kind === 'violated' && fact.severity !== 'liveness') &&
        linearizabilityOf(mission, run) === 'violated'
      expect(errorsOf(run => (isUnnoticed(run) ? ['no violation'] : []))).toEqual([])
    })
}
