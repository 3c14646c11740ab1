// The story of an unsafe setting, which the projector view shows and the instructor steps through.

import type { Challenge } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import type { Story } from '#shared/review/story/story.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { runInSlices } from '../run-in-slices.ts'
import { runChallenge } from './runs.ts'

const cachedStories = new Map<string, Promise<Story | 'none'>>()

async function buildStory(challenge: Challenge | null, setting: ChallengeSetting): Promise<Story | 'none'> {
  if (challenge === null) return 'none'
  const { recording } = await runChallenge(challenge, setting)
  const story = await runInSlices(buildStoryInSteps(challenge.mission, recording), new AbortController().signal)
  return story?.incident ? story : 'none'
}

/** Builds the story of a setting's violation, at most once in a page's life. A failure counts as no story. */
export const loadChallengeStory = (missionId: string, setting: ChallengeSetting): Promise<Story | 'none'> =>
  getOrInsert(cachedStories, JSON.stringify([missionId, setting]), () =>
    loadChallenge(missionId)
      .then(challenge => buildStory(challenge, setting))
      .catch((error: unknown) => {
        console.error(error)
        return 'none' as const
      }),
  )
