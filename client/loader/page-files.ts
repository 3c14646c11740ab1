import { language } from '#language'
import { download } from './download.ts'

/** Completes the name of a text file, which exists once per language: see `scripts/vite/text-plugin.ts`. */
export const inPageLanguage = (file: string): string => file.replace('.LANGUAGE.', `.${language}.`)

/** Tests whether a URL belongs to the build. Hosts and browser extensions add files of their own to a page. */
export const isAsset = (url: string): boolean =>
  url.startsWith(`${location.origin}/`) && (import.meta.env.DEV || url.includes('/assets/'))

/** Returns the URL that a script or link element loads, or '' for anything else. */
export const fileOf = (element: unknown): string =>
  element instanceof HTMLScriptElement
    ? element.src
    : element instanceof HTMLLinkElement
      ? inPageLanguage(element.href)
      : ''

/** Returns the URLs of the style sheets and scripts that a built page starts with, each after its dependencies. */
export const listPageFiles = (page: Document): string[] =>
  ['link[rel="text"], link[rel="stylesheet"], link[rel="chunk"]', 'script[type="module"]']
    .flatMap(selector => [...page.querySelectorAll(selector)])
    .map(fileOf)
    .filter(isAsset)

/** Time that a navigation gets to replace the page. No event reports that one was cancelled. */
const NAVIGATION_MS_MAX = 15_000

/**
 * Pending while the user may be leaving the page. Firefox and WebKit fail every unfinished import as soon as a
 * navigation starts, and `stop()` or a reload would cancel that navigation.
 */
export let pendingNavigation: Promise<unknown> | undefined
globalThis.addEventListener?.('beforeunload', () => {
  pendingNavigation = new Promise(resolve => void setTimeout(resolve, NAVIGATION_MS_MAX))
})

/** Resolves once the user is not leaving, and a reload would get the page instead of the browser's error page. */
export const waitUntilReloadable = (): Promise<unknown> =>
  download(location.origin + location.pathname, { cache: 'reload' }).then(() => pendingNavigation)
