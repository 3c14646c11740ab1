import type { StoredStory, StoryBatch, StoryResource } from '#shared/review/story/stored-story.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { download } from '../loader/download.ts'
import { pathTo } from '../navigation/paths.ts'
import type { ClassAccess } from './http.ts'

/**
 * Fetches stories of the round to which a recording belongs, with an instructor or projector key. It waits while
 * they are being built or the server is unreachable, and finds none if the server cannot build them or
 * `signal` aborts.
 */
export async function fetchStories(
  { code, key }: ClassAccess,
  recordingId: string,
  resource: StoryResource,
  signal: AbortSignal,
): Promise<readonly StoredStory[]> {
  const url = pathTo(`/api/classes/${encodeURIComponent(code)}/stories/${encodeURIComponent(recordingId)}/${resource}`)
  for (;;) {
    const file = await download(url, { signal, headers: { [KEYS_HEADER]: `Bearer ${key}` } }).catch(() => null)
    // The cast is safe because the response is from this program's server.
    if (file?.status !== 202) return file?.status === 200 ? (JSON.parse(file.text) as StoryBatch).stories : []
  }
}
