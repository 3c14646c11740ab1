import { download } from '../loader/download.ts'
import { pathTo } from '../page/paths.ts'

/**
 * Fetches a recording, or its stored facts, as text, and retries transient failures. Returns null if the server has
 * none or `signal` aborts.
 */
export async function fetchRecordingText(
  id: string,
  signal: AbortSignal,
  part: '' | '/facts' = '',
): Promise<string | null> {
  const file = await download(pathTo(`/api/recordings/${encodeURIComponent(id)}${part}`), { signal }).catch(() => null)
  return file?.status === 200 ? file.text : null
}
