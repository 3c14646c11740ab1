import { expect, test } from 'vitest'
import { markBroken, setPauseReason, createPausedState, resume, pauseWithReason } from '#server/round/round-state.ts'
import type { RoundState } from '#server/round/round-state.ts'

const disposed: RoundState = { is: 'disposed' }

test('only a paused round can start running', () => {
  expect(resume(createPausedState())).toEqual({ is: 'running' })
  for (const state of [resume(createPausedState()), markBroken(createPausedState()), disposed])
    expect(() => resume(state)).toThrow(`a round that is ${state.is} cannot begin to run`)
})

test('pausing leaves a failed round failed and a disposed round disposed', () => {
  expect(pauseWithReason(markBroken(resume(createPausedState())), { code: 'disk-full' })).toEqual({
    is: 'broken',
    why: { code: 'disk-full' },
  })
  expect([pauseWithReason(disposed, { code: 'disk-full' }), markBroken(disposed)]).toEqual([disposed, disposed])
})

test("changing the reason keeps the state's identity, and pausing again does not", () => {
  const state = pauseWithReason(resume(createPausedState()), { code: 'disk-failed' })
  setPauseReason(state, { code: 'disk-recovered' })
  expect(state).toEqual({ is: 'still', why: { code: 'disk-recovered' } })
  expect(pauseWithReason(state, null)).not.toBe(state)
})
