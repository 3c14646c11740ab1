import { matchMaker } from '@colyseus/core'
import express from 'express'
import type { Express, NextFunction, Request, Response } from 'express'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { parseJoin, parseCreateClass } from '#shared/wire/parse.ts'
import { reachableAddresses } from '../infra/reachable-hosts.ts'
import type { Classes } from '../ownership/classes.ts'
import type { Forwarder } from './forward-to-owner.ts'
import { onlyKeyShown } from './bearer-keys.ts'
import { roundRoutes } from './class-rounds.ts'
import { surveyRoutes } from './class-survey.ts'
import { KnownNetworks, networkOf } from '../infra/networks.ts'
import { WindowCounter } from '../infra/rate-limits.ts'
import { logger } from '../infra/journal.ts'
import { operationRoutes } from './health.ts'
import { patience } from './stalled-responses.ts'
import type { Trust } from '../infra/proxies.ts'
import { RecordingReader } from './recording-reader.ts'
import { recordingRoutes } from './recordings.ts'
import { refuse, TOO_MANY } from './errors.ts'
import { retentionRoutes } from './retention-routes.ts'
import { isOurs, refuseOrigin, securityHeaders } from './site/same-origin.ts'
import { shareRoutes } from './shares.ts'
import { handedInOf, isProjectorKey, buildProjectorView } from './wall.ts'
import { workRoutes } from './work/routes.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import { buildOf, pageRoutes } from './site/pages.ts'
import { proxyFaults } from './site/proxy-faults.ts'

/** Maximum size of a JSON request body. The work routes have their own limit. */
const BODY_BYTES_MAX = 4_096
/**
 * Maximum number of classes created from one network in five minutes. A school creates a few and a script thousands.
 * The window is short so that instructors who share a network with a script are not blocked for long.
 */
const OPENED_MAX = 60
const OPENED_WINDOW_MS = 300_000

const NO_CLASS = 'This code has no class. Check the wall.'

export interface AppParts {
  classes: Classes
  store: Store
  /** Directory of the built pages. */
  dist: string
  /**
   * The path prefix under which browsers reach this server, such as `/netsplit`. If absent, pages use relative URLs.
   */
  basePath?: string | undefined
  /** The address that the server listens on. */
  host: string
  /** The wall clock, in ms since 1970. */
  wallMs(): number
  /** The proxies whose `X-Forwarded-For` header is trusted. Defaults to none. */
  trust?: Trust
  /** Forwards requests for classes that other servers own. */
  forwarder?: Forwarder | null
}

