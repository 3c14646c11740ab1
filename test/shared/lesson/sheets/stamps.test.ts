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
/** Create, pay, ship and cancel, each as its clock and then its vector. */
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

describe('stamps are judged so that one slip costs one point', () => {
  test('the example, counted by hand, has all 14', () => {
    expect(stampsOf(example)).toEqual(written(right).stamps)
    expect(checked({ ...EXAMPLE_SOLVED, note: '' })).toEqual({ grow: 1, points: 14 })
  })

  test('a slip that later stamps build on', () => {
    expect(checked(written(right.with(1, [2, 1, 2, 0]).with(2, [4, 1, 2, 3])))['points']).toBe(13)
    expect(checked(written(right.with(1, [3, 1, 1, 0]).with(2, [5, 1, 1, 3])))['points']).toBe(13)
  })

  test('a slip of the pen, after which the right numbers go on; the clocks do not grow then', () =>
    expect(checked(written(right.with(1, [8, 1, 2, 0])))).toEqual({ grow: 0, points: 13 }))

  test('pairs that follow from a wrong vector', () => {
    const cancelKnowsPay = right.with(3, [2, 2, 2, 0])
    expect(checked(written(cancelKnowsPay, [false, false, false, false, false, true]))['points']).toBe(13)
  })

  test('a second slip costs a second point', () =>
    expect(checked(written(right.with(1, [2, 1, 2, 0]).with(2, [3, 1, 2, 3])))).toEqual({ grow: 1, points: 12 }))

  test('an empty box in a vector that is begun is 0', () => {
    const whole = written(right)
    const lazy = {
      ...whole,
      stamps: whole.stamps.map(one => ({ ...one, vector: one.vector.map(n => (n === 0 ? null : n)) })),
    }
    expect(checked(lazy)['points']).toBe(14)
    expect(stamps.count(example, lazy)).toEqual(stamps.count(example, whole))
  })

  test('an empty sheet earns nothing, though most pairs are rightly unmarked', () =>
    expect(checked(stamps.blank(example))).toEqual({ grow: 0, points: 0 }))
})

describe('the answers are not given away', () => {
  test('the student is told the same of right and of wrong numbers, and who marks is not', () => {
    const work = (answers: Answers) => ({ sheet: 'stamps' as const, from: null, given: example, answers })
    const wrong = written(right.toReversed(), EXAMPLE_SOLVED.concurrent.toReversed())
    expect(countsOf(work(wrong))).toEqual(countsOf(work(written(right))))
    expect(markersCountsOf(work(wrong))).not.toEqual(markersCountsOf(work(written(right))))
  })

  test('who has no round gets a diagram for which the example is of no use to copy', () => {
    const given = stamps.givenShape.parse(beginWork('stamps').given)
    expect(concurrencyOf(stampsOf(given))).toContain(true)
    expect(judge(given, written(right).stamps, []).vectors).not.toContain(true)
  })

  test('a diagram in which a request is never stamped is refused', () =>
    expect(stamps.givenShape.safeParse({ ...example, events: example.events.slice(0, -1) }).success).toBe(false))
})

describe('four requests of a round', () => {
  // With seed 3 the best four would be concurrent in the diagram, and ordered by what it leaves out.
  const sittings = seedsTo(draws({ test: 0, soak: 20 }), [3]).flatMap(seed => [
    { seed },
    { seed, seats: [0, 1, 2, 3, 4], slips: 10 },
  ])

  test.each(sittings)("are concurrent as by the game's own vectors and by all facts: %o", sitting => {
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

  test('a round of ten seconds has too little', () =>
    expect(stamps.given(playedRound('logical-clocks', { durationMs: 10_000 }).rounds[0]!)).toBeNull())
})
