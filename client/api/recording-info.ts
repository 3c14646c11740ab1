import type { StoredStory } from '#shared/review/story/stored-story.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { getKeyHeaders } from '../storage/key-headers.ts'
import { pathTo } from '../navigation/paths.ts'
import { findSavedClass, saveClass } from '../storage/saved-classes.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

/** `story` is the one that the class discussed, if it came from this recording. */
type InfoWithStory = RecordingInfo & { story?: StoredStory }

const timeoutMs = 8_000
const TOO_MANY_REQUESTS = 429

const hasKeyBatch = (batch: number): boolean => getKeyHeaders(batch)[KEYS_HEADER] !== undefined

/**
 * Fetches a recording's metadata by its id or a share id. Sends this browser's saved instructor keys and seat tokens in
 * batches, until one is recognised. If the server refuses them, because of too many wrong guesses from this network,
 * retries without them. Returns null on failure.
 */
export async function fetchRecordingInfo(id: string): Promise<InfoWithStory | null> {
  const request = (headers: { [KEYS_HEADER]?: string }): Promise<Response> =>
    fetch(pathTo(`/api/recordings/${encodeURIComponent(id)}/about`), {
      headers: { ...headers },
      signal: AbortSignal.timeout(timeoutMs),
    })
  // Read all batches up front, because a concurrent request may reorder the keys.
  const batches = [getKeyHeaders()]
  while (hasKeyBatch(batches.length)) batches.push(getKeyHeaders(batches.length))
  try {
    for (let batch = 0; ; batch++) {
      const keyedResponse = await request(batches[batch] ?? {})
      const response = keyedResponse.status === TOO_MANY_REQUESTS ? await request({}) : keyedResponse
      if (!response.ok) return null
      // The response comes from our own server, so its type is trusted.
      const info = (await response.json()) as InfoWithStory
      const savedClass = findSavedClass(info.classCode ?? '')
      // Move the class to the front of the saved classes, so that later requests send its key in the first batch.
      if (batch > 0 && savedClass !== undefined) saveClass(savedClass)
      if (info.viewer !== 'anyone' || batch + 1 === batches.length) return info
    }
  } catch {
    return null
  }
}

/**
 * Returns the key headers for a recording. If there are more keys than the server checks, first moves the key of the
 * recording's class to the front.
 */
export async function resolveKeyHeadersFor(id: string): Promise<{ [KEYS_HEADER]?: string }> {
  if (hasKeyBatch(1)) await fetchRecordingInfo(id)
  return getKeyHeaders()
}
