import { describe, expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { missions } from '#shared/missions/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { StartPositionOutcome } from '#shared/sim/model/start-position.ts'
import { texts } from '#text/missions/replicated-log'
import { tierOf } from '../../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playWithStudents } from '../../review/debrief/students.ts'
import type { StudentSetup } from '../../review/debrief/students.ts'
import { playChecked } from '../contract/rounds.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { countingOldTerms, mission } from './counting.ts'

const positions = mission.setup.positions!
const { verdicts } = texts.positions.figure8

interface Outcome extends StartPositionOutcome {
  violated: string[]
}

/** Returns the outcome of a round from a position. `play` must run the round and pass each fact to its argument. */
function outcomeOf(position: string, play: (onFact: (fact: Fact) => void) => unknown): Outcome {
  const watch = positions[position]!.closing.watch()
  const violated = new Set<string>()
  play(fact => {
    watch.onFact(fact)
    if (fact.kind === 'violated') violated.add(fact.invariant)
  })
  return { ...watch.outcome(), violated: [...violated] }
}

const optionsFor = (position: string, overrides: Partial<HeadlessOptions>): HeadlessOptions => ({
  seed: 1,
  nodes: positions[position]!.nodes,
  durationMs: 120_000,
  rules: 'good',
  chaos: 'default',
  position,
  ...overrides,
})
const playBots = (position: string, overrides: Partial<HeadlessOptions> = {}): Outcome =>
  outcomeOf(position, onFact => playHeadlessRound(mission, optionsFor(position, overrides), onFact))
const playStudents = (variant: Mission, setup: StudentSetup): Outcome =>
  outcomeOf('figure-8', onFact => playWithStudents(variant, { ...setup, position: 'figure-8', onFact }))

describe.each(Object.entries(positions))('%s', (id, position) => {
  test('has a Spanish translation, valid seats and a valid fault plan', () => {
    const spanish = spanishMissions[mission.id]!.setup.positions![id]!
    expect(spanish.closing.answer).not.toBe(position.closing.answer)
    expect(Object.keys(position.closing.picture.rows)).toEqual(expect.arrayContaining([...position.seats]))
    const plan = {
      format: PLAN_FORMAT,
      title: id,
      missionId: mission.id,
      seed: null,
      steps: position.faultPlan,
    } as const
    expect(validatePlan(missions, plan, { nodes: position.nodes })).toBeNull()
  })

  test('correct bots violate no invariant under random faults', tierOf(mission), () => {
    for (const seed of seedsUpTo(sampleSize({ test: 1, soak: 8 })))
      expect(
        playChecked(mission.id, optionsFor(id, { seed, chaos: 'random', durationMs: 300_000 })).violations,
      ).toEqual([])
  })
})

describe('figure 8', tierOf(mission), () => {
  const SEEDS = seedsUpTo(sampleSize({ test: 1, soak: 8 }))

  test('loses a committed entry if replicas of old terms are counted, but not with the correct rule', () => {
    for (const seed of SEEDS) {
      const wrong = playBots('figure-8', { seed, rules: 'counts-old-terms' })
      expect(wrong, `seed ${seed}`).toMatchObject({
        verdict: verdicts.unsafeCommitLost,
        lostFrom: { A: 1, B: 1, C: 1 },
      })
      expect(wrong.violated).toContain('no-lost-commit')
      expect(playBots('figure-8', { seed }), `seed ${seed}`).toMatchObject({
        verdict: verdicts.overwrittenUncommitted,
        violated: [],
      })
    }
  })

  test.each([
    ['alone with bots', [0]],
    ['among four others', [0, 1, 2, 3, 4]],
  ])('makes a student at A, %s, truncate entry 2 when each action takes 2 to 20 s', (_, seats) => {
    for (const seed of SEEDS) {
      const setup = { seed, seats, reactionS: [2, 20] } as const
      const counted = playStudents(countingOldTerms, setup)
      expect(counted, `seed ${seed}`).toMatchObject({ verdict: verdicts.unsafeCommitLost, lostFrom: { A: 1 } })
      expect(counted.violated).toContain('no-lost-commit')
      expect(playStudents(mission, setup), `seed ${seed}`).toMatchObject({
        verdict: verdicts.overwrittenUncommitted,
        violated: [],
      })
    }
  })

  test('reaches (d) even if every student takes 20 s for each action', () => {
    for (const seed of seedsUpTo(sampleSize({ test: 1, soak: 8 })))
      expect(
        playStudents(countingOldTerms, { seed, seats: [0, 1, 2, 3, 4], reactionS: [20, 20] }),
        `seed ${seed}`,
      ).toMatchObject({
        verdict: verdicts.unsafeCommitLost,
        lostFrom: { A: 1 },
      })
  })

  test('ends as in (e) without faults: the old entry is committed with a new one, and E truncates its own', () => {
    expect(playBots('figure-8', { chaos: 'none' })).toMatchObject({ verdict: verdicts.safeCommit, violated: [] })
    expect(playBots('figure-8', { chaos: 'none' }).lostFrom).toEqual({ E: 1 })
    expect(playBots('figure-8', { chaos: 'none', rules: 'counts-old-terms' }).verdict).toBe(
      verdicts.unsafeCommitSurvived,
    )
  })

  test('allows committing only the old entry once a majority has the new one', () => {
    const act = () => [{ kind: 'commit', index: 2 }]
    const commitsOnlyOldEntry = {
      ...mission,
      protocol: {
        ...mission.protocol,
        rules: { ...mission.protocol.rules, commit: { ...mission.protocol.rules['commit']!, act } },
      },
    }
    const plan = optionsFor('figure-8', { chaos: 'none', durationMs: 30_000 })
    expect(outcomeOf('figure-8', onFact => playHeadlessRound(commitsOnlyOldEntry, plan, onFact)).verdict).toBe(
      verdicts.safeCommit,
    )
  })

  test('commits entry 2 with entry 3 in the other ending, where E is never elected', () => {
    for (const seed of SEEDS)
      for (const seats of [[0], [0, 1, 2, 3, 4]]) {
        const ended = outcomeOf('figure-8e', onFact =>
          playWithStudents(mission, { seed, seats, reactionS: [2, 20], position: 'figure-8e', onFact }),
        )
        expect(ended, `seed ${seed}`).toMatchObject({ verdict: verdicts.safeCommit, violated: [] })
        expect(ended.lostFrom, `seed ${seed}`).toEqual({ E: 1 })
      }
  })

  test('finds no mistake by a student who waits, but one by a student who commits late', () => {
    const mistakesOf = (variant: Mission) => {
      const { recording } = playWithStudents(variant, {
        seed: 1,
        seats: [0],
        reactionS: [14, 14],
        position: 'figure-8',
        durationMs: 90_000,
      })
      const { reviews } = runToCompletion(buildDebriefInSteps(mission, recording, 0))
      return reviews.filter(({ source }) => source?.mistake && source.choice !== 'nothing')
    }
    expect(mistakesOf(mission)).toEqual([])
    expect(mistakesOf(countingOldTerms)).not.toEqual([])
  })

  test('reports an undecided outcome if the round ends early', () => {
    expect(playBots('figure-8', { durationMs: 10_000 })).toMatchObject({
      verdict: verdicts.undecided,
      story: texts.positions.figure8.finalReplicas({ replicas: 3 }),
    })
  })
})

describe('figure 7', () => {
  /** For each winner, the zero-based offset at which each log is truncated. Derived by hand from the figure. */
  const TRUNCATIONS_BY_WINNER: { readonly [winner: string]: StartPositionOutcome['lostFrom'] } = {
    A: { D: 10, E: 10, F: 5, G: 3 },
    B: { A: 9, D: 9, E: 9, F: 5, G: 3 },
    D: { E: 10, F: 5, G: 3 },
    E: { D: 10, F: 5, G: 3 },
  }

  test('elects only A, B, D or E, and the winner determines which entries are truncated', tierOf(mission), () => {
    const winners = new Set<string>()
    for (const seed of seedsUpTo(sampleSize({ test: 2, soak: 15 }), [7, 14])) {
      const { verdict, lostFrom, story, violated } = playBots('figure-7', { seed, chaos: 'none', durationMs: 180_000 })
      const winner = verdict.split(' ')[1]!
      winners.add(winner)
      // If a leader is replaced before its first AppendEntries arrives, only the truncations at F and G are certain.
      const isReplaced = story.includes('Later leaders')
      expect(
        { verdict, lostFrom: isReplaced ? { F: lostFrom['F'], G: lostFrom['G'] } : lostFrom, violated },
        `seed ${seed}`,
      ).toEqual({
        verdict: texts.positions.figure7.won({ node: winner }),
        lostFrom: isReplaced ? { F: 5, G: 3 } : TRUNCATIONS_BY_WINNER[winner],
        violated: [],
      })
      expect(story).toContain(texts.positions.figure7.prefixSurvived)
    }
    expect([...winners].toSorted()).toEqual(['A', 'B', 'D', 'E'])
  })

  test('elects G and loses a majority’s entries if voters do not compare logs', () => {
    const { verdict, story } = playBots('figure-7', { rules: 'any-log' })
    expect(verdict).toBe(texts.positions.figure7.wonWrongly({ node: 'G' }))
    expect(story).toContain(texts.positions.figure7.prefixTruncated)
  })
})
