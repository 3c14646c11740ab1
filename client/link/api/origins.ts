import { signal } from '@preact/signals'
import { basePath } from '../page/paths.ts'
import { askServer } from './http.ts'

/**
 * Where students reach this server in its networks, the likeliest first. None while the page's own address has to do.
 */
export const origins = signal<readonly string[]>([])

/** The address of the start page, to be handed to others; without a slash at its end. */
export const ownAddress = (): string => origins.value[0] ?? location.origin + basePath

/** Whether a host's name leads everybody to their own machine. */
export const isLocal = (host: string): boolean =>
  /^(?:(?:.+\.)?localhost|\[::1?\]|127(?:\.\d+){3}|0\.0\.0\.0)$/.test(host)

const askEveryMs = 3_000
let isFollowing = false

/**
 * A page opened as localhost asks the server for addresses that others can open, from now on. A laptop changes its
 * network on the way to the classroom, and no event tells a page so.
 */
export function followOrigins(): void {
  if (isFollowing || !isLocal(location.hostname)) return
  isFollowing = true
  const port = location.port === '' ? '' : `:${location.port}`
  const ask = async (): Promise<void> => {
    const told = await askServer<{ addresses: string[] }>('/api/addresses', { answerMsMax: askEveryMs })
    const found = told.ok ? told.value.addresses.map(host => `http://${host}${port}${basePath}`) : origins.value
    if (found.join() !== origins.value.join()) origins.value = found
    setTimeout(() => void ask(), askEveryMs)
  }
  void ask()
}

export const bare = (origin: string): string => origin.replace(/^https?:\/\//, '')

/** The address that leads to a class. */
export const joinUrl = (code: string): string => `${ownAddress()}/?code=${code}`
