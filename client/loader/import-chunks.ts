// Imports built chunks in a way that avoids two problems of a plain `import()`, in pages and workers.
//
// 1. An import cannot be aborted, and the browser remembers a failed one until the page reloads. So every file is first
//    downloaded into the HTTP cache, with retries, and the import finds it there.
// 2. If two imports reach the same module at once, WebKit may resolve the second before that module has run
//    (https://bugs.webkit.org/show_bug.cgi?id=242740). A top-level `await` in any of its dependencies is enough, even
//    one that never executes. So each chunk is imported once, and only after its dependencies have finished.

import { downloadAsset, everySecond, reportProgress } from './download.ts'

/** Time that the browser gets to load a downloaded file, in addition to twice the slowest download. */
const LOAD_TIMEOUT_MS = 6_000

const downloads = new Map<string, Promise<void>>()
const loads = new Map<string, Promise<unknown>>()
/** The URLs of the files that are being downloaded. */
export const pendingDownloads = new Set<string>()
const watches = new Set<{ waitedMs: number }>()
let downloadMsMax = 0

/** Downloads an asset, unless that is done or under way. Rejects if the server does not have it. */
export function downloadOnce(url: string): Promise<void> {
  async function run(): Promise<void> {
    pendingDownloads.add(url)
    try {
      downloadMsMax = Math.max(await downloadAsset(url), downloadMsMax)
    } catch (error) {
      downloads.delete(url)
      throw error
    } finally {
      pendingDownloads.delete(url)
    }
  }
  const pending = downloads.get(url) ?? run()
  downloads.set(url, pending)
  return pending
}

/**
 * Waits while the browser loads downloaded files. A browser without a cache requests them again, and that request can
 * stall too. `onTimeout` is then called once. The wait continues, because the request may only be slow.
 */
export function watchLoad<T>(loading: Promise<T>, onTimeout?: () => void): Promise<T> {
  if (onTimeout === undefined) return loading
  const watch = { waitedMs: 0 }
  watches.add(watch)
  // A module may be waiting for imports of its own. So downloads pause the timer, and a finished load restarts it.
  const stopTimer = everySecond(() => {
    if (pendingDownloads.size === 0) watch.waitedMs += 1_000
    if (watch.waitedMs < LOAD_TIMEOUT_MS + 2 * downloadMsMax) return
    stopTimer()
    onTimeout()
  })
  return loading.finally(() => {
    stopTimer()
    watches.delete(watch)
    for (const other of watches) other.waitedMs = 0
  })
}

const isStyleSheet = (url: string): boolean => url.endsWith('.css')

const appendStyleSheet = (href: string): Promise<unknown> =>
  new Promise((onload, reject) => {
    const onerror = (): void => reject(new Error(`The style sheet ${href} did not load.`))
    const link = document.createElement('link')
    document.head.append(Object.assign(link, { rel: 'stylesheet', crossOrigin: '', href, onload, onerror }))
  })

function loadOnce(url: string): Promise<unknown> {
  const loading = loads.get(url) ?? (isStyleSheet(url) ? appendStyleSheet(url) : import(/* @vite-ignore */ url))
  loads.set(url, loading)
  return loading.finally(reportProgress)
}

/**
 * Downloads and runs chunks and their style sheets. `urls` are absolute, and list each chunk after its dependencies.
 * Rejects if a file is missing or the browser fails to load it. `onTimeout` is that of `watchLoad`.
 */
export async function importChunks(urls: readonly string[], onTimeout?: () => void): Promise<void> {
  await Promise.all(urls.map(downloadOnce))
  // Style sheets come first, because components measure their layout.
  await watchLoad(Promise.all(urls.filter(isStyleSheet).map(loadOnce)), onTimeout)
  for (const url of urls) await watchLoad(loadOnce(url), onTimeout)
}
