import { missions } from '#platform'
import { formatStoredStory, STORY_CATALOGUES } from '#shared/review/story/stored-story.ts'
import type { StoredStory } from '#shared/review/story/stored-story.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { CATALOGUE_LOADERS } from '#text/catalogues'
import { LANGUAGES } from '#text/languages'
import type { TranslatedStory } from '../class/story-vote.ts'

/** Returns a stored story in every language. Rejects if its mission is unknown. A page cannot import this module. */
export async function translateStory(story: StoredStory): Promise<TranslatedStory> {
  const mission = missions[story.missionId] ?? fail(`there is no mission ${story.missionId}`)
  const modules = await Promise.all(
    Object.keys({ ...STORY_CATALOGUES, ...mission.catalogues }).map(async name => {
      const load = CATALOGUE_LOADERS[name] ?? fail(`there is no catalogue ${name}`)
      return { name, module: await load() }
    }),
  )
  return Object.fromEntries(
    Object.keys(LANGUAGES).map(language => {
      const catalogues = Object.fromEntries(modules.map(({ name, module }) => [name, module.textsIn(language)]))
      return [language, formatStoredStory(story, { catalogues })]
    }),
  )
}
