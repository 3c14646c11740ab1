import type { ClassStory } from '#shared/review/story/class-stories.ts'
import type { StoredStory } from '#shared/review/story/stored-story.ts'
import { loadMission } from './missions.ts'

/** Returns the stored stories of a round in the page's language. It downloads the catalogues that they need. */
export async function formatStories(stories: readonly StoredStory[]): Promise<ClassStory[]> {
  if (stories[0] === undefined) return []
  const [mission, { formatStoredStory }] = await Promise.all([
    loadMission(stories[0].missionId),
    import('#shared/review/story/stored-story.ts'),
  ])
  return mission === null ? [] : stories.map(story => formatStoredStory(story, mission))
}
