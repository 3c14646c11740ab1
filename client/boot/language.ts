/**
 * Selects the page's language: from the URL (`?lang=es`), the saved choice, or the browser's preferences, in that
 * order.
 */

import { LANGUAGES, RIGHT_TO_LEFT_LANGUAGES } from '#text/languages'

const LANGUAGE_KEY = 'netsplit-language'
const TAGS = Object.keys(LANGUAGES)

type Preference = string | null | undefined

/** Returns a tag's language with its likely script and region: `zh-TW` gives `zh`, `Hant` and `TW`. */
function subtagsOf(tag: string): string[] {
  const plain = tag.replace(/[.@].*/, '').replace(/_/g, '-')
  try {
    return new Intl.Locale(plain).maximize().baseName.split('-')
  } catch {
    // The tag is not valid, or the browser is too old and must still be told so in its language.
    return plain.toLowerCase().split('-', 1)
  }
}

/** Returns the language with this tag, or else one of the same language and script, preferably of the same region. */
function findLanguage(tag: Preference, tags: readonly string[]): string | undefined {
  const wanted = subtagsOf(tag ?? '')
  const sharing = (count: number) =>
    tags.find(known => subtagsOf(known).slice(0, count).join() === wanted.slice(0, count).join())
  return tags.find(known => known === tag) ?? sharing(3) ?? sharing(2)
}

/** Returns the one of `tags` that fits the earliest preference. Defaults to English. */
export const pickLanguage = (preferences: readonly Preference[], tags = TAGS): string =>
  preferences.map(tag => findLanguage(tag, tags)).find(Boolean) ?? 'en'

/** Returns the browser's preferred locales. Do not pass them to `Intl`: some systems report `C` or `en-US@posix`. */
export const browserLocales = (): string[] => [navigator.languages, navigator.language].flat().filter(Boolean)

function getPreferences(): Preference[] {
  // A worker and a frame of the demo class take the language of their page.
  if (typeof document === 'undefined') return 'name' in globalThis ? [self.name] : []
  const fromFrame = window.frameElement?.getAttribute('lang')
  if (fromFrame) return [fromFrame]
  // On the static site, the query may have survived only in the fragment: see `client/boot/query-copy.ts`.
  const fromUrl = findLanguage(/[?&]lang=([\w-]+)/.exec(location.search + location.hash)?.[1], TAGS)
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
if (typeof document !== 'undefined') {
  document.documentElement.lang = language
  if (RIGHT_TO_LEFT_LANGUAGES.includes(language)) document.documentElement.setAttribute('data-right-to-left', '')
}

/** Saves a language and reloads the page in it. */
export function chooseLanguage(next: string): void {
  try {
    localStorage.setItem(LANGUAGE_KEY, next)
  } catch {
    /* The URL carries the choice too. */
  }
  const url = new URL(location.href)
  url.searchParams.set('lang', next)
  // A navigation would lose the history entry's state, which may hold the only copy of a key.
  history.replaceState(history.state, '', url)
  location.reload()
}

/** Reloads the page when another tab chooses a different language, unless the URL of this page names one. */
export function followChosenLanguage(): void {
  addEventListener('storage', ({ key, newValue }) => {
    const isChanged = key === LANGUAGE_KEY && newValue !== null && newValue !== language
    if (isChanged && !new URLSearchParams(location.search).has('lang')) location.reload()
  })
}
