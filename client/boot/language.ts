/**
 * Selects the page's language: from the URL (`?lang=es`), the saved choice, or the browser's preferences, in that
 * order.
 */

import { LANGUAGES } from '#text/languages'

const LANGUAGE_KEY = 'netsplit-language'

type Preference = string | null | undefined

const baseOf = (tag: string): string | undefined => tag.toLowerCase().split(/[^a-z]/)[0]

/** Returns the language with this tag, or else the first that differs only in its region or script. */
function findLanguage(tag: Preference): string | undefined {
  const related = Object.keys(LANGUAGES).filter(known => baseOf(known) === baseOf(tag ?? ''))
  return related.find(known => known.toLowerCase() === tag?.toLowerCase()) ?? related[0]
}

/** Returns the first supported language among the preferences. Defaults to English. */
export const pickLanguage = (preferences: readonly Preference[]): string =>
  preferences.map(findLanguage).find(Boolean) ?? 'en'

/** Returns the browser's preferred locales. Do not pass them to `Intl`: some systems report `C` or `en-US@posix`. */
export const browserLocales = (): string[] => [navigator.languages, navigator.language].flat().filter(Boolean)

function getPreferences(): Preference[] {
  // A worker and a frame of the demo class take the language of their page.
  if (typeof document === 'undefined') return 'name' in globalThis ? [self.name] : []
  const fromFrame = window.frameElement?.getAttribute('lang')
  if (fromFrame) return [fromFrame]
  // On the static site, the query may have survived only in the fragment: see `client/boot/query-copy.ts`.
  const fromUrl = findLanguage(/[?&]lang=([\w-]+)/.exec(location.search + location.hash)?.[1])
  let saved: string | null = null
  try {
    if (fromUrl !== undefined) localStorage.setItem(LANGUAGE_KEY, fromUrl)
    saved = localStorage.getItem(LANGUAGE_KEY)
  } catch {
    /* Without storage, use the URL and the browser's preferences. */
  }
  return [fromUrl, saved, ...browserLocales()]
}

export const language: string = pickLanguage(getPreferences())
if (typeof document !== 'undefined') document.documentElement.lang = language

/** Saves a language and reloads the page in it. */
export function chooseLanguage(next: string): void {
  try {
    localStorage.setItem(LANGUAGE_KEY, next)
  } catch {
    /* The URL carries the choice too. */
  }
  const url = new URL(location.href)
  url.searchParams.set('lang', next)
  location.replace(url)
  // Replacing a URL that has a fragment with itself does not reload the page.
  if (url.href === location.href) location.reload()
}
