import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import type { Express, Request, Response } from 'express'
import { looksLikeCode } from '#shared/classroom/class-code.ts'
import { STATUS_MISDIRECTED } from '#shared/wire/preflight.ts'
import { PUBLIC_LINK_META } from '#shared/wire/public-link.ts'
import { sendError } from '../errors.ts'
import { listAssets, serveAssets } from './assets.ts'
import { securityHeaders } from './security-headers.ts'

/** Maximum number of `../` segments in a page's URLs, so that a path with many slashes cannot inflate the response. */
const STEPS_UP_MAX = 20
/** Paths that only programs request. */
const API_PATHS = /^\/(?:api|assets|matchmake|servers)(?:\/|$)/i
/** Paths with another server's route, or with a prefix that is not this server's base path. */
const MISROUTED_PATHS = /^\/servers\/|^(?!\/api\/)\/.+\/(?:api|matchmake|servers)\//
const PAGE_PATHS =
  /^\/(?:(play|instructor|projector|course|lab|puzzles|bots|challenge|solo|cards|sheet|grades|homework|preflight|privacy|styleguide|demo|demo-view)|(replay)(?:\/[^/]+)?)(?:\.html|\/)?$/i
/** Up to version 2.0, a round also had a report page, at the same addresses as its replay. */
const REPORT_PATHS = /^\/report(?:\/[\w-]+)?(?:\.html|\/)?$/i

/** The pages that the public link serves. */
const STUDENT_PAGES =
  /^(?:index|missing|play|sheet|homework|replay|course|puzzles|bots|challenge|solo|cards|lab|preflight|privacy)$/

/** Returns whether a path collides with one of the server's routes, and so cannot be the base path. */
export const isReservedPath = (path: string): boolean =>
  [API_PATHS, PAGE_PATHS, REPORT_PATHS].some(paths => paths.test(path))

/** Returns a build id: a hash of the asset file names in `dist`. Servers of the same version have the same id. */
export function computeBuildId(dist: string): string {
  const assets = listAssets(join(dist, 'assets'))
  return createHash('sha256').update(assets.toSorted().join()).digest('hex').slice(0, 16)
}

interface SiteOptions {
  dist: string
  build: string
  basePath?: string | undefined
  /** Given for the public link, which has only the students' pages. Each of them describes it in a `meta` element. */
  publicLink?: { listenerId: string; isPermanent: boolean }
}

/**
 * Registers the page and asset routes, which must come last. `/` and a class code such as `/ABC234` serve index.html,
 * `/play` serves play.html, `/replay/<id>` serves replay.html, and unknown paths get a 404. Assets are immutable and
 * gzipped if the browser accepts that. Each page receives the `build` id, and its URLs are rewritten to start at
 * `basePath`. Without one they are relative, which also works behind a proxy that strips a path prefix.
 */
export function pageRoutes(router: Express, { dist, build, basePath, publicLink }: SiteOptions): void {
  const sendNotFound = (response: Response): void => sendError(response, 404, { code: 'not-found' })
  const linkMeta =
    publicLink === undefined
      ? ''
      : `<meta name="${PUBLIC_LINK_META}" content="${publicLink.listenerId}" data-permanent="${publicLink.isPermanent}">`
  const rootUrlFor = ({ path }: Request): string =>
    basePath === undefined
      ? '../'.repeat(Math.min(STEPS_UP_MAX, path.slice(1).split('/').length - 1)) || './'
      : `${basePath}/`
  const send = async (name: string, request: Request, response: Response): Promise<void> => {
    if (publicLink !== undefined && !STUDENT_PAGES.test(name)) return send('missing', request, response.status(404))
    const html = await readFile(join(dist, `${name}.html`), 'utf8').catch(() => null)
    if (html === null) return sendNotFound(response)
    // The demo page frames this one, which can reach neither a real class nor the browser's storage.
    const mayBeFramed = name === 'demo-view'
    const inlineScripts = html.match(/(?<=<script>).*?(?=<\/script>)/gs) ?? []
    await promisify(securityHeaders({ mayBeFramed, inlineScripts }))(request, response)
    response.setHeader('Cache-Control', 'no-cache').vary('Accept-Encoding').type('html')
    const page = html
      .replace('</head>', `<link rel="home" href="./"><meta name="build" content="${build}">${linkMeta}</head>`)
      .replaceAll('="./', `="${rootUrlFor(request)}`)
    if (request.acceptsEncodings('gzip') === false) response.send(page)
    else response.setHeader('Content-Encoding', 'gzip').send(await promisify(gzip)(page))
  }

  router.use('/assets', serveAssets(join(dist, 'assets')))
  router.get(['/', '/index.html'], (request, response) => send('index', request, response))
  router.get(PAGE_PATHS, (request, response) =>
    send(String(request.params[0] ?? request.params[1]).toLowerCase(), request, response),
  )
  // A browser keeps the fragment across a redirect.
  router.get(REPORT_PATHS, (request, response) => {
    const query = /\?.*/.exec(request.url)?.[0] ?? ''
    response.redirect(`${rootUrlFor(request)}replay${request.path.slice('/report'.length)}${query}`)
  })
  router.get('/favicon.ico', (_request, response) => void response.status(204).end())
  // Also accept characters that no code contains. The page drops them, so the student sees which ones to correct.
  router.get('/:code', (request, response, next) =>
    looksLikeCode(request.params.code) && !API_PATHS.test(request.path) ? send('index', request, response) : next(),
  )
  // Status 404 would tell a page that its class does not exist.
  router.all(MISROUTED_PATHS, (_request, response) => sendError(response, STATUS_MISDIRECTED, { code: 'misrouted' }))
  // A mistyped address gets the 404 page; API, asset and non-GET requests get a JSON error.
  router.use((request, response) =>
    !['GET', 'HEAD'].includes(request.method) || API_PATHS.test(request.path)
      ? sendNotFound(response)
      : send('missing', request, response.status(404)),
  )
}
