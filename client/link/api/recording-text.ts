import { download } from '../loader/download.ts'
import { pathTo } from '../page/paths.ts'

/** Fetches a recording as text, and retries transient failures. Null if the server has none or `signal` aborts. */
export async function fetchRecordingText(id: string, signal: AbortSignal): Promise<string | null> {
  const file = await download(pathTo(`/api/recordings/${encodeURIComponent(id)}`), { signal }).catch(() => null)
  return file?.status === 200 ? file.text : null
}
