import { signal } from '@preact/signals'
import type { PublicLinkStatus } from '#shared/wire/public-link.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { ADDRESS_KEYS_MAX, KEYS_HEADER } from '#shared/wire/headers.ts'
import { basePath } from '../navigation/paths.ts'
import { loadSavedClasses, findUrlKey } from '../storage/saved-classes.ts'
import { fetchJson } from './http.ts'
import type { ApiResult } from './http.ts'

const KEY_CHECK_INTERVAL_MS = 100

/**
 * Returns the header with which `/api/addresses` answers, or null if this page has no instructor's or projector's key.
 * The key of any class will do, so it lists that of the page first, and then those of the newest saved classes.
 */
function getAddressHeaders(): Record<string, string> | null {
  const keys = [findUrlKey() ?? [], loadSavedClasses()]
    .flat()
    .map(({ code, secret }) => `${code}.${secret}`)
    .filter(key => /^\w{6}\.[\w-]{1,100}$/.test(key))
  return keys.length === 0 ? null : { [KEYS_HEADER]: `Bearer ${keys.slice(0, ADDRESS_KEYS_MAX).join(',')}` }
}

/** Requests `/api/addresses`. Waits until the page has a key, which it lacks before its first class is opened. */
async function fetchAddresses<T>(timeoutMs: number): Promise<ApiResult<T>> {
  for (;;) {
    const headers = getAddressHeaders()
    if (headers !== null) return fetchJson<T>('/api/addresses', { headers, timeoutMs })
    await new Promise(resolve => {
      setTimeout(resolve, KEY_CHECK_INTERVAL_MS)
    })
  }
}

/** The URLs of this server on its own network, most likely first. Empty if only the page's own URL is known. */
export const serverUrls = signal<readonly string[]>([])

/**
 * Returns the URL of the start page for sharing with others, without a trailing slash. It is never the public link,
 * which is closed most of the time and refuses instructors.
 */
export const getServerUrl = (): string => serverUrls.value[0] ?? location.origin + basePath

/** The public link as the page's class sees it. Null if that is unknown, or the server needs no tunnel. */
export const publicLinkStatus = signal<PublicLinkStatus | null>(null)

/** Returns the address of the public link if the page's class has it and a check has passed, and otherwise null. */
export function getVerifiedLinkUrl(): string | null {
  const link = publicLinkStatus.value?.link
  return link?.open?.isVerified === true ? link.url : null
}

/** Returns the address of the public link if its hostname is permanent, so that personal links may use it. */
export function getPermanentLinkUrl(): string | null {
  const link = publicLinkStatus.value?.link
  return link?.isPermanent === true ? link.url : null
}

/** Returns the URL of the start page at which students join now, without a trailing slash. */
export const getJoinBaseUrl = (): string => getVerifiedLinkUrl() ?? getServerUrl()

/**
 * Returns the address of the public link if homework uses it, and otherwise null. A permanent hostname serves the class
 * again whenever the link is opened. A temporary one may pass to a stranger, so it is shown only while it is open.
 */
export const getHomeworkLinkUrl = (): string | null => getPermanentLinkUrl() ?? getVerifiedLinkUrl()

/** Returns the URL of the start page under which students do homework, without a trailing slash. */
export const getHomeworkBaseUrl = (): string => getHomeworkLinkUrl() ?? getServerUrl()

/** The server's addresses if it runs in a container with its own network. Empty otherwise. */
export const containerHosts = signal<readonly string[]>([])

const LOOPBACK_HOST = /^(?:(?:.+\.)?localhost|\[::1?\]|127(?:\.\d+){3}|0\.0\.0\.0)$/
/** Private, link-local and shared address ranges (RFC 1918, 3927, 6598), and their IPv6 counterparts. */
const PRIVATE_ADDRESS =
  /^(?:(?:10\.\d+|192\.168|172\.(?:1[6-9]|2\d|3[01])|169\.254|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.\d+\.\d+$|\[f[c-e][\da-f]{2}:)/
/** Names that only a local network resolves. */
const PRIVATE_NAME = /^[^.:]+$|\.(?:local|lan|home|internal|localdomain|home\.arpa)\.?$/

/** From where an address can be reached: this machine, a container's host, the local network, or anywhere. */
type AddressScope = 'loopback' | 'container' | 'private' | 'public'

/** Classifies the hostname of a URL. `ofContainer` holds the addresses of the server's container. */
export function addressScopeOf(hostname: string, ofContainer: readonly string[] = []): AddressScope {
  if (LOOPBACK_HOST.test(hostname)) return 'loopback'
  if (ofContainer.includes(hostname)) return 'container'
  // A server that was opened as localhost is this laptop, even if its network hands out public addresses.
  const isThisMachine = serverUrls.value.some(url => new URL(url).hostname === hostname)
  return isThisMachine || PRIVATE_ADDRESS.test(hostname) || PRIVATE_NAME.test(hostname) ? 'private' : 'public'
}

/** Tests whether a class's students can open personal links. They can once it has moved from laptop to server. */
export const canUsePersonalLinks = ({ temporaryHostname }: ClassWork): boolean =>
  temporaryHostname === undefined ||
  (temporaryHostname === 'earlier' && addressScopeOf(location.hostname) !== 'loopback')

const POLL_INTERVAL_MS = 3_000
let isPolling = false

/**
 * On a page opened as localhost, starts polling the server for addresses that other machines can reach. A laptop
 * changes networks on the way to the classroom, and no event reports that. At a private address it asks once, to
 * learn whether that address is a container's.
 */
export function startPollingOrigins(): void {
  const scope = addressScopeOf(location.hostname)
  if (isPolling || scope === 'public') return
  isPolling = true
  const port = location.port === '' ? '' : `:${location.port}`
  const pollOnce = async (): Promise<void> => {
    const result = await fetchAddresses<{ addresses: string[]; isContainer: boolean }>(POLL_INTERVAL_MS)
    const hosts = result.ok && result.value.isContainer ? result.value.addresses : []
    if (result.ok && hosts.join() !== containerHosts.value.join()) containerHosts.value = hosts
    if (scope !== 'loopback') return
    const urls = result.ok
      ? result.value.addresses.map(hostname => `http://${hostname}${port}${basePath}`)
      : serverUrls.value
    if (urls.join() !== serverUrls.value.join()) serverUrls.value = urls
    setTimeout(() => void pollOnce(), POLL_INTERVAL_MS)
  }
  void pollOnce()
}

export const stripProtocol = (origin: string): string => origin.replace(/^https?:\/\//, '')

/** Returns the URL for joining a class. */
export const joinUrl = (code: string): string => `${getJoinBaseUrl()}/?code=${code}`
