// Chooses and builds a class's stories without a server.

import { buildRequestedInSteps, runStoryJob } from '#server/stories/jobs.ts'
import { runInStoryThread } from '#server/stories/threads.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { chooseFirstStories, surveyOf } from '#shared/review/story/choose.ts'
import type { StoryRequest, StorySource } from '#shared/review/story/choose.ts'
import type { AnalysedRound, ClassStory } from '#shared/review/story/class-stories.ts'
import type { Steps } from '#shared/review/story/diagram.ts'
import { formatStoredStory } from '#shared/review/story/stored-story.ts'
import type { StoredStory } from '#shared/review/story/stored-story.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { inLanguage } from '../../../helpers/in-language.ts'

/** Returns the source of a class whose clusters played these rounds. `language` must be that of `mission`. */
export function storySourceOf(mission: Mission, rounds: readonly AnalysedRound[], language = 'en'): StorySource {
  const run = <Result>(steps: Steps<Result>) => inLanguage(language, () => runToCompletion(steps))
  return {
    mission,
    surveys: rounds.map(({ results }, cluster) => surveyOf(mission, cluster, results)),
    isClean: async (cluster, outline) => rounds[cluster]!.results.incidents.complete(outline).isClean,
    async build(request) {
      const { story = null } =
        request === 'example'
          ? await runStoryJob(mission, { kind: 'example', missionId: mission.id }, run)
          : run(buildRequestedInSteps(mission, rounds[request.cluster]!, request))
      return story
    },
  }
}

/** Returns the best story of its own that a class would project, if any. Its `cluster` is that of its round. */
export async function findProjectedStory(
  mission: Mission,
  rounds: readonly AnalysedRound[],
  language = 'en',
): Promise<ClassStory | undefined> {
  const [story] = (await chooseFirstStories(storySourceOf(mission, rounds, language))).stories
  const round = rounds[story?.cluster ?? -1]
  return story && round && { ...formatStoredStory(story, mission), cluster: round.cluster }
}

/** Builds a story in the server's thread, and returns it as it would come from the store. */
export async function buildStoredStory(
  { header, entries }: Recording,
  request: StoryRequest | 'example',
): Promise<StoredStory | null> {
  const recording = { header, entries: entries.map(entry => JSON.stringify(entry)) }
  const { story = null } = await runInStoryThread({
    missionId: header.missionId,
    ...(request === 'example' ? { kind: 'example' } : { kind: 'story', recording, request }),
  })
  return JSON.parse(JSON.stringify(story))
}
