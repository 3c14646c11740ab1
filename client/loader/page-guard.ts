// Watches the files that a page's HTML names, until the page starts. If one fails or stalls, it downloads them with
// retries and reloads, which loses nothing at that point. The build inlines this script, so it needs no request itself.

import { getHistoryState, updateHistoryState } from '../storage/history-entry.ts'
import { STALL_S, downloadAsset, onStall, reportProgress } from './download.ts'
import { showLoadFailure, showWaiting } from './notice.ts'
import { fileOf, isAsset, listPageFiles, pendingNavigation, waitUntilReloadable } from './page-files.ts'
import { takeUrlCredential } from '../storage/url-credential.ts'

/** Reloads in a row after which the page stops trying and offers a button. */
const RELOADS_MAX = 4

const { failedStarts = 0 } = getHistoryState()
let isWatching = true
// The browser reports only complete files, so a very slow one looks stalled. Each reload therefore waits twice as long.
const stopTimer = onStall(STALL_S * 2 ** failedStarts, () => void recover())
const observer = new PerformanceObserver(reportProgress)

function stopWatching(): void {
  isWatching = false
  stopTimer()
  observer.disconnect()
}

async function recover(): Promise<void> {
  if (!isWatching) return
  stopWatching()
  await pendingNavigation
  // A stalled request blocks rendering, and other requests for the same file.
  stop()
  const urls = new Set([...listPageFiles(document), ...[...document.scripts].map(fileOf).filter(isAsset)])
  // WebKit may still run the page's module, even without its text. A script in another document does not run.
  for (const script of document.querySelectorAll('script[type="module"]')) new Document().adoptNode(script)
  document.body ??= document.createElement('body')
  document.body.textContent = ''
  if (failedStarts >= RELOADS_MAX || !updateHistoryState({ failedStarts: failedStarts + 1 })) return showLoadFailure()
  // The reload also replaces the names of files that an update has removed.
  await Promise.allSettled([...urls].map(url => downloadAsset(url).finally(showWaiting(url))))
  showWaiting()
  await waitUntilReloadable()
  location.reload()
}

function onStarted(): void {
  if (!isWatching) return
  stopWatching()
  if (failedStarts > 0) updateHistoryState({ failedStarts: 0 })
}

const isOwn = ({ target }: Event, selector: string): boolean =>
  isAsset(fileOf(target)) && target instanceof Element && target.matches(selector)

observer.observe({ entryTypes: ['resource'] })
document.addEventListener('error', event => void (isOwn(event, 'script, [rel="stylesheet"]') && recover()), true)
document.addEventListener('load', event => isOwn(event, '[type="module"]') && onStarted(), true)
// A browser without modules never loads one.
document.addEventListener('DOMContentLoaded', onStarted)

// The text must run before the page's modules, and only a script that the parser inserts is ordered with them.
for (const link of document.querySelectorAll('link[rel="text"]'))
  document.write(Object.assign(document.createElement('script'), { defer: true, src: fileOf(link) }).outerHTML)

// A key must not stay in the address bar while the page's own scripts are late.
takeUrlCredential()
