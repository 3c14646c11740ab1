/** Builds URLs for an installation that may be served under a path, such as `school.example/netsplit/`. */

const home = typeof document === 'undefined' ? null : document.querySelector<HTMLLinkElement>('link[rel="home"]')

/**
 * The base path that the server wrote into the page: `/netsplit`, or '' at the root. Read once, because a page may
 * change its URL.
 */
export const basePath = home === null ? '' : new URL(home.href).pathname.replace(/\/$/, '')

/** Prefixes an application path, such as `/play?code=ABC234`, with the base path. */
export const pathTo = (path: string): string => basePath + path

/** Returns this page's path without the base path, such as `/replay/ID`. */
export const currentPath = (): string =>
  `${location.pathname}/`.startsWith(`${basePath}/`) ? location.pathname.slice(basePath.length) : location.pathname