/** Builds the Express app with all HTTP routes: pages, class creation and lookup, recordings, work and room joins. */
export function app({ classes, store, dist, basePath, host, wallMs, trust, forwarder }: AppParts): Express {
  const web = express()
  const build = buildOf(dist)
  web.set('trust proxy', trust ?? false)
  const failures = new WindowCounter(undefined, undefined, network => {
    logger.warn({ network }, 'Too many wrong codes and keys came from one network: it is told to wait.')
  })
  const knownNetworks = new KnownNetworks()
  const openings = new WindowCounter(OPENED_MAX, OPENED_WINDOW_MS)
  web.disable('x-powered-by')
  web.use(patience())
  web.use(proxyFaults(trust))
  web.use((request, response, next) => {
    for (const [name, value] of Object.entries(securityHeaders(request.headers.host))) response.setHeader(name, value)
    response.setHeader(BUILD_HEADER, build)
    // Reject cross-origin writes. No page needs cross-origin access, so the server never sends CORS headers.
    if (request.method === 'GET' || request.method === 'HEAD' || isOurs(request.headers)) next()
    else refuseOrigin(request.headers, response)
  })
  forwarder?.routes(web)
  const json = express.json({ limit: BODY_BYTES_MAX, type: 'application/json', strict: true })

  operationRoutes(web, classes, store)

  // Lets an instructor view opened on localhost show an address that students can reach.
  web.get('/api/addresses', async (_request, response) => {
    response.setHeader('Cache-Control', 'no-store').json({ addresses: await reachableAddresses(host) })
  })

  web.post('/api/classes', json, async (request, response) => {
    const network = networkOf(request.ip)
    if (openings.isOver(network, performance.now()))
      return refuse(response, 429, 'Too many classes were opened from here. Try again in five minutes.')
    if (request.is('application/json') === false) return refuse(response, 415, 'Send JSON with a title.')
    const parsed = parseCreateClass(request.body)
    if (!parsed.ok) return refuse(response, 400, parsed.reason)
    const done = await classes.open(parsed.value.title, network)
    if (!done.ok) return refuse(response, done.status, done.reason)
    openings.note(network, performance.now())
    knownNetworks.note(done.opened.code, network)
    logger.info({ class: done.opened.code }, 'A class was opened.')
    response.status(201).setHeader('Cache-Control', 'no-store').json(done.opened)
  })

  web.get('/api/classes/:code', async (request, response) => {
    const network = networkOf(request.ip)
    const code = parseClassCode(request.params.code)
    if (failures.isOver(network, performance.now()) && (code === null || !knownNetworks.has(code, network)))
      return refuse(response, JOIN_ERROR_CODES.tooMany, TOO_MANY)
    const glance = code === null ? null : await classes.glance(code)
    response.setHeader('Cache-Control', 'no-store')
    if (glance !== null) return void response.json(glance)
    failures.note(network, performance.now())
    refuse(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
  })

  // The projector view and joins need the class in memory.
  web.use(['/api/wall/:code', '/matchmake/:method/:code'], async (request, response, next) => {
    const code = parseClassCode(String(request.params['code']))
    const refusal = code === null ? null : await classes.wake(code, networkOf(request.ip))
    if (refusal === null) next()
    else refuse(response, JOIN_ERROR_CODES.unavailable, refusal)
  })

  web.get('/api/wall/:code', async (request, response) => {
    const network = networkOf(request.ip)
    const code = parseClassCode(request.params.code)
    const session = code === null ? null : classes.find(code)
    const key = onlyKeyShown(request.headers)
    response.setHeader('Cache-Control', 'no-store')
    // A valid key is accepted even if the network has exceeded its limit of failed attempts.
    if (session !== null && isProjectorKey(session, key))
      return void response.json(buildProjectorView(session, await handedInOf(session)))
    if (failures.isOver(network, performance.now())) return refuse(response, JOIN_ERROR_CODES.tooMany, TOO_MANY)
    failures.note(network, performance.now())
    if (session === null) return refuse(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
    refuse(response, JOIN_ERROR_CODES.badSecret, "This is not the key of this class's wall.")
  })

  const ports = { classes, store, reader: new RecordingReader(store), failures, json, wallMs }
  recordingRoutes(web, ports)
  roundRoutes(web, ports)
  surveyRoutes(web, ports)
  shareRoutes(web, ports)
  retentionRoutes(web, ports)
  workRoutes(web, ports)

  // The `/preflight` page tests joining as a student does. Its reservation is stateless, so any server can accept the
  // WebSocket connection that follows.
  web.post(`/matchmake/joinById/${PREFLIGHT_RESERVATION.roomId}`, json, (request, response) => {
    const options = parseJoin(request.body)
    if (options.ok) response.setHeader('Cache-Control', 'no-store').json(PREFLIGHT_RESERVATION)
    else refuse(response, JOIN_ERROR_CODES.malformed, options.reason)
  })

  // Admission is checked here, before Colyseus reserves a place, so that joins share the limit on failed attempts.
  web.post('/matchmake/:method/:code', json, async (request, response) => {
    const network = networkOf(request.ip)
    const code = parseClassCode(request.params.code)
    const options = parseJoin(request.body)
    const session = code === null ? null : classes.find(code)
    const admission = session === null || !options.ok ? null : session.admits(options.value)
    // Valid credentials bypass the network's limit on failed attempts. So does a newcomer on a network that the class
    // already uses. The code is on the projector there anyway, and one student guessing codes would otherwise lock out
    // all the others who share the address.
    const proven =
      admission?.ok === true &&
      (admission.who.role !== 'newcomer' || (code !== null && knownNetworks.has(code, network)))
    if (!proven && failures.isOver(network, performance.now()))
      return refuse(response, JOIN_ERROR_CODES.tooMany, TOO_MANY)
    const wrong = (status: number, reason: string): void => {
      const guessed: readonly number[] = [
        JOIN_ERROR_CODES.noClass,
        JOIN_ERROR_CODES.badSecret,
        JOIN_ERROR_CODES.badToken,
      ]
      if (guessed.includes(status)) failures.note(network, performance.now())
      refuse(response, status, reason)
    }
    if (request.params.method !== 'joinById') return wrong(JOIN_ERROR_CODES.malformed, 'A class is joined by its code.')
    if (!options.ok) return wrong(JOIN_ERROR_CODES.malformed, options.reason)
    if (code === null || session === null || admission === null) {
      const ended = code !== null && (await classes.glance(code)) !== null
      return ended ? wrong(JOIN_ERROR_CODES.ended, 'This class has ended.') : wrong(JOIN_ERROR_CODES.noClass, NO_CLASS)
    }
    if (!admission.ok) return wrong(admission.code, admission.reason)
    knownNetworks.note(code, network)
    // A browser would reuse a keep-alive connection to rejoin after a network change, and would get no response.
    response
      .setHeader('Connection', 'close')
      .setHeader('Cache-Control', 'no-store')
      .json(await matchMaker.joinById(code, options.value))
  })

  pageRoutes(web, { dist, build, basePath })
  web.use((error: unknown, _request: Request, response: Response, next: NextFunction) => {
    if (response.headersSent) return next(error)
    const status = statusOf(error)
    if (status >= 500 && !(error instanceof StoreError)) logger.error({ err: error }, 'A request failed.')
    refuse(
      response,
      status,
      status === 413
        ? 'That is too much.'
        : status < 500
          ? 'This request cannot be read.'
          : 'The server cannot do this at the moment. Try again.',
    )
  })
  return web
}

function statusOf(error: unknown): number {
  if (error instanceof StoreError) return JOIN_ERROR_CODES.unavailable
  const status = typeof error === 'object' && error !== null && 'status' in error ? error.status : 500
  return typeof status === 'number' && status >= 400 && status < 600 ? status : 500
}
