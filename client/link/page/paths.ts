/** Where the pages stand. A school may serve them below a path, as in `school.example/netsplit/`. */

const home = typeof document === 'undefined' ? null : document.querySelector<HTMLLinkElement>('link[rel="home"]')

/** `/netsplit`, or '' at the top, as the server wrote it into the page. Read once: a page may change its address. */
export const basePath = home === null ? '' : new URL(home.href).pathname.replace(/\/$/, '')

/** The address of one of our own paths, such as `/play?code=ABC234`, for a link or a request. */
export const pathTo = (path: string): string => basePath + path

/** This page's path as the server knows it, such as `/replay/ID`. */
export const ownPath = (): string =>
  `${location.pathname}/`.startsWith(`${basePath}/`) ? location.pathname.slice(basePath.length) : location.pathname
