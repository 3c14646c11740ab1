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
  expect(pauseWithReason(broken(running(paused())), 'why')).toEqual({ is: 'broken', why: 'why' })
  expect([pauseWithReason(disposed, 'why'), broken(disposed)]).toEqual([disposed, disposed])
})

test("changing the reason keeps the state's identity, and pausing again does not", () => {
  const state = pauseWithReason(running(paused()), 'The disk fails.')
  explain(state, 'The disk works again.')
  expect(state).toEqual({ is: 'still', why: 'The disk works again.' })
  expect(pauseWithReason(state, '')).not.toBe(state)
})
