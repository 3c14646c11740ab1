// Reloads a page that was open while a new version of the server was deployed. The page's URL leads back to its seat or
// class.

import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { detectProxyError } from '../api/proxy-error.ts'
import { getHistoryState, updateHistoryState } from './history-entry.ts'
import { isStaticSite, pathTo } from './paths.ts'

/** Prevents a reload loop when servers of different versions answer in turn, or a file stays missing. */
const RELOAD_INTERVAL_MS_MIN = 30_000
const POLL_INTERVAL_MS = 3_000

/** The page's build id. Undefined in development. */
const build =
  typeof document === 'undefined' ? undefined : document.querySelector<HTMLMetaElement>('meta[name="build"]')?.content

let isReloading = false

/** Reloads unless the page did so recently. Returns whether it is reloading. */
function reload(): boolean {
  const elapsedMs = Math.abs(Date.now() - (getHistoryState().reloadedAtMs ?? 0))
  if (elapsedMs >= RELOAD_INTERVAL_MS_MIN && updateHistoryState({ reloadedAtMs: Date.now() })) {
    isReloading = true
    location.reload()
  }
  return isReloading
}

/** Reloads the page if the response comes from a different build. Returns whether it is reloading. */
export function reloadIfOutdated({ headers }: Response): boolean {
  const serverBuild = headers.get(BUILD_HEADER)
  return build !== undefined && serverBuild !== null && serverBuild !== build && reload()
}

let isWaiting = false
let preloadCount = 0

/**
 * Preloads code that is needed later. A failure is ignored and triggers no reload, so that it cannot interrupt a round.
 */
export async function preload(load: () => Promise<unknown>): Promise<void> {
  preloadCount++
  await load().catch(() => undefined)
  preloadCount--
}

/**
 * Handles a file that failed to load, because an update removed it or a network error occurred that the browser will
 * not retry. Reloads once the server responds: reloading earlier would show the browser's error page.
 */
export function reloadForMissingFile(): void {
  if (isWaiting || preloadCount > 0) return
  isWaiting = true
  const pollServer = async (): Promise<void> => {
    const response = await fetch(pathTo(isStaticSite ? '/' : '/api/ping'), {
      signal: AbortSignal.timeout(POLL_INTERVAL_MS),
    }).catch(() => null)
    if (response === null || (!isStaticSite && (await detectProxyError(response)) !== null))
      setTimeout(() => void pollServer(), POLL_INTERVAL_MS)
    else isWaiting = reload()
  }
  void pollServer()
}
