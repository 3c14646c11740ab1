import { tryOr, storeItem, loadItem, writeItem } from './safe-storage.ts'
import { extractPartialCode, looksLikeCode } from '#shared/classroom/class-code.ts'
import { takeUrlCredential } from './url-credential.ts'

/** A student's seat as the browser stores it, by class code, so that closing the tab does not lose it. */
export interface SavedSeat {
  name: string
  token: string | null
}

const KEY_PREFIX = 'netsplit-seat-'
export const seatStorageKey = (code: string): string => KEY_PREFIX + code
export const THEME_KEY = 'netsplit-theme'

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

/** Returns the saved seat for a class, or null if there is none or it is malformed. */
export function loadSeat(code: string): SavedSeat | null {
  const parsed: unknown = tryOr(() => JSON.parse(localStorage.getItem(seatStorageKey(code)) ?? 'null'), null)
  if (!isRecord(parsed) || typeof parsed['name'] !== 'string') return null
  return { name: parsed['name'], token: typeof parsed['token'] === 'string' ? parsed['token'] : null }
}

/** Returns the codes of the classes with a saved seat, in no particular order. */
export function listSavedSeatCodes(): string[] {
  return tryOr(
    () =>
      Array.from({ length: localStorage.length }, (_, index) => localStorage.key(index) ?? '')
        .filter(key => key.startsWith(KEY_PREFIX))
        .map(key => key.slice(KEY_PREFIX.length)),
    [],
  )
}

/** Saves a seat and returns whether that succeeded. */
export function saveSeat(code: string, seat: SavedSeat): boolean {
  return storeItem(seatStorageKey(code), JSON.stringify(seat))
}

/** Returns the URL fragment that carries a seat, or '' if it has no token. */
export const formatSeatHash = ({ name, token }: SavedSeat): string =>
  token === null ? '' : `#${new URLSearchParams({ name, seat: token }).toString()}`

/** Parses a seat, or just a name, from a URL fragment. Returns null if there is no name. */
export function parseSeatHash(hash: string): SavedSeat | null {
  const params = new URLSearchParams(hash.replace(/^#/, ''))
  const name = params.get('name') ?? ''
  const token = params.get('seat') ?? ''
  return name === '' ? null : { name, token: token === '' ? null : token }
}

/** Returns the token of this page's student: the one that came in its URL, or else the saved one. */
export const findSeatToken = (code: string): string | null =>
  parseSeatHash(takeUrlCredential())?.token ?? loadSeat(code)?.token ?? null

/** Returns the fragment that passes this page's seat on to a linked page, or '' if the browser has saved that seat. */
export const seatFragment = (code: string | undefined): string =>
  code === undefined || findSeatToken(code) === loadSeat(code)?.token ? '' : takeUrlCredential()

export function deleteSeat(code: string): void {
  tryOr(() => localStorage.removeItem(seatStorageKey(code)), undefined)
}

export type Theme = 'dark' | 'light'

/** Returns the saved theme. Defaults to dark. */
export function loadTheme(): Theme {
  return loadItem(THEME_KEY) === 'light' ? 'light' : 'dark'
}

export function saveTheme(theme: Theme): void {
  writeItem(THEME_KEY, theme)
}

/** Extracts a class code from `?code=ABC234`, `#ABC234` or `/ABC234`. Returns '' if there is none. */
export function parseCodeFromUrl(address: { search: string; hash: string; pathname: string }): string {
  const decode = (part: string): string => tryOr(() => decodeURIComponent(part), '')
  const requested = new URLSearchParams(address.search).get('code') ?? decode(address.hash.slice(1))
  const lastSegment = decode(address.pathname.replace(/\/$/, '').split('/').pop() ?? '')
  return extractPartialCode(requested !== '' ? requested : looksLikeCode(lastSegment) ? lastSegment : '')
}
