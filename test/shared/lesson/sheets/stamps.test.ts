import { describe, expect, test } from 'vitest'
import { Knowledge } from '#shared/analysis/causality/causal-past.ts'
import { beginWork, countsOf, markersCountsOf } from '#shared/lesson/sheets/sheet-work.ts'
import { PAIRS, concurrencyOf, stampedAt, stampsOf } from '#shared/lesson/sheets/stamps/history.ts'
import { judge } from '#shared/lesson/sheets/stamps/judge.ts'
import { EXAMPLE_SOLVED } from '#shared/lesson/sheets/stamps/shape.ts'
import type { Answers } from '#shared/lesson/sheets/stamps/shape.ts'
import { stamps } from '#shared/lesson/sheets/stamps/sheet.ts'
import { relationOf } from '#shared/missions/logical-clocks/state.ts'
import type { Entry, Reply } from '#shared/missions/logical-clocks/types.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import { draws, seedsTo } from '../../../draws.ts'
import { playedRound } from './played-round.ts'

const example = stamps.exampleGiven
/** Builds answers from rows for create, pay, ship and cancel. Each row is a Lamport clock followed by a vector. */
const written = (rows: number[][], concurrent = EXAMPLE_SOLVED.concurrent): Answers => ({
  stamps: rows.map(([clock = null, ...vector]) => ({ clock, vector })),
  concurrent,
  note: '',
})
const right = [
  [1, 1, 0, 0],
  [3, 1, 2, 0],
  [5, 1, 2, 3],
  [2, 2, 0, 0],
]
const checked = (answers: Answers): { [code: string]: number } =>
  Object.fromEntries(stamps.check!(example, answers).map(({ code, have }) => [code, have]))

describe('checking timestamps', () => {
  test('gives the hand-computed example all 14 points', () => {
    expect(stampsOf(example)).toEqual(written(right).stamps)
    expect(checked({ ...EXAMPLE_SOLVED, note: '' })).toEqual({ grow: 1, points: 14 })
  })

  test('deducts one point for a mistake that later timestamps build on', () => {
    expect(checked(written(right.with(1, [2, 1, 2, 0]).with(2, [4, 1, 2, 3])))['points']).toBe(13)
    expect(checked(written(right.with(1, [3, 1, 1, 0]).with(2, [5, 1, 1, 3])))['points']).toBe(13)
  })

  test('deducts one point for an isolated mistake, which also fails the clock condition', () =>
    expect(checked(written(right.with(1, [8, 1, 2, 0])))).toEqual({ grow: 0, points: 13 }))

  test('accepts pairs that follow from a wrong vector', () => {
    const cancelKnowsPay = right.with(3, [2, 2, 2, 0])
    expect(checked(written(cancelKnowsPay, [false, false, false, false, false, true]))['points']).toBe(13)
  })

  test('deducts a second point for a second mistake', () =>
    expect(checked(written(right.with(1, [2, 1, 2, 0]).with(2, [3, 1, 2, 3])))).toEqual({ grow: 1, points: 12 }))

  test('treats an empty box in a partly filled vector as 0', () => {
    const whole = written(right)
    const lazy = {
      ...whole,
      stamps: whole.stamps.map(one => ({ ...one, vector: one.vector.map(n => (n === 0 ? null : n)) })),
    }
    expect(checked(lazy)['points']).toBe(14)
    expect(stamps.count(example, lazy)).toEqual(stamps.count(example, whole))
  })

  test('gives a blank worksheet no points', () =>
    expect(checked(stamps.blank(example))).toEqual({ grow: 0, points: 0 }))
})

describe('the solution is not leaked', () => {
  test('students get the same feedback for right and wrong numbers, but graders do not', () => {
    const work = (answers: Answers) => ({ sheet: 'stamps' as const, from: null, given: example, answers })
    const wrong = written(right.toReversed(), EXAMPLE_SOLVED.concurrent.toReversed())
    expect(countsOf(work(wrong))).toEqual(countsOf(work(written(right))))
    expect(markersCountsOf(work(wrong))).not.toEqual(markersCountsOf(work(written(right))))
  })

  test('the practice diagram cannot be solved by copying the example', () => {
    const given = stamps.givenShape.parse(beginWork('stamps').given)
    expect(concurrencyOf(stampsOf(given))).toContain(true)
    expect(judge(given, written(right).stamps, []).vectors).not.toContain(true)
  })

  test('rejects a diagram in which a request has no event', () =>
    expect(stamps.givenShape.safeParse({ ...example, events: example.events.slice(0, -1) }).success).toBe(false))
})

describe('selectFourRequests', () => {
  // With seed 3, the best four would look concurrent in the diagram but be ordered by facts that it omits.
  const sittings = seedsTo(draws({ test: 0, soak: 20 }), [3]).flatMap(seed => [
    { seed },
    { seed, seats: [0, 1, 2, 3, 4], slips: 10 },
  ])

  test.each(sittings)("agrees on concurrency with the mission's vector clocks and with all facts: %o", sitting => {
    const { facts, rounds } = playedRound('logical-clocks', { ...sitting, durationMs: 200_000 })
    const knowledge = new Knowledge(facts, rounds[0]!.header.nodes)
    const entries = facts
      .flatMap(fact => (fact.kind === 'replied' ? [fact.reply as Reply] : []))
      .flatMap(reply => (reply.kind === 'placed' ? [reply.entry] : []))
    for (const round of rounds.slice(0, 2)) {
      const given = stamps.givenShape.parse(stamps.given(round))
      const made = given.stampedAtMs.map((atMs, request) => {
        const maker = given.nodes[given.events[stampedAt(given, request)]!.lane]
        const isIt = (entry: Entry, fact: FactOf<'acted'>) =>
          entry.name === `${maker}${fact.action.request}` &&
          entry.order === given.order &&
          entry.verb === given.verbs[request]
        const acts = facts.filter(
          (fact): fact is FactOf<'acted'> => fact.kind === 'acted' && fact.atMs === atMs && fact.node === maker,
        )
        const act = acts.find(fact => fact.action.kind === 'stamp' && entries.some(entry => isIt(entry, fact)))!
        return { n: act.n, stamp: entries.find(entry => isIt(entry, act))!.stamp }
      })
      const drawn = concurrencyOf(stampsOf(given))
      expect(drawn).toContain(true)
      expect(drawn).toEqual(PAIRS.map(([a, b]) => relationOf(made[a]!.stamp, made[b]!.stamp) === 'concurrent'))
      expect(drawn).toEqual(PAIRS.map(([a, b]) => !knowledge.isInPast(made[a]!.n, made[b]!.n)))
    }
  })

  test('returns null for a ten-second round', () =>
    expect(stamps.given(playedRound('logical-clocks', { durationMs: 10_000 }).rounds[0]!)).toBeNull())
})
