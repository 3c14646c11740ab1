// Signs everybody out of this browser. The tab in which it happens deletes the stored data and records a new sign-out
// id (`safe-storage.ts`). Open tabs get a message, and leave for the start page. History entries and suspended pages
// cannot be reached, so they compare the id when they come back.

import { hasSignedOut, RECORDING_KEY_PREFIX, SIGN_OUT_KEY, storeItem, tryOr } from '../storage/safe-storage.ts'
import { getHistoryState, isTrialPage, updateHistoryState } from '../storage/history-entry.ts'
import { pathTo } from './paths.ts'

/** The query with which the start page confirms a sign-out. */
export const SIGNED_OUT_QUERY = '?signed-out'

/** Settings and teaching material, which identify nobody. Every other entry is deleted, including future kinds. */
const RETAINED_KEY =
  /^netsplit-(signed-out|language|theme|sound|advanced|host-plan|session-plans|lesson-drafts|progress|coached|played|puzzles)$/

type TabMessage = 'signed-out' | 'find-unsaved' | 'has-unsaved'

let channel: BroadcastChannel | null = null
const unsavedChecks = new Set<() => boolean>()

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- A channel has no target origin.
const broadcast = (message: TabMessage): void => channel?.postMessage(message)

/** The views of the demo class have a storage of their own. */
export const isDemo = (): boolean => globalThis.dialDemoClass !== undefined

const listPersonalKeys = (area: 'localStorage' | 'sessionStorage'): string[] =>
  tryOr(() => Object.keys(window[area]), []).filter(key => key.startsWith('netsplit-') && !RETAINED_KEY.test(key))

function deletePersonalKeys(area: 'localStorage' | 'sessionStorage'): void {
  for (const key of listPersonalKeys(area)) window[area].removeItem(key)
}

const hasUnsavedWork = (): boolean => [...unsavedChecks].some(isUnsaved => isUnsaved())

/**
 * Tests whether the browser holds an identity, a key or work, and this page may remove them. Watching a replay signs
 * nobody in, so stored recordings count only on request.
 */
export const canSignOut = ({ countsRecordings = false } = {}): boolean =>
  !isDemo() &&
  !isTrialPage() &&
  (listPersonalKeys('localStorage').some(key => countsRecordings || !key.startsWith(RECORDING_KEY_PREFIX)) ||
    Boolean(getHistoryState().credential) ||
    hasUnsavedWork())

/** Warns before the page is closed or signed out while `isUnsaved` says that it has work only in memory. */
export function warnOfUnsavedWork(isUnsaved: () => boolean, signal?: AbortSignal): void {
  unsavedChecks.add(isUnsaved)
  signal?.addEventListener('abort', () => unsavedChecks.delete(isUnsaved))
  const warn = (event: Event): void => {
    if (isUnsaved() && !hasSignedOut()) event.preventDefault()
  }
  addEventListener('beforeunload', warn, signal && { signal })
}

/** Tests whether an entry holds work that no server has. A draft is stored only until it has been sent. */
function isUnsentWork(key: string): boolean {
  if (['null', '[]', '{}'].includes(localStorage.getItem(key) ?? 'null')) return false
  // Results that an earlier version cached: see `term-cache.ts`.
  if (key.startsWith('netsplit-term-')) return localStorage.getItem(key)?.includes('"isUploaded":true') === false
  const homework = /^(netsplit-homework-[^.]+)(\.(round|attempts|answers))?$/.exec(key)?.[1]
  return homework === undefined
    ? /^netsplit-(draft|bookmarks)-/.test(key)
    : localStorage.getItem(`${homework}.isSent`) !== 'true'
}

/** Calls `onFound` if signing out would lose work, in storage or in any open tab. Returns a function that cancels. */
export function findUnsentWork(onFound: () => void): () => void {
  if (hasUnsavedWork() || listPersonalKeys('localStorage').some(isUnsentWork)) onFound()
  const onMessage = ({ data }: MessageEvent<TabMessage>): void => {
    if (data === 'has-unsaved') onFound()
  }
  channel?.addEventListener('message', onMessage)
  broadcast('find-unsaved')
  return () => channel?.removeEventListener('message', onMessage)
}

const newSignOutId = (): string => `${SIGN_OUT_KEY}-${Date.now()}`

/** Clears this tab. It leaves local storage alone: by the time a suspended tab runs this, that is the next user's. */
function leave(): void {
  if (!hasSignedOut()) window.name = newSignOutId()
  deletePersonalKeys('sessionStorage')
  updateHistoryState({})
  // The start page may be slow to arrive.
  document.body.style.display = 'none'
  // The URL has no fragment, so that the start page is loaded again even if it is the current one.
  location.replace(pathTo('/') + SIGNED_OUT_QUERY)
}

/** Removes all identities, keys and work from this browser, and sends its tabs to the start page. Needs no server. */
export function signOut(): void {
  deletePersonalKeys('localStorage')
  storeItem(SIGN_OUT_KEY, newSignOutId())
  broadcast('signed-out')
  // Another tab may have saved before the new id reached its process.
  addEventListener('pagehide', () => deletePersonalKeys('localStorage'), { once: true })
  leave()
}

/** Makes this page follow a sign-out in any tab. Call it once. */
export function watchSignOut(): void {
  if (isDemo()) return
  const check = (): void => {
    if (hasSignedOut()) leave()
    // Rewriting the state drops what an earlier user left in this entry.
    else if (history.state !== null) updateHistoryState({})
  }
  check()
  addEventListener('pageshow', check)
  channel = tryOr(() => new BroadcastChannel('netsplit-sign-out'), null)
  channel?.addEventListener('message', ({ data }: MessageEvent<TabMessage>) => {
    if (data === 'signed-out') leave()
    else if (data === 'find-unsaved' && hasUnsavedWork()) broadcast('has-unsaved')
  })
}
