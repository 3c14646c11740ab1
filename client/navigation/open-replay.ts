import { recordingChecksum } from '#shared/recording/format.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { handOverRecording } from '../storage/hand-over.ts'
import { localPath } from './local-address.ts'
import { pathTo } from './paths.ts'

/** Timeout of the check that the server is reachable. */
const TIMEOUT_MS = 4_000

/**
 * Opens the replay of a recording that exists only in this page. The replay page stores it. `hash` selects the
 * position, and `ownNode` is the node that the user played. Returns null on success, or else why it failed.
 */
export async function openReplay(
  text: string,
  hash: string,
  ownNode?: NodeId,
): Promise<'tooLarge' | 'noNetwork' | null> {
  const isStored = handOverRecording(text)
  // A new tab lets this one keep its result. Open it before any `await`, or the browser blocks it as a pop-up.
  const tab = window.open('about:blank')
  if (tab === null && !isStored) return 'tooLarge'
  // The replay page itself comes from the server, or from the static site's service worker, which answers only GET.
  const isReachable = await fetch(pathTo('/replay'), {
    cache: 'no-store',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).then(
    ({ ok }) => ok,
    () => false,
  )
  if (!isReachable) {
    tab?.close()
    return 'noNetwork'
  }
  const url = localPath({ checksum: recordingChecksum(text), ownNode }, hash)
  if (tab === null) location.assign(url)
  else tab.location.replace(url)
  return null
}
