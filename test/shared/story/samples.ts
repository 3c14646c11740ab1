// Stories of rounds that scripted students play through the decision cards.

import { computeResultInSteps } from '#shared/analysis/stars.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { buildStoryInSteps } from '#shared/story/story.ts'
import type { RoundStory } from '#shared/story/story.ts'
import { answerCarelessly, answerCorrectly, playDecisionCards } from '../missions/card-students.ts'

export type StoryKind = 'violation' | 'safe'

/** The percentages of cards on which careless students take a random action. The seed selects one. */
const CARELESS_PERCENTS = [15, 30, 50]

/** Plays a class round: a careless one for a violation, which is likely but not certain, or else a faultless one. */
export const sampleRound = (mission: Mission, seed: number, kind: StoryKind): Recording =>
  playDecisionCards(mission, {
    seed,
    stage: Math.floor(seed / 2) % 2 === 0 ? 'guided' : 'unguided',
    strategy: kind === 'safe' ? answerCorrectly : answerCarelessly(CARELESS_PERCENTS[seed % CARELESS_PERCENTS.length]!),
  })

/** Returns a recording's results, and the story that a page opens with. */
export function analyse(mission: Mission, recording: Recording) {
  const results = runToCompletion(computeResultInSteps(recording, mission))
  return { results, story: runToCompletion(buildStoryInSteps(mission, recording, { results }))! }
}

/** Returns the story of a sample round, or null if it turned out to be of the other kind. */
export function sampleStory(mission: Mission, seed: number, kind: StoryKind): RoundStory | null {
  const { story } = analyse(mission, sampleRound(mission, seed, kind))
  return (story.cause === null) === (kind === 'safe') ? story : null
}
