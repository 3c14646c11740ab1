import type { NodeId } from '#shared/sim/model/types.ts'
import { SUSPECT_AFTER_MS } from './tutorial-mission.ts'
import type { TutorialSelf } from './tutorial-mission.ts'

/** The tutorial's steps, in order. */
export const TUTORIAL_STEPS = [
  'send',
  'wait',
  'other',
  'silence',
  'doubt',
  'late',
  'trust',
  'asked',
  'answer',
  'done',
] as const
type Step = (typeof TUTORIAL_STEPS)[number]

/** The current step, the peer that was greeted first, and the other peer, which will be slow. */
export interface TutorialProgress {
  step: Step
  first: NodeId | null
  slow: NodeId | null
}

export const INITIAL_PROGRESS: TutorialProgress = { step: 'send', first: null, slow: null }

/**
 * The scripted event on entering a step. The slow peer pauses at the first hello and resumes once it is suspected. The
 * first peer sends its own hello at the end.
 */
export type TutorialCue = { do: 'pause'; node: NodeId } | { do: 'wake' } | { do: 'greet'; from: NodeId } | null

/**
 * Computes the next step from the state of the student's node, or returns the same step. It depends only on that state,
 * so actions out of order do no harm.
 */
export function advanceTutorial(
  current: TutorialProgress,
  self: TutorialSelf,
): { progress: TutorialProgress; cue: TutorialCue } {
  const peerState = (id: NodeId | null) => (id === null ? undefined : self.memory.of[id])
  const unchanged = { progress: current, cue: null }
  const goTo = (step: Step, cue: TutorialCue = null): { progress: TutorialProgress; cue: TutorialCue } => ({
    progress: { ...current, step },
    cue,
  })
  const { first, slow } = current
  const slowHelloSentAtMs = peerState(slow)?.helloSentAtMs ?? null
  switch (current.step) {
    case 'send': {
      const greeted = self.peers.find(id => peerState(id)?.greeted === true) ?? null
      const other = self.peers.find(id => id !== greeted) ?? null
      return greeted === null || other === null
        ? unchanged
        : { progress: { step: 'wait', first: greeted, slow: other }, cue: { do: 'pause', node: other } }
    }
    case 'wait':
      return (peerState(first)?.lastHeardAtMs ?? null) === null ? unchanged : goTo('other')
    case 'other':
      return peerState(slow)?.greeted === true ? goTo('silence') : unchanged
    case 'silence':
      return slowHelloSentAtMs !== null && self.clockMs - slowHelloSentAtMs >= SUSPECT_AFTER_MS
        ? goTo('doubt')
        : unchanged
    case 'doubt':
      return peerState(slow)?.belief === 'suspected' ? goTo('late', { do: 'wake' }) : unchanged
    case 'late':
      return (peerState(slow)?.lastHeardAtMs ?? null) === null ? unchanged : goTo('trust')
    case 'trust':
      return peerState(slow)?.belief === 'alive'
        ? goTo('asked', first === null ? null : { do: 'greet', from: first })
        : unchanged
    case 'asked':
      return self.inbox.some(({ body }) => body.kind === 'hello') ? goTo('answer') : unchanged
    case 'answer':
      return self.inbox.some(({ body, handled }) => body.kind === 'hello' && handled) ? goTo('done') : unchanged
    case 'done':
      return unchanged
  }
}
