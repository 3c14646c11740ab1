// Follows, opens and closes the public link of a class. `origins.ts` decides which addresses use it.

import { signal } from '@preact/signals'
import { LINK_SECRET_FRAGMENT } from '#shared/wire/public-link.ts'
import type { PublicLinkStatus } from '#shared/wire/public-link.ts'
import { replaceUrl } from '../storage/history-entry.ts'
import { loadItem, storeItem } from '../storage/safe-storage.ts'
import { fetchClassJson } from './http.ts'
import type { ClassAccess } from './http.ts'
import { addressScopeOf, publicLinkStatus } from './origins.ts'
import { poll } from './polling.ts'

const PATH = '/public-link'
const POLL_INTERVAL_MS = 2_000
const SECRET_STORAGE_KEY = 'netsplit-public-link-secret'

/** The secret that this browser has received, which may be that of an earlier start, or '' if it has none. */
export const linkSecret = signal('')

function loadLinkSecret(): void {
  linkSecret.value = loadItem(SECRET_STORAGE_KEY) ?? linkSecret.peek()
}

/** Moves the secret from the address that the terminal printed into storage. Returns whether the URL had one. */
export function takeLinkSecretFromUrl(): boolean {
  if (!location.hash.startsWith(LINK_SECRET_FRAGMENT)) return false
  linkSecret.value = location.hash.slice(LINK_SECRET_FRAGMENT.length)
  storeItem(SECRET_STORAGE_KEY, linkSecret.peek())
  replaceUrl(location.pathname + location.search)
  return true
}

/**
 * Updates `publicLinkStatus` for a class, and `linkSecret`, until the returned function is called. A server at a public
 * address needs no tunnel, so its status stays null unless it has one.
 */
export function watchPublicLink(access: ClassAccess): () => void {
  loadLinkSecret()
  // The instructor may open the address with the secret in another tab.
  addEventListener('storage', loadLinkSecret)
  const poller = poll<PublicLinkStatus>(
    () => fetchClassJson(access, PATH),
    POLL_INTERVAL_MS,
    ({ value }) => {
      if (value?.link === null && addressScopeOf(location.hostname) === 'public') poller.stop()
      else publicLinkStatus.value = value
    },
  )
  return () => {
    removeEventListener('storage', loadLinkSecret)
    poller.stop()
    publicLinkStatus.value = null
  }
}

/** Gives the public link to a class, or closes it. Resolves to null, or to a sentence that says why that failed. */
export async function setPublicLinkOpen(access: ClassAccess, isOpen: boolean): Promise<string | null> {
  const secret = linkSecret.value
  const request = isOpen ? ({ method: 'PUT', body: { secret } } as const) : ({ method: 'DELETE' } as const)
  const result = await fetchClassJson<PublicLinkStatus>(access, PATH, request)
  if (result.ok) publicLinkStatus.value = result.value
  return result.ok ? null : result.reason
}
