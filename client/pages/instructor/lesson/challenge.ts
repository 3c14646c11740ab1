// What the instructor view needs of the challenge on the class's screens.

import type { ChallengeSlide } from '#shared/classroom/lesson/slides.ts'
import { challengeSlideOf } from '#shared/lesson/plans/challenge-step.ts'
import type { StoryStep } from '#shared/sim/model/view/story.ts'
import type { ChallengeOverview } from '#shared/wire/challenge.ts'
import { useChallengeStory } from '../../../components/hooks/use-challenge-story.ts'
import type { SessionProps } from '../state/session.ts'

export interface ProjectedChallenge {
  slide: ChallengeSlide
  /** Null until the server has sent it. */
  overview: ChallengeOverview | null
  /** Whether the next step has to wait: for the overview, the last runs or the story. */
  isPending: boolean
  /** The story of the commonest unsafe setting. Empty until the challenge is closed, and if there is none. */
  steps: readonly StoryStep[]
  /** The index of the projected step, or -1 while the plot is shown. */
  frame: number
}

/** Returns the challenge on the class's screens, or null. */
export function useProjectedChallenge({ session, lobby }: SessionProps): ProjectedChallenge | null {
  const slide = challengeSlideOf(lobby)
  const latest = session.challenge.value
  const overview = latest?.missionId === slide?.missionId ? latest : null
  const story = useChallengeStory(overview)
  if (slide === null) return null
  const steps = typeof story === 'object' ? story.steps : []
  const isPending = overview === null || overview.status === 'closing' || story === 'pending'
  return { slide, overview, isPending, steps, frame: Math.min(slide.frame ?? -1, steps.length - 1) }
}
