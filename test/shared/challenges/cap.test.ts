import { describe, expect, test } from 'vitest'
import type { CapTypes } from '#shared/missions/cap/state.ts'
import { texts } from '#text/challenges/cap'
import { describeChallenge, factsOfKind } from './contract.ts'

const grid = Array.from({ length: 21 }, (_, index) => ({ priceLimit: 5 * index }))

const { challenge, runOf } = await describeChallenge<CapTypes>('cap', {
  grid,
  // The node never calls its balance confirmed.
  isSafe: () => true,
  recount(facts) {
    const total = factsOfKind(facts, 'requested').filter(({ operation }) => operation.kind === 'balance').length
    const refused = factsOfKind(facts, 'replied').filter(({ node, reply }) => node === 'A' && reply.kind === 'refused')
    const misled = factsOfKind(facts, 'complained').filter(({ complaint }) => complaint.code === 'misled')
    return {
      metrics: [
        {
          value: Math.round((100 * refused.length) / total),
          sentence: texts.refused({ count: refused.length, total }),
        },
        { value: Math.round((100 * misled.length) / total), sentence: texts.misled({ count: misled.length, total }) },
      ],
      marked: [misled.length, 0],
    }
  },
})

const samplesOf = (priceLimit: number, row: 0 | 1) => runOf({ priceLimit }).evidence[row]!.samples
const valuesOf = (priceLimit: number, row: 0 | 1): number[] => samplesOf(priceLimit, row).map(({ value }) => value)

describe('the price limit of the challenge', () => {
  test('wins from 60 to 70', () =>
    expect(grid.filter(setting => runOf(setting).attempt.isWon).map(({ priceLimit }) => priceLimit)).toEqual([
      60, 65, 70,
    ]))

  test.each(grid)('of $priceLimit refuses exactly the prices above it', setting => {
    const refusals = factsOfKind(runOf(setting).facts, 'replied').filter(
      ({ node, reply }) => node === 'A' && reply.kind === 'refused',
    )
    expect(valuesOf(setting.priceLimit, 0).filter(price => price > setting.priceLimit)).toHaveLength(refusals.length)
  })

  test.each([0, 1] as const)('moves no dot of row %i', row => expect(valuesOf(0, row)).toEqual(valuesOf(100, row)))
})

describe('the balance in the challenge', () => {
  test('is 100 in every answer, as the task says', () => {
    const replies = factsOfKind(runOf(challenge.start).facts, 'replied').filter(({ node }) => node === 'A')
    expect(replies.length).toBeGreaterThan(100)
    for (const { reply } of replies) expect(reply).toMatchObject({ amount: 100, isConsistent: false })
  })

  test('is usually at least 60 in truth, as the explanation says', () => {
    const balances = valuesOf(100, 1)
    expect(balances.filter(balance => balance >= 60).length).toBeGreaterThan(0.8 * balances.length)
  })
})
