import { signal } from '@preact/signals'
import { basePath } from '../page/paths.ts'
import { fetchAddresses } from './addresses.ts'

/** The URLs at which students can reach this server, most likely first. Empty if only the page's own URL is known. */
export const publicBaseUrls = signal<readonly string[]>([])

/** Returns the URL of the start page for sharing with others, without a trailing slash. */
export const getPublicUrl = (): string => publicBaseUrls.value[0] ?? location.origin + basePath

/** Tests whether a hostname refers to the local machine. */
export const isLoopbackHost = (hostname: string): boolean =>
  /^(?:(?:.+\.)?localhost|\[::1?\]|127(?:\.\d+){3}|0\.0\.0\.0)$/.test(hostname)

const POLL_INTERVAL_MS = 3_000
let isPolling = false

/**
 * On a page opened as localhost, starts polling the server for addresses that other machines can reach. A laptop
 * changes networks on the way to the classroom, and no event reports that.
 */
export function startPollingOrigins(): void {
  if (isPolling || !isLoopbackHost(location.hostname)) return
  isPolling = true
  const port = location.port === '' ? '' : `:${location.port}`
  const pollOnce = async (): Promise<void> => {
    const result = await fetchAddresses<{ addresses: string[] }>(POLL_INTERVAL_MS)
    const urls = result.ok
      ? result.value.addresses.map(hostname => `http://${hostname}${port}${basePath}`)
      : publicBaseUrls.value
    if (urls.join() !== publicBaseUrls.value.join()) publicBaseUrls.value = urls
    setTimeout(() => void pollOnce(), POLL_INTERVAL_MS)
  }
  void pollOnce()
}

export const stripProtocol = (origin: string): string => origin.replace(/^https?:\/\//, '')

/** Returns the URL for joining a class. */
export const joinUrl = (code: string): string => `${getPublicUrl()}/?code=${code}`
