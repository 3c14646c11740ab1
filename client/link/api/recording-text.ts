import { pathTo } from '../page/paths.ts'

/** Delay before retrying when the server is unreachable or busy. */
const RETRY_DELAY_MS = 2_000

/**
 * Fetches a recording, or its stored facts, as text, and retries transient failures. Returns null if the server has
 * none or `signal` aborts.
 */
export async function fetchRecordingText(
  id: string,
  signal: AbortSignal,
  part: '' | '/facts' = '',
): Promise<string | null> {
  while (!signal.aborted) {
    const text = await fetch(pathTo(`/api/recordings/${encodeURIComponent(id)}${part}`), { signal })
      .then(response =>
        response.ok ? response.text() : response.status === 429 || response.status >= 500 ? undefined : null,
      )
      .catch(() => undefined)
    if (text !== undefined) return text
    await new Promise(resolve => {
      setTimeout(resolve, RETRY_DELAY_MS)
    })
  }
  return null
}
