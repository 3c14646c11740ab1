import { attempt } from './attempt.ts'
import { cleanCode, looksLikeCode } from '#shared/classroom/class-code.ts'
import { pathTo } from '../page/paths.ts'

/** A student's seat as the browser stores it, by class code, so that closing the tab does not lose it. */
export interface SavedSeat {
  name: string
  token: string | null
}

const keyStart = 'netsplit-seat-'
const keyOf = (code: string): string => keyStart + code
const themeKey = 'netsplit-theme'

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

/** Returns the saved seat for a class, or null if there is none or it is malformed. */
export function loadSeat(code: string): SavedSeat | null {
  const found: unknown = attempt(() => JSON.parse(localStorage.getItem(keyOf(code)) ?? 'null'), null)
  if (!isRecord(found) || typeof found['name'] !== 'string') return null
  return { name: found['name'], token: typeof found['token'] === 'string' ? found['token'] : null }
}

/** Returns the codes of the classes with a saved seat, in no particular order. */
export function listSavedSeatCodes(): string[] {
  return attempt(
    () =>
      Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at) ?? '')
        .filter(key => key.startsWith(keyStart))
        .map(key => key.slice(keyStart.length)),
    [],
  )
}

/** Saves a seat and returns whether that succeeded. */
export function saveSeat(code: string, seat: SavedSeat): boolean {
  return attempt(() => {
    localStorage.setItem(keyOf(code), JSON.stringify(seat))
    return true
  }, false)
}

/**
 * Returns the URL of the play page. If the seat could not be saved, the name goes in the fragment and lasts until the
 * tab closes.
 */
export function wayToPlay(code: string, name: string, isSaved: boolean): string {
  return pathTo(`/play?code=${code}${isSaved ? '' : `#name=${encodeURIComponent(name)}`}`)
}

/**
 * Returns a URL that restores a seat in any browser. The token is in the fragment, which browsers do not send to the
 * server.
 */
export function addressOfSeat(code: string, { name, token }: SavedSeat): string {
  return pathTo(
    `/play?code=${code}${token === null ? '' : `#${new URLSearchParams({ name, seat: token }).toString()}`}`,
  )
}

/** Parses a seat, or just a name, from a URL fragment. Returns null if there is no name. */
export function seatInAddress(hash: string): SavedSeat | null {
  const carried = new URLSearchParams(hash.replace(/^#/, ''))
  const name = carried.get('name') ?? ''
  const token = carried.get('seat') ?? ''
  return name === '' ? null : { name, token: token === '' ? null : token }
}

export function forgetSeat(code: string): void {
  attempt(() => localStorage.removeItem(keyOf(code)), undefined)
}

export type Theme = 'dark' | 'light'

/** Returns the saved theme. Defaults to dark. */
export function loadTheme(): Theme {
  return attempt(() => localStorage.getItem(themeKey), null) === 'light' ? 'light' : 'dark'
}

export function saveTheme(theme: Theme): void {
  attempt(() => localStorage.setItem(themeKey, theme), undefined)
}

/** Extracts a class code from `?code=ABC234`, `#ABC234` or `/ABC234`. Returns '' if there is none. */
export function codeInAddress(address: { search: string; hash: string; pathname: string }): string {
  const decoded = (part: string): string => attempt(() => decodeURIComponent(part), '')
  const requested = new URLSearchParams(address.search).get('code') ?? decoded(address.hash.slice(1))
  const last = decoded(address.pathname.replace(/\/$/, '').split('/').pop() ?? '')
  return cleanCode(requested !== '' ? requested : looksLikeCode(last) ? last : '')
}
