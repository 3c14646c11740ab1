import { useMemo } from 'preact/hooks'
import type { ClassStory } from '#shared/review/story/class-stories.ts'
import type { StoryResource } from '#shared/review/story/stored-story.ts'
import type { ClassAccess } from '../../api/http.ts'
import { fetchStories } from '../../api/stories.ts'
import { formatPendingStories } from '../../model/stories.ts'
import { useLoaded } from './use-loaded.ts'

/** Returns stories of the round to which a recording belongs, in the page's language. Null until they have arrived. */
export function useStoredStories(
  access: ClassAccess,
  recordingId: string | undefined,
  resource: StoryResource,
): readonly ClassStory[] | null {
  return useLoaded(
    signal =>
      recordingId === undefined ? undefined : formatPendingStories(fetchStories(access, recordingId, resource, signal)),
    [access.key, recordingId, resource],
  )
}

/**
 * Returns the stories that the instructor may project, in the order of `shared/review/story/choose.ts`. The list grows
 * once, and an index never changes. It is empty if no story could be built.
 */
export function useClassStories(
  access: ClassAccess,
  recordingId: string | undefined,
): readonly ClassStory[] | 'pending' {
  const first = useStoredStories(access, recordingId, 'first')
  const further = useStoredStories(access, first === null ? undefined : recordingId, 'further')
  return useMemo(() => (first === null ? 'pending' : [...first, ...(further ?? [])]), [first, further])
}
