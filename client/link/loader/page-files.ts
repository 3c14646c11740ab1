import { download } from './download.ts'

/** Tests whether a URL belongs to the build. Hosts and browser extensions add files of their own to a page. */
export const isAsset = (url: string): boolean =>
  url.startsWith(`${location.origin}/`) && (import.meta.env.DEV || url.includes('/assets/'))

/** Returns the URL that a script or link element loads, or '' for anything else. */
export const fileOf = (element: unknown): string =>
  element instanceof HTMLScriptElement ? element.src : element instanceof HTMLLinkElement ? element.href : ''

/** Returns the URLs of the style sheets and modules that a built page starts with, each after its dependencies. */
export const listPageFiles = (page: Document): string[] =>
  ['link[rel="stylesheet"], link[rel="chunk"]', 'script[type="module"]']
    .flatMap(selector => [...page.querySelectorAll(selector)])
    .map(fileOf)
    .filter(isAsset)

/** Resolves once the server answers for this page. Reloading earlier would show the browser's error page. */
export const waitForServer = (): Promise<unknown> => download(location.origin + location.pathname, { cache: 'reload' })
