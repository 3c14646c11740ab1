import type { ClassStory } from '#shared/review/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { fetchRecordings } from '../../link/api/recordings.ts'
import { LONG_SLICE_MS, runInSlices } from '../../model/run-in-slices.ts'
import { useLoaded } from './use-loaded.ts'

/** The recordings of a class's round. */
export interface ClassRecordings {
  /** In cluster order. */
  ids: readonly string[]
}

/**
 * Returns the stories that the instructor may project, in the page's language and the order of `classStoriesInSteps`.
 * The list may grow, but an index never changes. It is empty if no story could be built.
 */
export function useClassStories(
  mission: Mission | undefined,
  { ids }: ClassRecordings,
): readonly ClassStory[] | 'pending' {
  const stories = useLoaded(async () => {
    if (mission === undefined || ids.length === 0) return null
    const { classStoriesInSteps } = await import('#shared/review/story/class-stories.ts')
    const { signal } = new AbortController()
    const steps = classStoriesInSteps(mission, await fetchRecordings(mission, ids, signal))
    return runInSlices(steps, signal, () => undefined, LONG_SLICE_MS)
  }, [mission, ids.join()])
  return stories ?? 'pending'
}
