import { describe, expect, test } from 'vitest'
import { watchCoverage } from '#shared/analysis/invariant-coverage.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { describeFact as enEspanol } from '#shared/describe/facts-es.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { exercisedByEach } from '#shared/invariants/common/coverage.ts'
import { missions } from '#shared/missions/index.ts'
import type { Invariant } from '#shared/sim/model/invariant.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { findEnglishWord, extractInterpolatedValues } from '../../../english.ts'
import { contractErrors } from '../../invariants/contract.ts'
import type { RunFacts } from '../../invariants/scripted-run.ts'
import { runMission } from '../../invariants/missions.ts'
import { court } from '../court.ts'
import { inSpanish } from '../in-spanish.ts'
import { possible } from '../kinds.ts'
import { planKept } from '../transcripts/plan.ts'
import { wrongPlan } from './misconceptions.ts'
import { repeat } from './rounds.ts'

/** Rounds of each misconception. Each is played once, and every check in this file reads its facts. */
const SEEDS = sampleSize({ test: 1, soak: 20 })
/** One round in this many also checks the invariants that were not violated. */
const WHOLE_EVERY = sampleSize({ test: 4, soak: 20 })

/**
 * Returns the first few rounds of correct rules and of each misconception, plus the round of each stored transcript.
 */
const plansOf = (mission: Mission): HeadlessOptions[] =>
  Object.entries({ good: { violates: [] }, ...mission.misconceptions }).flatMap(([rules, { violates }]) => [
    ...Array.from({ length: SEEDS }, (_, seed) => wrongPlan(mission, rules, seed + 1)),
    ...violates.map(invariant => planKept(mission.id, rules, invariant)),
  ])

/**
 * Returns a run's errors against the invariant contract. For an invariant that was not violated, only its state can be
 * wrong.
 */
const invariantsAgainst = ({ invariants }: Mission, told: RunFacts, whole: boolean): string[] => {
  const broken = new Set(told.facts.flatMap(fact => (fact.kind === 'breached' ? [fact.claim] : [])))
  return Object.entries(invariants).flatMap(([id, invariant]) =>
    broken.has(id) || whole ? contractErrors(id, invariant, told).map(one => `${id}: ${one}`) : [],
  )
}

/**
 * Returns an error unless a fact's Spanish description has the same names and numbers as the English one. Otherwise
 * returns null.
 */
function untranslated(fact: Fact, english: Mission, spanish: Mission): string | null {
  const here = describeFact(fact, english)
  const there = enEspanol(fact, spanish)
  const isSpanish =
    here !== there &&
    findEnglishWord(there) === null &&
    /^«?[A-ZÁÉÍÓÚ].*\.$/.test(there) &&
    !/undefined|null|NaN|\[object/.test(there)
  if (!isSpanish) return `${fact.kind}: ${there}`
  // The Spanish text of a linearizability violation gives the operations and times but omits the reason, which has a
  // dozen forms.
  if (fact.kind === 'breached' && fact.claim === 'linearizable') return null
  const parts = extractInterpolatedValues(there)
  return extractInterpolatedValues(here).every(part => parts.includes(part)) ? null : `${here} / ${there}`
}

interface Seen {
  invariants: string[]
  words: Set<string>
  broken: Set<string>
  kinds: Set<string>
  /** Invariants that were violated although nothing had exercised them. */
  unexercised: string[]
}

function look(mission: Mission, spanish: Mission): Seen {
  const seen: Seen = { invariants: [], words: new Set(), broken: new Set(), kinds: new Set(), unexercised: [] }
  for (const [at, plan] of plansOf(mission).entries()) {
    const told = runMission(mission, plan)
    for (const one of invariantsAgainst(mission, told, at % WHOLE_EVERY === 0))
      seen.invariants.push(`${one}\n${repeat(mission.id, plan)}`)
    const trials = watchCoverage(mission, roundStartOf(plan))
    for (const fact of told.facts) {
      if (fact.kind === 'breached' && trials.outcomeOf(fact.claim, 0).state === 'untried')
        seen.unexercised.push(`${fact.claim}: ${repeat(mission.id, plan)}`)
      trials.onFact(fact)
      seen.kinds.add(fact.kind)
      if (fact.kind === 'breached') seen.broken.add(fact.claim)
      const wrong = untranslated(fact, mission, spanish)
      if (wrong !== null) seen.words.add(wrong)
    }
  }
  return seen
}

describe.each(Object.values(missions))('rounds of the misconceptions of $id', mission => {
  let known: Seen | null = null
  const seen = (): Seen => (known ??= look(mission, inSpanish[mission.id]!))

  test('every violation satisfies the invariant contract', () => {
    expect(seen().invariants).toEqual([])
    expect([...seen().broken]).toEqual(
      expect.arrayContaining(Object.values(mission.misconceptions).flatMap(({ violates }) => violates)),
    )
  })

  test('an invariant is exercised before it is violated', () => expect(seen().unexercised).toEqual([]))

  test('every fact and violation is described in Spanish with the same names and numbers', () => {
    expect([...seen().words]).toEqual([])
    expect(seen().kinds.size).toBeGreaterThan(possible(mission, ['requested', 'replied']).length === 0 ? 14 : 20)
    expect(seen().broken.size).toBeGreaterThan(2)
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
          (state: never, fact: never, judge: Parameters<typeof fold>[2], cluster: never) =>
            fold(
              state,
              fact,
              {
                nowMs: judge.nowMs,
                checkAt: judge.checkAt,
                reportViolation: (key, witness, values) => judge.reportViolation(key, witness.slice(1), values),
              },
              cluster,
            ),
        ]),
      ),
    })
    const invariants = Object.fromEntries(
      Object.entries(election.invariants).map(([id, invariant]) => [id, forgetful(invariant)]),
    )
    const wrong = { ...election, invariants }
    expect(plansOf(wrong).some(plan => invariantsAgainst(wrong, runMission(wrong, plan), false).length > 0)).toBe(true)
  })

  test('a mission whose violations are not translated into Spanish', () => {
    const half = { ...inSpanish['election']!, invariants: election.invariants }
    const isFound = (plan: HeadlessOptions): boolean =>
      runMission(election, plan).facts.some(fact => untranslated(fact, election, half) !== null)
    expect(plansOf(election).some(isFound)).toBe(true)
  })
})

test('the invariant harness throws if a witness alone does not reproduce the violation', () => {
  const [first] = Object.values(missions)
  const forgetful: Invariant<{ seen: number }> = {
    statement: 'No node crashes twice.',
    severity: 'minor',
    concept: 'crashes',
    prevention: 'Do not.',
    init: () => ({ seen: 0 }),
    folds: {
      crashed(state, fact, judge) {
        if (++state.seen === 2) judge.reportViolation('twice', [fact.n], {})
      },
    },
    coverage: exercisedByEach<string>({ crashed: ({ node }) => node }),
    sentence: () => 'A node crashed twice.',
  }
  const one = court(
    { ...(first as Mission), invariants: { forgetful: forgetful as unknown as Invariant } },
    'forgetful',
  )
  one.crashes(1_000, 'A')
  expect(() => one.crashes(2_000, 'A')).toThrow('alone does not break it')
})
