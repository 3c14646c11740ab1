import { expect, test } from 'vitest'
import { broken, explain, paused, running, pauseWithReason } from '#server/round/round-state.ts'
import type { RoundState } from '#server/round/round-state.ts'

const disposed: RoundState = { is: 'disposed' }

test('only a paused round can start running', () => {
  expect(running(paused())).toEqual({ is: 'running' })
  for (const state of [running(paused()), broken(paused()), disposed])
    expect(() => running(state)).toThrow(`a round that is ${state.is} cannot begin to run`)
})

test('pausing leaves a failed round failed and a disposed round disposed', () => {
  expect(pauseWithReason(broken(running(paused())), { code: 'disk-full' })).toEqual({
    is: 'broken',
    why: { code: 'disk-full' },
  })
  expect([pauseWithReason(disposed, { code: 'disk-full' }), broken(disposed)]).toEqual([disposed, disposed])
})

test("changing the reason keeps the state's identity, and pausing again does not", () => {
  const state = pauseWithReason(running(paused()), { code: 'disk-failed' })
  explain(state, { code: 'disk-recovered' })
  expect(state).toEqual({ is: 'still', why: { code: 'disk-recovered' } })
  expect(pauseWithReason(state, null)).not.toBe(state)
})
