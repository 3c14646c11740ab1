// What every mission's stages, adversary and complaints must satisfy. The benchmarks `consequences`, `stages` and
// `stars` measure how well they play.

import { describe, expect, test } from 'vitest'
import { isUnsafe } from '#shared/analysis/root-cause.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { sampledMissions } from '../../../missions.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { answerCarelessly, runDecisionCards } from '../card-students.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { playChallenge } from '../stages.ts'
import { adversaryPlan, formatViolation, nodeCountForSeed, playChecked } from './rounds.ts'

const CARD_STAGES = ['guided', 'unguided'] as const
/** The benchmark `safety` plays 2,000. */
const ADVERSARY_ROUNDS = sampleSize({ fast: 4, test: 12, soak: 40 })
const COMPLAINT_WORDS_MAX = 24

const wordCount = (text: string): number => text.split(/\s+/).length

/** Plays each of the first two stages with a class that often errs. */
function playCarelessly(mission: Mission): { facts: Fact[]; cards: Situation[] }[] {
  return CARD_STAGES.map(stage => {
    const facts: Fact[] = []
    const cards: Situation[] = []
    runDecisionCards(mission, {
      seed: 1,
      stage,
      onFact: fact => facts.push(fact),
      strategy(turn) {
        cards.push(turn.situation)
        return answerCarelessly(40)(turn)
      },
    })
    return { facts, cards }
  })
}

