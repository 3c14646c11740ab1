// What every mission's stages, adversary and complaints must satisfy. The benchmarks `consequences`, `stages` and
// `stars` measure how well they play.

import { expect, test } from 'vitest'
import { isUnsafe } from '#shared/analysis/root-cause.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { selfPacedStagesOf } from '#shared/recording/solo-round.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'
import { LEVELS, ROUND_STAGES } from '#shared/sim/model/types.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { runDecisionCards } from '../card-students.ts'
import { SOLO_CARDS_MAX, surveySoloRound } from '../solo-round.ts'
import { spanishMissions } from '../spanish-missions.ts'
import type { RoundSet } from './round-set.ts'
import { adversaryPlan, formatViolation, nodeCountForSeed, playChecked } from './rounds.ts'

/** The benchmark `safety` plays 2,000. */
const ADVERSARY_ROUNDS = sampleSize({ test: 12, soak: 20 })
const COMPLAINT_WORDS_MAX = 24

const wordCount = (text: string): number => text.split(/\s+/).length

/** Declares the tests of a mission's stages. */
export function stagesContract(mission: Mission, rounds: RoundSet): void {
  const {
    id,
    stages: { challenge },
  } = mission
  const complaintsOf = (facts: readonly Fact[]) => facts.filter(fact => fact.kind === 'complained')

  test('correct bots play every plot safely, at any cluster size and help level', () => {
    for (const stage of ROUND_STAGES)
      for (let seed = 0; seed < sampleSize({ test: 6, soak: 12 }); seed++) {
        const round = { seed, stage, nodes: nodeCountForSeed(mission, seed), level: LEVELS[seed % LEVELS.length]! }
        const problems: Fact[] = []
        playHeadlessRound(
          mission,
          { ...round, durationMs: LAP_MS, rules: 'good', chaos: 'default', skipDigest: true },
          fact => {
            const isFalseComplaint = fact.kind === 'complained' && fact.invariant !== null
            if (fact.kind === 'fault-refused' || isFalseComplaint || (fact.kind === 'violated' && isUnsafe(fact)))
              problems.push(fact)
          },
        )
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
    const cards = rounds.carelessClasses().flatMap(round => round.cards)
    expect(cards.filter(({ options, subject }) => options.length > 1 && !subject).map(({ facts }) => facts)).toEqual([])
  })

  test('the clients of a careless class complain, briefly and in both languages', () => {
    const complaints = rounds.carelessClasses().flatMap(({ facts }) => complaintsOf(facts))
    expect(complaints.length).toBeGreaterThan(0)
    for (const { complaint } of complaints)
      for (const { view } of [mission, spanishMissions[id]!]) {
        const sentence = view.describeComplaint(complaint)
        expect(sentence).not.toMatch(/undefined|null|NaN|\[object/)
        expect(wordCount(sentence), sentence).toBeLessThanOrEqual(COMPLAINT_WORDS_MAX)
      }
  })

  test('a complaint about an invariant is confirmed by its checker', () => {
    for (const { facts } of rounds.carelessClasses()) {
      const violated = facts.flatMap(fact => (fact.kind === 'violated' ? fact.invariant : []))
      const claimed = complaintsOf(facts).flatMap(({ invariant }) => invariant ?? [])
      // A client cannot tell a follower that serves it from a second leader.
      if (violated.includes('leader-serves')) violated.push('election-safety')
      expect(claimed.filter(invariant => !violated.includes(invariant))).toEqual([])
    }
  })

  test('a complaint reaches only nodes that its client has contacted', () => {
    for (const { facts } of rounds.carelessClasses()) {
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
    const complaints = rounds.carelessClasses().flatMap(round => round.complaints)
    expect(complaints).not.toEqual([])
    for (const { fact, history } of complaints) {
      const shifted = history.map(({ isHarmed, startedMs, endedMs, ...request }) => ({
        ...request,
        ...(isHarmed && !fact.request.endsWith(`/${request.n}`) && { isHarmed }),
        startedMs: startedMs + 77_777,
        endedMs: endedMs + 77_777,
      }))
      expect(mission.workload.findAnomaly?.(shifted)).toMatchObject(fact.complaint)
    }
  })

  test.each(selfPacedStagesOf(mission))(
    'the self-paced %s round is short, and has the central decision',
    async stage => {
      const round = await surveySoloRound(mission, stage, 1)
      expect(round).toMatchObject({ meetsCentral: true, stars: 3 })
      expect(round.cardCount).toBeLessThanOrEqual(SOLO_CARDS_MAX)
    },
  )

  test.each(challenge ? [challenge] : [])('every fault of the challenge can start', ({ plans }) => {
    const refusals: Fact[] = []
    for (const seed of plans.keys())
      runDecisionCards(mission, {
        seed,
        stage: 'challenge',
        seats: [],
        durationMs: LAP_MS,
        onFact: fact => fact.kind === 'fault-refused' && refusals.push(fact),
      })
    expect(refusals).toEqual([])
  })
}
