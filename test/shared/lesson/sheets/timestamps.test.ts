import { describe, expect, test } from 'vitest'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { createSheetWork, criteriaOf, graderCriteriaOf } from '#shared/lesson/sheets/sheet-work.ts'
import { PAIRS, concurrentPairs, creationIndexOf, computeTimestamps } from '#shared/lesson/sheets/timestamps/history.ts'
import { checkTimestamps } from '#shared/lesson/sheets/timestamps/check-answers.ts'
import { EXAMPLE_SOLUTION } from '#shared/lesson/sheets/timestamps/schema.ts'
import type { Answers } from '#shared/lesson/sheets/timestamps/schema.ts'
import { timestampsWorksheet } from '#shared/lesson/sheets/timestamps/sheet.ts'
import { compareVectors } from '#shared/missions/logical-clocks/protocol.ts'
import type { Entry, Reply } from '#shared/missions/logical-clocks/state.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playedRound } from './played-round.ts'

const example = timestampsWorksheet.examplePrefill
/** Builds answers from rows for create, pay, ship and cancel. Each row is a Lamport clock followed by a vector. */
const answersFrom = (rows: number[][], concurrent = EXAMPLE_SOLUTION.concurrent): Answers => ({
  timestamps: rows.map(([clock = null, ...vector]) => ({ clock, vector })),
  concurrent,
  note: '',
})
const correctRows = [
  [1, 1, 0, 0],
  [3, 1, 2, 0],
  [5, 1, 2, 3],
  [2, 2, 0, 0],
]
const checkResults = (answers: Answers): { [code: string]: number } =>
  Object.fromEntries(timestampsWorksheet.check!(example, answers).map(({ code, actual }) => [code, actual]))

describe('checking timestamps', () => {
  test('gives the hand-computed example all 14 points', () => {
    expect(computeTimestamps(example)).toEqual(answersFrom(correctRows).timestamps)
    expect(checkResults({ ...EXAMPLE_SOLUTION, note: '' })).toEqual({ grow: 1, points: 14 })
  })

  test('deducts one point for a mistake that later timestamps build on', () => {
    expect(checkResults(answersFrom(correctRows.with(1, [2, 1, 2, 0]).with(2, [4, 1, 2, 3])))['points']).toBe(13)
    expect(checkResults(answersFrom(correctRows.with(1, [3, 1, 1, 0]).with(2, [5, 1, 1, 3])))['points']).toBe(13)
  })

  test('deducts one point for an isolated mistake, which also fails the clock condition', () =>
    expect(checkResults(answersFrom(correctRows.with(1, [8, 1, 2, 0])))).toEqual({ grow: 0, points: 13 }))

  test('accepts pairs that follow from a wrong vector', () => {
    const cancelKnowsPay = correctRows.with(3, [2, 2, 2, 0])
    expect(checkResults(answersFrom(cancelKnowsPay, [false, false, false, false, false, true]))['points']).toBe(13)
  })

  test('deducts a second point for a second mistake', () =>
    expect(checkResults(answersFrom(correctRows.with(1, [2, 1, 2, 0]).with(2, [3, 1, 2, 3])))).toEqual({
      grow: 1,
      points: 12,
    }))

  test('treats an empty box in a partly filled vector as 0', () => {
    const complete = answersFrom(correctRows)
    const withBlanks = {
      ...complete,
      timestamps: complete.timestamps.map(timestamp => ({
        ...timestamp,
        vector: timestamp.vector.map(n => (n === 0 ? null : n)),
      })),
    }
    expect(checkResults(withBlanks)['points']).toBe(14)
    expect(timestampsWorksheet.evaluate(example, withBlanks)).toEqual(timestampsWorksheet.evaluate(example, complete))
  })

  test('gives a blank worksheet no points', () =>
    expect(checkResults(timestampsWorksheet.blank(example))).toEqual({ grow: 0, points: 0 }))
})

describe('the solution is not leaked', () => {
  test('students get the same feedback for right and wrong numbers, but graders do not', () => {
    const work = (answers: Answers) => ({ sheet: 'stamps' as const, from: null, given: example, answers })
    const wrong = answersFrom(correctRows.toReversed(), EXAMPLE_SOLUTION.concurrent.toReversed())
    expect(criteriaOf(work(wrong))).toEqual(criteriaOf(work(answersFrom(correctRows))))
    expect(graderCriteriaOf(work(wrong))).not.toEqual(graderCriteriaOf(work(answersFrom(correctRows))))
  })

  test('the practice diagram cannot be solved by copying the example', () => {
    const prefill = timestampsWorksheet.prefillSchema.parse(createSheetWork('stamps').given)
    expect(concurrentPairs(computeTimestamps(prefill))).toContain(true)
    expect(checkTimestamps(prefill, answersFrom(correctRows).timestamps, []).vectors).not.toContain(true)
  })

  test('rejects a diagram in which a request has no event', () =>
    expect(
      timestampsWorksheet.prefillSchema.safeParse({ ...example, events: example.events.slice(0, -1) }).success,
    ).toBe(false))
})

describe('selectFourRequests', () => {
  // With seed 3, the best four would look concurrent in the diagram but be ordered by facts that it omits.
  const studentSetups = seedsUpTo(sampleSize({ test: 0, soak: 20 }), [3]).flatMap(seed => [
    { seed },
    { seed, seats: [0, 1, 2, 3, 4], mistakePercent: 10 },
  ])

  test.each(studentSetups)(
    "agrees on concurrency with the mission's vector clocks and with all facts: %o",
    { tags: 'slow' },
    setup => {
      const { facts, rounds } = playedRound('logical-clocks', { ...setup, durationMs: 200_000 })
      const knowledge = new CausalHistory(facts, rounds[0]!.header.nodes)
      const entries = facts
        .flatMap(fact => (fact.kind === 'replied' ? [fact.reply as Reply] : []))
        .flatMap(reply => (reply.kind === 'placed' ? [reply.entry] : []))
      for (const round of rounds.slice(0, 2)) {
        const prefill = timestampsWorksheet.prefillSchema.parse(timestampsWorksheet.prefill(round))
        const creations = prefill.createdAtMs.map((atMs, request) => {
          const creator = prefill.nodes[prefill.events[creationIndexOf(prefill, request)]!.lane]
          const isMatch = (entry: Entry, fact: FactOf<'acted'>) =>
            entry.id === (fact.action as { id?: string }).id &&
            entry.order === prefill.order &&
            entry.verb === prefill.verbs[request]
          const acts = facts.filter(
            (fact): fact is FactOf<'acted'> => fact.kind === 'acted' && fact.atMs === atMs && fact.node === creator,
          )
          const act = acts.find(
            fact => fact.action.kind === 'create-operation' && entries.some(entry => isMatch(entry, fact)),
          )!
          return { n: act.n, timestamp: entries.find(entry => isMatch(entry, act))!.timestamp }
        })
        const drawn = concurrentPairs(computeTimestamps(prefill))
        expect(drawn).toContain(true)
        expect(drawn).toEqual(
          PAIRS.map(([a, b]) => compareVectors(creations[a]!.timestamp, creations[b]!.timestamp) === 'concurrent'),
        )
        expect(drawn).toEqual(PAIRS.map(([a, b]) => !knowledge.isInPast(creations[a]!.n, creations[b]!.n)))
      }
    },
  )

  test('returns null for a ten-second round', () =>
    expect(timestampsWorksheet.prefill(playedRound('logical-clocks', { durationMs: 10_000 }).rounds[0]!)).toBeNull())
})
