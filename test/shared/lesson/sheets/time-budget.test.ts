import { describe, expect, test } from 'vitest'
import { requiredLateOneIn } from '#shared/lesson/sheets/time-budget/budget.ts'
import { EMPTY_STEP } from '#shared/lesson/sheets/time-budget/schema.ts'
import type { Answers, BudgetStep } from '#shared/lesson/sheets/time-budget/schema.ts'
import { timeBudgetWorksheet } from '#shared/lesson/sheets/time-budget/sheet.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { texts } from '#text/lesson/sheets/time-budget'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playedRound } from './played-round.ts'

const evaluate = (part: Partial<Answers>): { [code: string]: [have: number, isMet: boolean] } =>
  Object.fromEntries(
    timeBudgetWorksheet
      .evaluate(timeBudgetWorksheet.examplePrefill, { ...timeBudgetWorksheet.exampleAnswers(texts.example), ...part })
      .map(({ code, actual, isMet }) => [code, [actual, isMet]]),
  )
const step = (lateOneIn: number | null, limitMs: number | null = 10): BudgetStep => ({
  name: 'x',
  limitMs,
  lateOneIn,
  calls: null,
})

describe('budget totals', () => {
  test('the example uses 250 of 250 ms, is late 7 in 1,000, and its caches are worst', () => {
    expect(evaluate({})).toMatchObject({ limits: [250, true], late: [7, true], worst: [1, true] })
    expect(evaluate({ objectiveMs: 249, worst: 2 })).toMatchObject({ limits: [250, false], worst: [0, false] })
  })

  test('three steps that each meet a p99 miss it together', () =>
    expect(evaluate({ steps: [step(100), step(100), step(100)] })['late']).toEqual([30, false]))

  test('exactly 1 in 100 fits despite rounding, and slightly more is not shown as 10', () => {
    for (let steps = 3; steps <= 8; steps++)
      expect(evaluate({ steps: Array.from({ length: steps }, () => step(100 * steps)) })['late']).toEqual([10, true])
    expect(evaluate({ steps: [step(300), step(300), step(299)] })['late']).toEqual([10.1, false])
  })

  test('the suggested late rate fits, and accounts for parallel calls', () => {
    const steps = [step(100), step(100), { ...step(100), calls: 3 }]
    const lateOneIn = requiredLateOneIn([...steps, EMPTY_STEP])
    const fixed = steps.map(budgetStep => ({ ...budgetStep, lateOneIn }))
    expect([lateOneIn, evaluate({ steps: fixed })['late'], requiredLateOneIn(fixed)]).toEqual([500, [10, true], null])
  })

  test('an incomplete step fails both totals, and an empty row is ignored', () => {
    const steps = [step(1_000), step(1_000), step(1_000)]
    expect(evaluate({ steps: [...steps, step(null, null)] })).toMatchObject({ limits: [0, false], late: [0, false] })
    expect(evaluate({ steps: [...steps, EMPTY_STEP] })).toMatchObject({
      limits: [30, true],
      late: [3, true],
      worst: [0, false],
    })
  })
})

describe('the slowest request of a round', () => {
  // With seed 4, a peer sends a message about its own request with the same number.
  const rounds = ['quorum-store', 'latency-budget', 'cap', 'exactly-once'].flatMap(missionId =>
    seedsUpTo(sampleSize({ test: 1, soak: 10 }), missionId === 'cap' ? [4] : []).map(
      seed => [missionId, seed] as const,
    ),
  )

  test.each(rounds)(
    '%s, seed %i: its phases add up, and each flight is a message about it',
    { tags: 'slow' },
    (missionId, seed) => {
      const { facts, rounds: own } = playedRound(missionId, {
        seed,
        level: 'L1',
        seats: [0, 1, 2],
        durationMs: 120_000,
      })
      const {
        protocol: { messages },
      } = missions[missionId]!
      const sentFactOf = (fact: Fact) => facts[fact.before.at(-1)!] as FactOf<'sent'>
      let flights = 0
      for (const round of own) {
        const prefill = timeBudgetWorksheet.prefill(round)
        if (prefill === null) continue
        const replies = facts.filter(
          (fact): fact is FactOf<'replied'> => fact.kind === 'replied' && fact.node === round.node,
        )
        const [slowest] = replies.toSorted((a, b) => b.tookMs - a.tookMs)
        let atMs = prefill.atMs
        for (const { kind, ms, node } of timeBudgetWorksheet.prefillSchema.parse(prefill).steps) {
          atMs += ms
          const isStored = facts.some(fact => fact.kind === 'stored' && fact.node === node && fact.atMs === atMs)
          expect(kind !== 'disk' || isStored, `the disk of ${node} at ${atMs}`).toBe(true)
          if (kind !== 'question' && kind !== 'answer') continue
          const [from, to] = kind === 'question' ? [round.node, node] : [node, round.node]
          const bodies = facts
            .filter(fact => fact.kind === 'delivered' && fact.atMs === atMs && fact.node === to && fact.from === from)
            .map(sentFactOf)
            .filter(sent => sent.atMs === atMs - ms)
            .map(({ body }) => body)
            .filter(body => (messages[body.kind]!.family === 'answer') === (kind === 'answer'))
          // Two of the missions include the request number in their messages.
          expect(bodies.filter(body => !('request' in body) || body.request === slowest!.local)).not.toEqual([])
          flights++
        }
        expect([prefill.atMs, atMs]).toEqual([slowest!.atMs - slowest!.tookMs, slowest!.atMs])
      }
      expect(flights).toBeGreaterThan(0)
    },
  )

  test('is null if no client was served', () =>
    expect(timeBudgetWorksheet.prefill(playedRound('heartbeat', { durationMs: 15_000 }).rounds[0]!)).toBeNull())
})
