import { fetchRecordingInfo } from '../../api/recording-info.ts'
import type { ProjectedRecording } from '../../model/replay/projection.ts'
import { formatStories } from '../../model/stories.ts'
import { loadRecordingById } from './load.ts'

/** Fetches a recording's metadata, and the story that its class discussed. Never rejects. */
export async function fetchDetails(id: string) {
  const info = await fetchRecordingInfo(id)
  const [featured = null] = await formatStories(info?.story ? [info.story] : []).catch(() => [])
  return { info, featured }
}

/**
 * Loads a round of a class for its projector. Resolves to null if it is another class's, has been deleted, or cannot be
 * opened. Never rejects.
 */
export async function loadClassRecording(
  classCode: string,
  id: string,
  signal: AbortSignal,
): Promise<ProjectedRecording | null> {
  const { info, featured } = await fetchDetails(id)
  if (info?.classCode !== classCode) return null
  const loaded = await loadRecordingById(id, () => {}, signal)
  return loaded && { text: loaded.text, id, info, featured }
}
