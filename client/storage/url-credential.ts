// Links carry keys and tokens in their fragment. An address bar gets projected, photographed and copied, so every page
// moves such a fragment into its history entry as it starts. There it survives a reload, even without storage.

import { getHistoryState, replaceUrl, updateHistoryState } from './history-entry.ts'

/** Returns what may stay of a fragment: nothing of `#name=N&seat=TOKEN` or `/grades#KEY`, `#CODE` of `#CODE.KEY`. */
function publicPartOf(hash: string): string {
  if (/[#&]seat=/.test(hash) || /\/grades(\.html|\/)?$/i.test(location.pathname)) return ''
  return /^#\w{6}(?=\.)/.exec(hash)?.[0] ?? hash
}

/** Replaces the credential of this history entry. '' removes it, for example once it is in local storage. */
export const setUrlCredential = (credential: string): boolean => updateHistoryState({ credential })

/**
 * Removes a key or token from the address bar. Returns the whole fragment in which it came, now or earlier in this
 * history entry, or '' if there was none.
 */
export function takeUrlCredential(): string {
  const { pathname, search, hash } = location
  if (publicPartOf(hash) === hash) return getHistoryState().credential ?? ''
  if (setUrlCredential(hash)) replaceUrl(pathname + search + publicPartOf(hash))
  return hash
}

/** Reloads when a link with a credential or a name is opened here. A browser does not if only the fragment differs. */
export function reloadOnNewCredential(): void {
  addEventListener('hashchange', ({ newURL }) => {
    const { hash } = new URL(newURL)
    if (publicPartOf(hash) === hash && !hash.startsWith('#name=')) return
    takeUrlCredential()
    location.reload()
  })
}
