import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { proxyFault } from '../api/proxy-fault.ts'
import { historyEntry, updateHistoryState } from './history-entry.ts'
import { pathTo } from './paths.ts'

/** Reloads a page that was open while the server was updated. The page's URL leads back to its seat or class. */

/** Prevents a reload loop when servers of different versions answer in turn, or a file stays missing. */
const reloadEveryMsMin = 30_000
const POLL_INTERVAL_MS = 3_000

/** The page's build id. Undefined in development. */
const build =
  typeof document === 'undefined' ? undefined : document.querySelector<HTMLMetaElement>('meta[name="build"]')?.content

let isLeaving = false

/** Reloads unless the page did so recently. Returns whether it is reloading. */
function reload(): boolean {
  const sinceMs = Math.abs(Date.now() - (historyEntry().reloadedAtMs ?? 0))
  if (sinceMs >= reloadEveryMsMin && updateHistoryState({ reloadedAtMs: Date.now() })) {
    isLeaving = true
    location.reload()
  }
  return isLeaving
}

/** Reloads the page if the response comes from a different build. Returns whether it is reloading. */
export function reloadIfOutdated({ headers }: Response): boolean {
  const served = headers.get(BUILD_HEADER)
  return build !== undefined && served !== null && served !== build && reload()
}

let isWaiting = false
let loadingAhead = 0

/**
 * Preloads code that is needed later. A failure is ignored and triggers no reload, so that it cannot interrupt a round.
 */
export async function loadAhead(load: () => Promise<unknown>): Promise<void> {
  loadingAhead++
  await load().catch(() => undefined)
  loadingAhead--
}

/**
 * Handles a file that failed to load, because an update removed it or a network error occurred that the browser will
 * not retry. Reloads once the server responds: reloading earlier would show the browser's error page.
 */
export function reloadForMissingFile(): void {
  if (isWaiting || loadingAhead > 0) return
  isWaiting = true
  const pollServer = async (): Promise<void> => {
    const answer = await fetch(pathTo('/api/addresses'), { signal: AbortSignal.timeout(POLL_INTERVAL_MS) }).catch(
      () => null,
    )
    if (answer === null || (await proxyFault(answer)) !== null) setTimeout(() => void pollServer(), POLL_INTERVAL_MS)
    else isWaiting = reload()
  }
  void pollServer()
}

/**
 * Reloads the page if a worker's script fails to load, which the browser reports only as an error event without a
 * message.
 */
export function watchWorker(worker: Worker): Worker {
  worker.addEventListener('error', ({ message }) => {
    if (message) return
    reloadForMissingFile()
    reportError(new Error('a worker did not start'))
  })
  return worker
}
