import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { proxyFault } from '../api/proxy-fault.ts'
import { historyEntry, keepInEntry } from './history-entry.ts'
import { pathTo } from './paths.ts'

/** A page that was open while the server was updated loads itself anew. Its address leads back to its seat or class. */

/** Two servers of different versions may answer in turn, and a file may stay missing: no page reloads in a circle. */
const reloadEveryMsMin = 30_000
const askEveryMs = 3_000

/** None while developing. */
const build =
  typeof document === 'undefined' ? undefined : document.querySelector<HTMLMetaElement>('meta[name="build"]')?.content

let isLeaving = false

/** Says whether the page is on its way out. */
function reload(): boolean {
  const sinceMs = Math.abs(Date.now() - (historyEntry().reloadedAtMs ?? 0))
  if (sinceMs >= reloadEveryMsMin && keepInEntry({ reloadedAtMs: Date.now() })) {
    isLeaving = true
    location.reload()
  }
  return isLeaving
}

/** Loads the page anew if this answer comes from a server with other pages; says whether it does. */
export function reloadIfOutdated({ headers }: Response): boolean {
  const served = headers.get(BUILD_HEADER)
  return build !== undefined && served !== null && served !== build && reload()
}

let isWaiting = false
let loadingAhead = 0

/** Loads what is needed only later. If it fails nobody's round is interrupted: whoever needs it asks again. */
export async function loadAhead(load: () => Promise<unknown>): Promise<void> {
  loadingAhead++
  await load().catch(() => undefined)
  loadingAhead--
}

/**
 * A file of the page did not come: an update took it away, or the network lost it and the browser will not ask again.
 * Loads the page anew as soon as the server answers. Any sooner, the browser's own error would take the page's place.
 */
export function reloadForMissingFile(): void {
  if (isWaiting || loadingAhead > 0) return
  isWaiting = true
  const ask = async (): Promise<void> => {
    const answer = await fetch(pathTo('/api/addresses'), { signal: AbortSignal.timeout(askEveryMs) }).catch(() => null)
    if (answer === null || (await proxyFault(answer)) !== null) setTimeout(() => void ask(), askEveryMs)
    else isWaiting = reload()
  }
  void ask()
}

/** A worker whose file did not come tells only whoever started it, by an event without a message. */
export function watchWorker(worker: Worker): Worker {
  worker.addEventListener('error', ({ message }) => {
    if (message) return
    reloadForMissingFile()
    reportError(new Error('a worker did not start'))
  })
  return worker
}
