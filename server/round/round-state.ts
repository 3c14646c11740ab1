import { assert } from '#shared/sim/model/assert.ts'

/** Whether the world of a round moves, and if not, why. The functions below are the only ways from one to another. */
export type RoundState =
  | { readonly is: 'running' }
  /**
   * `why`: a sentence for people where nobody paused it, '' where somebody did. Each standstill is an object of its
   * own, by which whoever wants to go on sees whether the round was made to stand still again meanwhile.
   */
  | { readonly is: 'still'; why: string }
  /** We made a mistake inside of a cluster. Nothing moves any more, and all that can be done is to end the round. */
  | { readonly is: 'broken'; why: string }
  /** Nobody plays it any more, and it tells nobody anything. */
  | { readonly is: 'disposed' }

export const paused = (): RoundState => ({ is: 'still', why: '' })

/** From `standstill` on it runs. */
export function running(standstill: RoundState): RoundState {
  assert(standstill.is === 'still', `a round that is ${standstill.is} cannot begin to run`)
  return { is: 'running' }
}

/** Stands still from now on, `why` as above. What is broken or disposed of stays so. */
export function still(state: RoundState, why: string): RoundState {
  if (state.is === 'disposed') return state
  return { is: state.is === 'broken' ? 'broken' : 'still', why }
}

export function broken(state: RoundState): RoundState {
  return state.is === 'disposed' ? state : { is: 'broken', why: '' }
}

/** Gives a standstill another reason; it stays the same one. */
export function explain(state: RoundState, why: string): void {
  if (state.is === 'still' || state.is === 'broken') state.why = why
}
