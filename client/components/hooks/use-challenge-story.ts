import { commonestUnsafeOf } from '#shared/lesson/plans/proposals.ts'
import type { Story } from '#shared/review/story/story.ts'
import type { ChallengeOverview } from '#shared/wire/challenge.ts'
import { useLoaded } from './use-loaded.ts'

/** Returns the story of a closed challenge's commonest unsafe setting. Its code loads on demand. */
export function useChallengeStory(overview: ChallengeOverview | null): Story | 'pending' | 'none' {
  const missionId = overview?.missionId ?? ''
  const setting = overview?.status === 'closed' ? commonestUnsafeOf(overview) : null
  const story = useLoaded(
    () =>
      setting === null
        ? undefined
        : import('../../model/challenge/story.ts').then(({ loadChallengeStory }) =>
            loadChallengeStory(missionId, setting),
          ),
    [missionId, JSON.stringify(setting)],
  )
  return setting === null ? 'none' : (story ?? 'pending')
}
