/**
 * Selects the page's language: from the URL (`?lang=es`), the saved choice, or the browser's preferences, in that
 * order.
 */

export const LANGUAGES = { en: 'English', es: 'Español' } as const
export type Language = keyof typeof LANGUAGES
export const LANGUAGE_KEY = 'netsplit-language'

const isLanguage = (text: string | null | undefined): text is Language =>
  Object.keys(LANGUAGES).some(known => known === text)

/** Returns the first supported language among the preferences, ignoring regions. Defaults to English. */
export function pickLanguage(preferences: readonly (string | null | undefined)[]): Language {
  return preferences.map(preference => preference?.toLowerCase().split(/[^a-z]/)[0]).find(isLanguage) ?? 'en'
}

/** Returns the browser's preferred locales. Do not pass them to `Intl`: some systems report `C` or `en-US@posix`. */
export const browserLocales = (): string[] => [navigator.languages, navigator.language].flat().filter(Boolean)

function getPreferences(): (string | null | undefined)[] {
  if (typeof document === 'undefined') return []
  const fromUrl = new URLSearchParams(location.search).get('lang')
  let saved: string | null = null
  try {
    if (isLanguage(fromUrl)) localStorage.setItem(LANGUAGE_KEY, fromUrl)
    saved = localStorage.getItem(LANGUAGE_KEY)
  } catch {
    /* Without storage, use the URL and the browser's preferences. */
  }
  return [fromUrl, saved, ...browserLocales()]
}

export const language: Language = pickLanguage(getPreferences())
if (typeof document !== 'undefined') document.documentElement.lang = language

/** Saves a language and reloads the page in it. */
export function chooseLanguage(next: Language): void {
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

export type { Translation } from '#shared/i18n/catalogue.ts'
