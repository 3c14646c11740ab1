import { pathTo } from '../page/paths.ts'

/** After so long, in ms, a server that did not answer or was busy is asked again. */
const againMs = 2_000

/**
 * The text of a recording, or of the facts that were kept of it; null where the server has none, or when `signal` ends
 * the waiting.
 */
export async function recordingText(id: string, signal: AbortSignal, part: '' | '/facts' = ''): Promise<string | null> {
  while (!signal.aborted) {
    const text = await fetch(pathTo(`/api/recordings/${encodeURIComponent(id)}${part}`), { signal })
      .then(answer => (answer.ok ? answer.text() : answer.status === 429 || answer.status >= 500 ? undefined : null))
      .catch(() => undefined)
    if (text !== undefined) return text
    await new Promise(done => {
      setTimeout(done, againMs)
    })
  }
  return null
}
