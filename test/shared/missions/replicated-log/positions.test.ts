import { describe, expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { playRound, recordRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { english } from '#shared/missions/replicated-log/positions/words-en.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PositionOutcome } from '#shared/sim/model/view/position.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { playWithStudents } from '../../debrief/students.ts'
import type { StudentSetup } from '../../debrief/students.ts'
import { playWatched } from '../contract/rounds.ts'
import { inSpanish } from '../in-spanish.ts'
import { counting, mission } from './counting.ts'
import { createFutureRunner } from '#shared/fork/futures.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { replay } from '#shared/recording/replay.ts'
import { selectKeyMoments } from '#shared/debrief/key-moments.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { debriefSteps } from '#shared/debrief/debrief.ts'
import { parRounds } from '#shared/report/par.ts'

const positions = mission.positions!
const { verdicts } = english.figure8

interface Seen extends PositionOutcome {
  broken: string[]
}

/** How a round from a position ended. `play` plays it, and shows its facts. */
function seen(position: string, play: (take: (fact: Fact) => void) => unknown): Seen {
  const watch = positions[position]!.closing.watch()
  const broken = new Set<string>()
  play(fact => {
    watch.onFact(fact)
    if (fact.kind === 'breached') broken.add(fact.claim)
  })
  return { ...watch.outcome(), broken: [...broken] }
}

const planOf = (position: string, own: Partial<HeadlessOptions>): HeadlessOptions => ({
  seed: 1,
  nodes: positions[position]!.nodes,
  durationMs: 120_000,
  rules: 'good',
  chaos: 'default',
  position,
  ...own,
})
const byBots = (position: string, own: Partial<HeadlessOptions> = {}): Seen =>
  seen(position, take => playRound(mission, planOf(position, own), take))
const byStudents = (who: Mission, sitting: StudentSetup): Seen =>
  seen('figure-8', onFact => playWithStudents(who, { ...sitting, position: 'figure-8', onFact }))

describe.each(Object.entries(positions))('%s', (id, position) => {
  test('has a short brief in both languages, seats that it has, and a plan that may be played', () => {
    const spanish = inSpanish[mission.id]!.positions![id]!
    expect(position.brief.split(' ').length).toBeLessThanOrEqual(60)
    expect(spanish.closing.answer).not.toBe(position.closing.answer)
    expect(spanish.runbook.map(({ atMs }) => atMs)).toEqual(position.runbook.map(({ atMs }) => atMs))
    expect(Object.keys(position.closing.picture.rows)).toEqual(expect.arrayContaining([...position.seats]))
    const plan = {
      format: PLAN_FORMAT,
      title: id,
      scenario: mission.id,
      seed: null,
      steps: position.faultPlan,
    } as const
    expect(validatePlan(plan, { nodes: position.nodes })).toBeNull()
  })

  test('from it, bots that play well break nothing under random faults', () => {
    for (const seed of seedsUpTo(sampleSize({ test: 1, soak: 300 })))
      expect(playWatched(mission.id, planOf(id, { seed, chaos: 'random', durationMs: 300_000 })).violations).toEqual([])
  })
})

describe('figure 8', () => {
  const SEEDS = seedsUpTo(sampleSize({ test: 1, soak: 200 }))

  test('is caught with the rule that counts old terms, and passed with the right one', () => {
    for (const seed of SEEDS) {
      const wrong = byBots('figure-8', { seed, rules: 'counts-old-terms' })
      expect(wrong, `seed ${seed}`).toMatchObject({ verdict: verdicts.lost, lostFrom: { A: 1, B: 1, C: 1 } })
      expect(wrong.broken).toContain('no-lost-commit')
      expect(byBots('figure-8', { seed }), `seed ${seed}`).toMatchObject({ verdict: verdicts.waited, broken: [] })
    }
  })

  test.each([
    ['alone with bots', [0]],
    ['among four others', [0, 1, 2, 3, 4]],
  ])('a student at A, %s, who take 2 to 20 s for a key: the entry is cut from the own log', (_, seats) => {
    for (const seed of SEEDS) {
      const sitting = { seed, seats, reactionS: [2, 20] } as const
      const counted = byStudents(counting, sitting)
      expect(counted, `seed ${seed}`).toMatchObject({ verdict: verdicts.lost, lostFrom: { A: 1 } })
      expect(counted.broken).toContain('no-lost-commit')
      expect(byStudents(mission, sitting), `seed ${seed}`).toMatchObject({ verdict: verdicts.waited, broken: [] })
    }
  })

  test('comes about even where everybody takes 20 s for every key', () => {
    for (const seed of seedsUpTo(sampleSize({ test: 1, soak: 50 })))
      expect(byStudents(counting, { seed, seats: [0, 1, 2, 3, 4], reactionS: [20, 20] }), `seed ${seed}`).toMatchObject(
        {
          verdict: verdicts.lost,
          lostFrom: { A: 1 },
        },
      )
  })

  test('without its faults ends as (e) does: the old entry is committed with a new one, and E loses its own', () => {
    expect(byBots('figure-8', { chaos: 'none' })).toMatchObject({ verdict: verdicts.kept, broken: [] })
    expect(byBots('figure-8', { chaos: 'none' }).lostFrom).toEqual({ E: 1 })
    expect(byBots('figure-8', { chaos: 'none', rules: 'counts-old-terms' }).verdict).toBe(verdicts.lucky)
  })

  test('the old entry alone may be committed once a majority has the new one', () => {
    const act = () => [{ kind: 'commit', index: 2 }]
    const modest = { ...mission, rules: { ...mission.rules, commit: { ...mission.rules['commit']!, act } } }
    const plan = planOf('figure-8', { chaos: 'none', durationMs: 30_000 })
    expect(seen('figure-8', take => playRound(modest, plan, take)).verdict).toBe(verdicts.kept)
  })

  test('is where its forks begin: the promise breaks in every future after the commit, and par has a number', () => {
    const played = replay(recordRound(mission, planOf('figure-8', { rules: 'counts-old-terms', durationMs: 90_000 })))
    const future = createFutureRunner(forkOriginOf(mission, played, 10_000), { atMs: 10_000, changes: [] })
    expect([1, 2, 3].map(n => future(n).length > 0)).toEqual([true, true, true])
    expect(parRounds(forkOriginOf(mission, played, 0))(1).total).toBeGreaterThan(0)
  })

  test('with the other ending entry 3 saves entry 2, and E is never elected', () => {
    for (const seed of SEEDS)
      for (const seats of [[0], [0, 1, 2, 3, 4]]) {
        const ended = seen('figure-8e', onFact =>
          playWithStudents(mission, { seed, seats, reactionS: [2, 20], position: 'figure-8e', onFact }),
        )
        expect(ended, `seed ${seed}`).toMatchObject({ verdict: verdicts.kept, broken: [] })
        expect(ended.lostFrom, `seed ${seed}`).toEqual({ E: 1 })
      }
  })

  test('who waits is praised for it and loses no client; who commits, however late, is not praised', () => {
    const momentsOf = (who: Mission) => {
      const { recording } = playWithStudents(who, {
        seed: 1,
        seats: [0],
        reactionS: [14, 14],
        position: 'figure-8',
        durationMs: 90_000,
      })
      return runToCompletion(debriefSteps(mission, recording, 0)).moments
    }
    const praise = expect.objectContaining({
      verdict: 'good',
      review: expect.objectContaining({ knowledge: 'You did not commit entry 2 of term 2.' }),
    })
    const waited = momentsOf(mission)
    expect(selectKeyMoments(waited)).toContainEqual(praise)
    expect(waited.filter(({ kind }) => kind === 'left')).toEqual([])
    expect(momentsOf(counting)).not.toContainEqual(praise)
  })

  test('that is cut short says that nothing was settled', () => {
    expect(byBots('figure-8', { durationMs: 10_000 })).toMatchObject({
      verdict: verdicts.open,
      story: 'In the end 3 of 5 disks had it.',
    })
  })
})

describe('figure 7', () => {
  /** Where each node is cut, from 0, by who wins: worked out by hand from the figure. */
  const CUT_BY: { readonly [winner: string]: PositionOutcome['lostFrom'] } = {
    A: { D: 10, E: 10, F: 5, G: 3 },
    B: { A: 9, D: 9, E: 9, F: 5, G: 3 },
    D: { E: 10, F: 5, G: 3 },
    E: { D: 10, F: 5, G: 3 },
  }

  test('is won by A, B, D and E, and by nobody else; what is cut follows from who won', () => {
    const winners = new Set<string>()
    for (const seed of seedsUpTo(sampleSize({ test: 2, soak: 200 }), [7, 14])) {
      const { verdict, lostFrom, story, broken } = byBots('figure-7', { seed, chaos: 'none', durationMs: 180_000 })
      const winner = verdict.slice(0, 1)
      winners.add(winner)
      // A leader may be replaced before its first letter has arrived: then only what every leader cuts is known.
      const isReplaced = story.includes('Later leaders')
      expect(
        { verdict, lostFrom: isReplaced ? { F: lostFrom['F'], G: lostFrom['G'] } : lostFrom, broken },
        `seed ${seed}`,
      ).toEqual({
        verdict: english.figure7.won(winner),
        lostFrom: isReplaced ? { F: 5, G: 3 } : CUT_BY[winner],
        broken: [],
      })
      expect(story).toContain(english.figure7.commonKept)
    }
    expect([...winners].toSorted()).toEqual(['A', 'B', 'D', 'E'])
  })

  test('where any log gets a vote, G wins and cuts what a majority had', () => {
    const { verdict, story } = byBots('figure-7', { rules: 'any-log' })
    expect(verdict).toBe(english.figure7.wonWrongly('G'))
    expect(story).toContain(english.figure7.commonCut)
  })
})
