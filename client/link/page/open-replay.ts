import { HANDED_OVER, handOver } from '../storage/hand-over.ts'
import { pathTo } from './paths.ts'

/** Timeout of the check that the server is reachable. */
const answerWithinMs = 4_000

/**
 * Opens the replay of a recording that exists only in this page. `hash` selects the position. Returns null on success,
 * otherwise the reason for the failure.
 */
export async function openReplay(text: string, hash: string): Promise<'tooLarge' | 'noNetwork' | null> {
  if (!handOver(text)) return 'tooLarge'
  // The new tab inherits the recording through session storage, and this tab keeps its result. Open it before any
  // `await`, or the browser blocks it as a pop-up.
  const tab = window.open('about:blank')
  // The replay page itself comes from the server.
  const there = await fetch(pathTo('/replay'), {
    method: 'HEAD',
    cache: 'no-store',
    signal: AbortSignal.timeout(answerWithinMs),
  }).then(
    ({ ok }) => ok,
    () => false,
  )
  if (!there) {
    tab?.close()
    return 'noNetwork'
  }
  const address = pathTo(`/replay${HANDED_OVER}${hash}`)
  if (tab === null) location.assign(address)
  else tab.location.replace(address)
  return null
}
