import type { NodeId } from '#shared/sim/model/types.ts'
import { PATIENCE_MS } from './tutorial-mission.ts'
import type { HelloSelf } from './tutorial-mission.ts'

/** The tutorial's steps, in order. */
export const STEPS = ['send', 'wait', 'other', 'silence', 'doubt', 'late', 'trust', 'asked', 'answer', 'done'] as const
type Step = (typeof STEPS)[number]

/** The current step, the peer that was greeted first, and the other peer, which will be slow. */
export interface Progress {
  step: Step
  first: NodeId | null
  slow: NodeId | null
}

export const BEGIN: Progress = { step: 'send', first: null, slow: null }

/**
 * The scripted event on entering a step. The slow peer pauses at the first hello and resumes once it is suspected. The
 * first peer sends its own hello at the end.
 */
export type Cue = { do: 'pause'; node: NodeId } | { do: 'wake' } | { do: 'greet'; from: NodeId } | null

/**
 * Computes the next step from the state of the student's node, or returns the same step. It depends only on that state,
 * so actions out of order do no harm.
 */
export function advance(before: Progress, self: HelloSelf): { now: Progress; cue: Cue } {
  const of = (id: NodeId | null) => (id === null ? undefined : self.memory.of[id])
  const stay = { now: before, cue: null }
  const to = (step: Step, cue: Cue = null): { now: Progress; cue: Cue } => ({ now: { ...before, step }, cue })
  const { first, slow } = before
  const slowHelloSentAtMs = of(slow)?.helloSentAtMs ?? null
  switch (before.step) {
    case 'send': {
      const greeted = self.peers.find(id => of(id)?.greeted === true) ?? null
      const other = self.peers.find(id => id !== greeted) ?? null
      return greeted === null || other === null
        ? stay
        : { now: { step: 'wait', first: greeted, slow: other }, cue: { do: 'pause', node: other } }
    }
    case 'wait':
      return (of(first)?.heardAtMs ?? null) === null ? stay : to('other')
    case 'other':
      return of(slow)?.greeted === true ? to('silence') : stay
    case 'silence':
      return slowHelloSentAtMs !== null && self.clockMs - slowHelloSentAtMs >= PATIENCE_MS ? to('doubt') : stay
    case 'doubt':
      return of(slow)?.belief === 'suspected' ? to('late', { do: 'wake' }) : stay
    case 'late':
      return (of(slow)?.heardAtMs ?? null) === null ? stay : to('trust')
    case 'trust':
      return of(slow)?.belief === 'alive' ? to('asked', first === null ? null : { do: 'greet', from: first }) : stay
    case 'asked':
      return self.inbox.some(({ body: message }) => message.kind === 'hello') ? to('answer') : stay
    case 'answer':
      return self.inbox.some(({ body: message, handled }) => message.kind === 'hello' && handled) ? to('done') : stay
    case 'done':
      return stay
  }
}
