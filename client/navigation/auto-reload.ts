// Reloads a page that was open while a new version of the server was deployed. The page's URL leads back to its seat or
// class.

import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { getHistoryState, updateHistoryState } from '../storage/history-entry.ts'

/** Prevents a reload loop when servers of different versions answer in turn, or a file stays missing. */
const RELOAD_INTERVAL_MS_MIN = 30_000

/** The page's build id. Undefined in development. */
const build =
  typeof document === 'undefined' ? undefined : document.querySelector<HTMLMetaElement>('meta[name="build"]')?.content

let isReloading = false

/** Reloads unless the page did so recently. Returns whether it is reloading. */
export function reloadUnlessRecent(): boolean {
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
  return build !== undefined && serverBuild !== null && serverBuild !== build && reloadUnlessRecent()
}
