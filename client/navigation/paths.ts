/** Builds URLs for an installation that may be served under a path, such as `school.example/netsplit/`. */

import { PUBLIC_LINK_META } from '#shared/wire/public-link.ts'
import { withQueryCopy } from '../boot/query-copy.ts'
import { language } from '#language'

const home = typeof document === 'undefined' ? null : document.querySelector<HTMLLinkElement>('link[rel="home"]')

/**
 * The base path that the server wrote into the page: `/netsplit`, or '' at the root. Read once, because a page may
 * change its URL.
 */
export const basePath = home === null ? '' : new URL(home.href).pathname.replace(/\/$/, '')

const siteMeta = home === null ? null : document.querySelector<HTMLMetaElement>('meta[name="static-site"]')

/** Whether this page belongs to the output of `npm run build:site`, and so has no server. */
export const isStaticSite = siteMeta !== null
/** Where visitors of the static site can get Netsplit, or '' if its build was not told. */
export const projectUrl = siteMeta?.content ?? ''

const linkMeta = home && document.querySelector<HTMLMetaElement>(`meta[name="${PUBLIC_LINK_META}"]`)

/** Whether this page came through the public link, which serves only students, and only during a lesson. */
export const isOnPublicLink = linkMeta !== null

/** Whether this page came through a public link whose hostname may change. No personal link leads there. */
export const isOnTemporaryHostname = linkMeta?.dataset['permanent'] === 'false'

/** In a frame, adds the language to the pages that open in a new tab, which does not share the frame's storage. */
const withFrameLanguage = (path: string): string =>
  parent === window
    ? path
    : path.replace(
        /^\/(?:cards|replay|sheet)(?:\?[^#]*)?(?=#|$)/,
        page => `${page}${page.includes('?') ? '&' : '?'}lang=${language}`,
      )

/**
 * Prefixes an application path, such as `/play?code=ABC234`, with the base path. On the static site it names the page's
 * file, because a plain file server has no routes, and repeats the query in the fragment.
 */
export const pathTo = (path: string): string =>
  basePath + (isStaticSite ? withQueryCopy(withFrameLanguage(path).replace(/^\/[a-z-]+(?=$|[?#])/, '$&.html')) : path)

/** Returns this page's path without the base path, such as `/replay/ID`. */
export const currentPath = (): string =>
  `${location.pathname}/`.startsWith(`${basePath}/`) ? location.pathname.slice(basePath.length) : location.pathname

/** Returns the URL of the course page, at a topic or else where the student stopped. */
export const coursePath = (topicId?: string): string => pathTo(topicId === undefined ? '/course' : `/course#${topicId}`)
