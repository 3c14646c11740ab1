// Chooses the stories that the projector view tells after a round. Like the choice of the cause, it depends only on the
// recordings, so the server stores no more than a subject and the number of a step.

import type { Mission } from '../../sim/model/mission.ts'
import type { RootCause, RoundResult } from '../../sim/model/results.ts'
import type { StoryStep } from '../../sim/model/view/story.ts'
import type { Steps } from './diagram.ts'
import { buildStoryInSteps, rankByCriteria } from './story.ts'
import type { AnalysedRound, ChosenCause } from '../debrief/cause/choose.ts'

/** What one press of Space shows: the step `index` of a story. */
export interface StoryFrame {
  title: string
  steps: readonly StoryStep[]
  index: number
  /** Null unless this is the story of the chosen cause. */
  chosen: ChosenCause | null
  /** The name of the cluster, or null for bots. Not for the projector view. */
  cluster: string | null
}

export interface ClassStories {
  /** The story of the chosen cause. If that is only an example, the story of one of the clusters follows it. */
  cause: readonly StoryFrame[]
  /** The most instructive story that really happened in the class. */
  class: readonly StoryFrame[]
}

/** Returns the frames of a round's story, by default that of its most instructive cause. None if nothing happened. */
export function* storyFramesInSteps(
  mission: Mission,
  { recording, results }: AnalysedRound,
  cause?: RootCause,
): Steps<StoryFrame[]> {
  const story = yield* buildStoryInSteps(mission, recording, { results, cause })
  if (story === null) return []
  const { title, steps } = story
  return steps.map((_, index) => ({ title, steps, index, chosen: null, cluster: recording.header.cluster }))
}

/** Prefers a violation, then a broken assumption, then safety that students earned without luck and under test. */
export function storyRankOf({ safety, moves }: RoundResult): number {
  return rankByCriteria([
    safety.causes > 0,
    safety.brokenAssumption !== undefined,
    moves.right > 0,
    safety.isLucky !== true,
    safety.isExercised,
  ])
}

/** One move can violate several invariants at once. Returns the violation that the instructor view has named. */
const namedCauseOf = ({ round, cause }: ChosenCause): RootCause =>
  round.results
    .causes()
    .find(
      ({ atMs, effect, violations }) =>
        violations.includes(cause.effect) &&
        atMs === cause.atMs &&
        effect.atMs === cause.effect.atMs &&
        effect.severity === cause.effect.severity,
    ) ?? cause

/** Computes the stories of a class from its shortlisted rounds, and yields often. */
export function* classStoriesInSteps(
  mission: Mission,
  rounds: readonly AnalysedRound[],
  chosen: ChosenCause | null,
): Steps<ClassStories> {
  const cluster = chosen?.origin?.recording.header.cluster ?? null
  const frames = chosen === null ? [] : yield* storyFramesInSteps(mission, chosen.round, namedCauseOf(chosen))
  const ofCause = frames.map(frame => ({ ...frame, chosen, cluster }))
  const [best] = rounds.toSorted((a, b) => storyRankOf(b.results.result()) - storyRankOf(a.results.result()))
  if (best === undefined || (chosen !== null && rounds.includes(chosen.round)))
    return { cause: ofCause, class: ofCause }

  const ofClass = yield* storyFramesInSteps(mission, best)
  return { cause: [...ofCause, ...ofClass], class: ofClass }
}
