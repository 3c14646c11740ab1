// The build routes every `import()` of a page through `lazyImport`: see the Vite plugin `loadLazyFiles`. Callers write
// a plain `import()`, which stays pending for as long as the network fails.

import { reloadUnlessRecent } from '../navigation/auto-reload.ts'
import { onStall } from './download.ts'
import { importChunks, pendingDownloads } from './import-chunks.ts'
import { showLoadFailure, showWaiting } from './notice.ts'
import { inPageLanguage, listPageFiles, waitUntilReloadable } from './page-files.ts'

/** Seconds without progress after which the page says that it is waiting. */
const NOTICE_DELAY_S = 2

let isPreloading = false
let isRecovering = false
/** Read at once, because the links are relative and a page may change its URL. */
const pageFiles = typeof document === 'undefined' ? [] : listPageFiles(document)

/**
 * Loads code that the page needs later or can do without. Imports that `load` starts before its first `await` show no
 * notice and cause no reload, so they cannot interrupt a round. Never rejects.
 */
export async function preload(load: () => Promise<unknown>): Promise<void> {
  isPreloading = true
  const loading = new Promise(resolve => void resolve(load()))
  isPreloading = false
  await loading.catch(() => undefined)
}

/**
 * Reloads the page for a file that an update has removed, or that the browser will not request again. If the last
 * automatic reload did not help, it offers a button instead.
 */
export function reloadForMissingFile(): void {
  if (isRecovering) return
  isRecovering = true
  const hideNotice = showWaiting()
  void waitUntilReloadable().then(() => {
    isRecovering = reloadUnlessRecent()
    if (isRecovering) return
    hideNotice()
    showLoadFailure()
  })
}

/** Waits for `loading`, which needs the files at `urls`. Names a file that is late, and reloads after a failure. */
export async function waitForFiles<T>(urls: readonly string[], loading: Promise<T>): Promise<T> {
  let hideNotice: (() => void) | undefined
  const stopTimer = onStall(NOTICE_DELAY_S, () => {
    hideNotice ??= showWaiting(urls.find(url => pendingDownloads.has(url)) ?? urls.at(-1))
  })
  try {
    return await loading
  } catch (error) {
    reloadForMissingFile()
    // The user may have caused the failure by leaving, and must then see no error.
    await waitUntilReloadable()
    throw error
  } finally {
    stopTimer()
    hideNotice?.()
  }
}

/** Loads `files`, whose paths are relative to `baseUrl`, and then returns the result of the original import. */
export async function lazyImport<T>(
  load: () => Promise<T>,
  files: readonly string[] = [],
  baseUrl?: string,
): Promise<T> {
  const urls = files.map(file => new URL(inPageLanguage(file), baseUrl).href).filter(url => !pageFiles.includes(url))
  if (urls.length > 0)
    await (isPreloading ? importChunks(urls) : waitForFiles(urls, importChunks(urls, reloadForMissingFile)))
  return load()
}
