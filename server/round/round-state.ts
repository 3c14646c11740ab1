import { assert } from '#shared/sim/model/assert.ts'
import type { PauseReason } from '#shared/wire/errors.ts'

/** Whether a round's simulation is advancing, and if not, why. The functions below are its transitions. */
export type RoundState =
  | { readonly is: 'running' }
  /**
   * Paused. `why` is set if the server stopped the round, and null if a user did. Each pause is a new
   * object, so that a resume can detect by identity whether the round was paused again meanwhile.
   */
  | { readonly is: 'still'; why: PauseReason | null }
  /** Stopped by an internal error in a cluster. The round can only be ended. */
  | { readonly is: 'broken'; why: PauseReason | null }
  /** Discarded. The round neither advances nor sends updates. */
  | { readonly is: 'disposed' }

export const createPausedState = (): RoundState => ({ is: 'still', why: null })

/** Resumes a round. Throws unless it is paused. */
export function resume(pausedState: RoundState): RoundState {
  assert(pausedState.is === 'still', `a round that is ${pausedState.is} cannot begin to run`)
  return { is: 'running' }
}

/** Pauses a round with the reason `why`. A broken or disposed round stays broken or disposed. */
export function pauseWithReason(state: RoundState, why: PauseReason | null): RoundState {
  if (state.is === 'disposed') return state
  return { is: state.is === 'broken' ? 'broken' : 'still', why }
}

export function markBroken(state: RoundState): RoundState {
  return state.is === 'disposed' ? state : { is: 'broken', why: null }
}

/** Changes the reason in place, so that the state keeps its identity and does not count as a new pause. */
export function setPauseReason(state: RoundState, why: PauseReason | null): void {
  if (state.is === 'still' || state.is === 'broken') state.why = why
}
