import type { ClassStory } from '#shared/review/story/class-stories.ts'
import type { StoredStory } from '#shared/review/story/stored-story.ts'
import { loadMission } from '../loader/missions.ts'

const loadFormatter = () => import('#shared/review/story/stored-story.ts')

/** Formats stories once they have arrived, and downloads the code for that while the server builds them. */
export async function formatPendingStories(pending: Promise<readonly StoredStory[]>): Promise<ClassStory[]> {
  const [stories] = await Promise.all([pending, loadFormatter()])
  return formatStories(stories)
}

/** Returns the stored stories of a round in the page's language. It downloads the catalogues that they need. */
export async function formatStories(stories: readonly StoredStory[]): Promise<ClassStory[]> {
  if (stories[0] === undefined) return []
  const [mission, { formatStoredStory }] = await Promise.all([loadMission(stories[0].missionId), loadFormatter()])
  return mission === null ? [] : stories.map(story => formatStoredStory(story, mission))
}
