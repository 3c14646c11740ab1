import { describe, expect, test } from 'vitest'
import { ACTION, openSmallClass } from './small-class.ts'

describe('a round', () => {
  test("records a student's burst of 300 actions, and then two a second", async () => {
    const { ada, ben, clock, request, logged } = await openSmallClass('round')
    let seq = 0
    const act = (page = ada) => request(page, { type: 'act', body: { seq: ++seq, action: ACTION } })
    await Promise.all(Array.from({ length: 310 }, () => act()))
    expect(await logged('act')).toHaveLength(300)
    await clock.advance(1_000)
    expect([await act(), await act(), await act(), await act(ben)]).toEqual([null, null, 'too-many-messages', null])
  })

  test('records no endless changes of an answer', async () => {
    const { ada, run, request, logged } = await openSmallClass('round')
    await run({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] })
    for (let seq = 1; seq <= 40; seq++)
      await request(ada, { type: 'answer', body: { seq, question: 1, option: seq % 2, confidence: 50 } })
    expect(await logged('prediction')).toHaveLength(30)
  })
})