describe.each(Object.entries(sampledMissions))('%s', (id, mission) => {
  const { guided, unguided, challenge } = mission.stages
  let careless: ReturnType<typeof playCarelessly> | undefined
  const carelessRounds = () => (careless ??= playCarelessly(mission))
  const complaintsOf = (facts: readonly Fact[]) => facts.filter(fact => fact.kind === 'complained')

  test('each of the first two stages has several plots, and shares none with the other', () => {
    const plans = [...guided.plans, ...unguided.plans].map(plan => JSON.stringify(plan))
    expect(Math.min(guided.plans.length, unguided.plans.length)).toBeGreaterThan(1)
    expect(new Set(plans).size).toBe(plans.length)
  })

  test('every lesson has a partition', () => {
    const hasPartitions = ({ plans }: typeof guided): boolean =>
      plans.every(plan => plan.some(step => step.do === 'fault' && step.type === 'partition'))
    expect([guided, unguided].some(hasPartitions)).toBe(true)
  })

  test('correct bots play every plot safely, at any cluster size and help level', () => {
    for (const stage of CARD_STAGES)
      for (let seed = 0; seed < sampleSize({ fast: 3, test: 6, soak: 30 }); seed++) {
        const round = { seed, stage, nodes: nodeCountForSeed(mission, seed), level: LEVELS[seed % LEVELS.length]! }
        const problems: Fact[] = []
        playHeadlessRound(mission, { ...round, durationMs: LAP_MS, rules: 'good', chaos: 'default' }, fact => {
          const isFalseComplaint = fact.kind === 'complained' && fact.invariant !== null
          if (fact.kind === 'fault-refused' || isFalseComplaint || (fact.kind === 'violated' && isUnsafe(fact)))
            problems.push(fact)
        })
        expect(problems, JSON.stringify(round)).toEqual([])
      }
  })

  test('correct bots violate nothing under the adversary and random faults together', () => {
    for (let seed = 1; seed <= ADVERSARY_ROUNDS; seed++) {
      const { violations } = playChecked(id, adversaryPlan(mission, seed))
      expect(
        violations.map(violation => formatViolation(id, violation)),
        `seed ${seed}`,
      ).toEqual([])
    }
  })

  test('a card with a choice has a subject for the stages without rules', () => {
    const cards = carelessRounds().flatMap(round => round.cards)
    expect(cards.filter(({ options, subject }) => options.length > 1 && !subject).map(({ facts }) => facts)).toEqual([])
  })

  test('the clients of a careless class complain, briefly and in both languages', () => {
    const complaints = carelessRounds().flatMap(({ facts }) => complaintsOf(facts))
    expect(complaints.length).toBeGreaterThan(0)
    for (const { complaint } of complaints)
      for (const { view } of [mission, spanishMissions[id]!]) {
        const sentence = view.describeComplaint(complaint)
        expect(sentence).not.toMatch(/undefined|null|NaN|\[object/)
        expect(wordCount(sentence), sentence).toBeLessThanOrEqual(COMPLAINT_WORDS_MAX)
      }
  })

  test('a complaint about an invariant is confirmed by its checker', () => {
    for (const { facts } of carelessRounds()) {
      const violated = facts.flatMap(fact => (fact.kind === 'violated' ? fact.invariant : []))
      const claimed = complaintsOf(facts).flatMap(({ invariant }) => invariant ?? [])
      expect(claimed.filter(invariant => !violated.includes(invariant))).toEqual([])
    }
  })

  test('a complaint reaches only nodes that its client has contacted', () => {
    for (const { facts } of carelessRounds()) {
      const contacts = new Set<string>()
      for (const fact of facts) {
        if (fact.kind === 'requested') contacts.add(`${fact.client} ${fact.node}`)
        if (fact.kind === 'asked' || fact.kind === 'unreachable') contacts.add(`${fact.client} ${fact.to}`)
        if (fact.kind !== 'complaint-received') continue
        const [source] = complaintsOf(fact.before.flatMap(n => facts[n] ?? []))
        expect(contacts).toContain(`${source?.client} ${fact.node}`)
      }
    }
  })

  test('a complaint follows from its client’s history alone, and reveals no true time', () => {
    let checkedCount = 0
    runDecisionCards(mission, {
      seed: 1,
      stage: 'unguided',
      strategy: answerCarelessly(40),
      onFact(fact, { world }) {
        if (fact.kind !== 'complained') return
        const shifted = world.clients[fact.client]!.history.map(({ isHarmed, startedMs, endedMs, ...request }) => ({
          ...request,
          ...(isHarmed && !fact.request.endsWith(`/${request.n}`) && { isHarmed }),
          startedMs: startedMs + 77_777,
          endedMs: endedMs + 77_777,
        }))
        expect(mission.workload.findAnomaly?.(shifted)).toMatchObject(fact.complaint)
        checkedCount++
      },
    })
    expect(checkedCount).toBeGreaterThan(0)
  })

  test('the challenge is explained briefly', () => {
    expect(wordCount(challenge.title)).toBeLessThanOrEqual(6)
    expect(wordCount(challenge.brief)).toBeLessThanOrEqual(50)
    expect(wordCount(challenge.explanation)).toBeLessThanOrEqual(40)
  })

  test('every objective of the challenge has a brief hint', () => {
    const { violations: _violations, ...hints } = challenge.hints
    expect(Object.keys(hints).toSorted()).toEqual(Object.keys(challenge.goal).toSorted())
    for (const hint of Object.values(challenge.hints)) expect(wordCount(hint), hint).toBeLessThanOrEqual(16)
  })

  test('every fault of the challenge can start', () => {
    const refusals: Fact[] = []
    for (const seed of challenge.plans.keys())
      runDecisionCards(mission, {
        seed,
        stage: 'challenge',
        seats: [],
        durationMs: LAP_MS,
        onFact: fact => fact.kind === 'fault-refused' && refusals.push(fact),
      })
    expect(refusals).toEqual([])
  })

  test('touching nothing misses the goal of the challenge', () => {
    expect(playChallenge(mission, { seed: 1, isSolo: true }, 'untouched')).toMatchObject({ isMet: false })
  })

  test('the stored solution meets the goal of the challenge', () => {
    const outcome = playChallenge(mission, { seed: 1, isSolo: true }, 'solution')
    expect(outcome.isMet, JSON.stringify(outcome)).toBe(true)
  })
})
