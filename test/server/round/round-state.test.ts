import { expect, test } from 'vitest'
import { broken, explain, paused, running, still } from '#server/round/round-state.ts'
import type { RoundState } from '#server/round/round-state.ts'

const disposed: RoundState = { is: 'disposed' }

test('only a round that stands still can begin to run', () => {
  expect(running(paused())).toEqual({ is: 'running' })
  for (const state of [running(paused()), broken(paused()), disposed])
    expect(() => running(state)).toThrow(`a round that is ${state.is} cannot begin to run`)
})

test('what is broken stays broken however often it is paused, and what is disposed of stays so', () => {
  expect(still(broken(running(paused())), 'why')).toEqual({ is: 'broken', why: 'why' })
  expect([still(disposed, 'why'), broken(disposed)]).toEqual([disposed, disposed])
})

test('a new reason is no new standstill, and a pause is one', () => {
  const state = still(running(paused()), 'The disk fails.')
  explain(state, 'The disk works again.')
  expect(state).toEqual({ is: 'still', why: 'The disk works again.' })
  expect(still(state, '')).not.toBe(state)
})
