import { createHash } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import express from 'express'
import type { Express, Request, Response } from 'express'
import sirv from 'sirv'
import { looksLikeCode } from '#shared/classroom/class-code.ts'
import { refuse } from '../errors.ts'

/** An asset carries its hash in its name: a year. */
const ASSETS_KEPT_S = 31_536_000
/** A path of a thousand slashes must not make a page a hundred times as long. */
const STEPS_UP_MAX = 20
/** Addresses that nobody types. */
const FOR_PROGRAMS = /^\/(?:api|assets|matchmake)(?:\/|$)/i
const PAGE =
  /^\/(?:(play|host|wall|lab|solo|cards|sheet|marks|homework|preflight|privacy|styleguide)|(replay|report)(?:\/[^/]+)?)(?:\.html|\/)?$/i

/** Whether a path means something to this server already, so that the server cannot stand below it. */
export const isTaken = (path: string): boolean => FOR_PROGRAMS.test(path) || PAGE.test(path)

/** Names the built pages in `dist` by what they are made of. Servers of the same version give the same name. */
export function buildOf(dist: string): string {
  const folder = join(dist, 'assets')
  const assets = existsSync(folder) ? readdirSync(folder) : []
  return createHash('sha256').update(assets.toSorted().join()).digest('hex').slice(0, 16)
}

/**
 * The last routes: `/` is index.html, `/play` is play.html, `/replay/<id>` is replay.html; `/ABC234` is the way into
 * that class; all else is missing. Assets never change; who takes gzip gets it. Each page is told its `build` and the
 * way to the top: `basePath`, or else so many steps up, which holds behind a proxy that takes a path off.
 */
export function pageRoutes(
  web: Express,
  { dist, build, basePath }: { dist: string; build: string; basePath: string | undefined },
): void {
  const nothing = (response: Response): void => refuse(response, 404, 'There is nothing here.')
  const send = async (name: string, { path }: Request, response: Response): Promise<void> => {
    const html = await readFile(join(dist, `${name}.html`), 'utf8').catch(() => null)
    if (html === null) return nothing(response)
    const top =
      basePath === undefined
        ? '../'.repeat(Math.min(STEPS_UP_MAX, path.slice(1).split('/').length - 1)) || './'
        : `${basePath}/`
    response
      .setHeader('Cache-Control', 'no-cache')
      .send(
        html
          .replace('</head>', `<link rel="home" href="./"><meta name="build" content="${build}"></head>`)
          .replaceAll('="./', `="${top}`),
      )
  }

  // A server without pages, as in tests of the room, has no such folder.
  if (existsSync(join(dist, 'assets'))) {
    const whole = sirv(join(dist, 'assets'), { gzip: true, immutable: true, maxAge: ASSETS_KEPT_S })
    // sirv misreads ranges, and throws at one that runs backwards.
    const part = express.static(join(dist, 'assets'), { index: false, redirect: false })
    web.use('/assets', (request, response, next) =>
      (request.headers.range === undefined ? whole : part)(request, response, next),
    )
  }
  web.get(['/', '/index.html'], (request, response) => send('index', request, response))
  web.get(PAGE, (request, response) =>
    send(String(request.params[0] ?? request.params[1]).toLowerCase(), request, response),
  )
  web.get('/favicon.ico', (_request, response) => void response.status(204).end())
  // Whatever six letters it has: the page leaves out those that stand in no code, and the student sees what is missing.
  web.get('/:code', (request, response, next) =>
    looksLikeCode(request.params.code) && !FOR_PROGRAMS.test(request.path) ? send('index', request, response) : next(),
  )
  // Who typed an address gets a page; programs, and pages that ask, get a sentence.
  web.use((request, response) =>
    !['GET', 'HEAD'].includes(request.method) || FOR_PROGRAMS.test(request.path)
      ? nothing(response)
      : send('missing', request, response.status(404)),
  )
}
