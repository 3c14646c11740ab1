import type { RecordingInfo } from '#shared/wire/about.ts'
import { keysHeld } from '../storage/keys-held.ts'
import { pathTo } from '../page/paths.ts'
import { heldClass, holdClass } from '../storage/held-classes.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

/** URL fragment that opens a report at the reader's own seat. */
export const OWN_SEAT = '#own'

const answerMsMax = 8_000
const WAIT = 429

const holdsMore = (batches: number): boolean => keysHeld(batches)[KEYS_HEADER] !== undefined

/**
 * Fetches a recording's metadata by its id or a share id. Returns null on failure. If the server refuses the keys,
 * because of too many wrong guesses from this network, retries without them.
 */
export async function fetchRecordingInfo(id: string): Promise<RecordingInfo | null> {
  const request = (headers: { [KEYS_HEADER]?: string }): Promise<Response> =>
    fetch(pathTo(`/api/recordings/${encodeURIComponent(id)}/about`), {
      headers: { ...headers },
      signal: AbortSignal.timeout(answerMsMax),
    })
  // Read all batches up front, because a concurrent request may reorder the keys.
  const batches = [keysHeld()]
  while (holdsMore(batches.length)) batches.push(keysHeld(batches.length))
  try {
    for (let batch = 0; ; batch++) {
      const shown = await request(batches[batch] ?? {})
      const answer = shown.status === WAIT ? await request({}) : shown
      if (!answer.ok) return null
      // The response comes from our own server, so its type is trusted.
      const about = (await answer.json()) as RecordingInfo
      const held = heldClass(about.classCode ?? '')
      // Move an old class to the front, so that later requests send its key in the first batch.
      if (batch > 0 && held !== undefined) holdClass(held)
      if (about.viewer !== 'anyone' || batch + 1 === batches.length) return about
    }
  } catch {
    return null
  }
}

/**
 * Returns the key headers for a recording. If there are more keys than the server checks, first moves the key of the
 * recording's class to the front.
 */
export async function keysFor(id: string): Promise<{ [KEYS_HEADER]?: string }> {
  if (holdsMore(1)) await fetchRecordingInfo(id)
  return keysHeld()
}
