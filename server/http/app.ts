import { matchMaker } from '@colyseus/core'
import express from 'express'
import type { Express, NextFunction, Request, Response } from 'express'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { parseCreateClass, parseJoinOptions } from '#shared/wire/parse.ts'
import { hasContainerNetwork, reachableAddresses } from '../infra/reachable-addresses.ts'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import type { Forwarder } from './forward-to-owner.ts'
import { readSingleKey } from './bearer-keys.ts'
import { roundRoutes } from './class-rounds.ts'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { summarizeSurveys } from '#shared/lesson/survey/lifecycle.ts'
import { recordOf } from '../class/record-store.ts'
import type { Requester } from './bearer-keys.ts'
import { authenticate, sendUnauthorized } from './recording-access.ts'
import type { RouteDependencies } from './recording-access.ts'
import { KnownNetworks, networkOf } from '../infra/networks.ts'
import { FixedWindowLimiter } from '../infra/rate-limits.ts'
import { logger } from '../infra/logger.ts'
import { healthRoutes } from './health.ts'
import { closeStalledConnections } from './stalled-responses.ts'
import type { ProxyTrust } from '../infra/proxies.ts'
import { RecordingReader } from './recording-reader.ts'
import { recordingRoutes } from './recordings.ts'
import { sendError, TOO_MANY_ATTEMPTS } from './errors.ts'
import { retentionRoutes } from './retention-routes.ts'
import { isSameOrigin, refuseOrigin, securityHeaders } from './site/same-origin.ts'
import { shareRoutes } from './shares.ts'
import { buildProjectorView, countSubmissions, isProjectorKey } from './projector.ts'
import { workRoutes } from './work/routes.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'
import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { computeBuildId, pageRoutes } from './site/pages.ts'
import { proxyWarnings } from './site/proxy-warnings.ts'

/** Registers the route that returns the survey totals of an open or closed class to its instructors. */
function surveyRoutes(router: Express, ports: RouteDependencies): void {
  router.get('/api/classes/:code/survey', async (request, response) => {
    response.setHeader('Cache-Control', 'no-store')
    const code = parseClassCode(request.params.code)
    const row = code === null ? null : await ports.store.readClass(code)
    const requester: Requester | null = row === null ? { role: 'anyone' } : authenticate(ports, row, request, response)
    if (requester === null) return
    if (row !== null && requester.role === 'instructor') return void response.json(summarizeSurveys(recordOf(row)))
    sendUnauthorized(ports, row, request, response, { code: 'instructor-only' })
  })
}

/** Maximum size of a JSON request body. The routes for students' submitted work have their own limit. */
const BODY_BYTES_MAX = 4_096
/**
 * Maximum number of classes created from one network in five minutes. A school creates a few and a script thousands.
 * The window is short so that instructors who share a network with a script are not blocked for long.
 */
const CLASSES_CREATED_MAX = 60
const CREATION_WINDOW_MS = 300_000

const NO_CLASS: ServerError = { code: 'class-not-found' }

export interface AppOptions {
  classes: ClassRegistry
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
  trust?: ProxyTrust
  /** Forwards requests for classes that other servers own. */
  forwarder?: Forwarder | null
}

/** Builds the Express app with all HTTP routes: pages, class creation and lookup, recordings, work and room joins. */
export function createApp({ classes, store, dist, basePath, host, wallMs, trust, forwarder }: AppOptions): Express {
  const router = express()
  const build = computeBuildId(dist)
  router.set('trust proxy', trust ?? false)
  const failures = new FixedWindowLimiter(undefined, undefined, network => {
    logger.warn({ network }, 'Rate limiting a network after too many wrong codes or keys.')
  })
  const knownNetworks = new KnownNetworks()
  const classCreations = new FixedWindowLimiter(CLASSES_CREATED_MAX, CREATION_WINDOW_MS)
  router.disable('x-powered-by')
  router.use(closeStalledConnections())
  router.use(proxyWarnings(trust))
  router.use((request, response, next) => {
    for (const [name, value] of Object.entries(securityHeaders(request.headers.host))) response.setHeader(name, value)
    response.setHeader(BUILD_HEADER, build)
    // Reject cross-origin writes. No page needs cross-origin access, so the server never sends CORS headers.
    if (request.method === 'GET' || request.method === 'HEAD' || isSameOrigin(request.headers)) next()
    else refuseOrigin(request.headers, response)
  })
  forwarder?.routes(router)
  const json = express.json({ limit: BODY_BYTES_MAX, type: 'application/json', strict: true })

  healthRoutes(router, classes, store)

  // Lets an instructor view opened on localhost show an address that students can reach.
  router.get('/api/addresses', async (_request, response) => {
    response
      .setHeader('Cache-Control', 'no-store')
      .json({ addresses: await reachableAddresses(host), isContainer: hasContainerNetwork() })
  })

  router.post('/api/classes', json, async (request, response) => {
    const network = networkOf(request.ip)
    if (classCreations.isLimitReached(network, performance.now()))
      return sendError(response, 429, { code: 'too-many-classes' })
    if (request.is('application/json') === false) return sendError(response, 415, { code: 'json-required' })
    const parsed = parseCreateClass(request.body)
    if (!parsed.ok) return sendError(response, 400, parsed.reason)
    const result = await classes.open(parsed.value.title, network)
    if (!result.ok) return sendError(response, result.status, result.reason)
    classCreations.record(network, performance.now())
    knownNetworks.add(result.opened.code, network)
    logger.info({ class: result.opened.code }, 'A class was opened.')
    response.status(201).setHeader('Cache-Control', 'no-store').json(result.opened)
  })

  router.get('/api/classes/:code', async (request, response) => {
    const network = networkOf(request.ip)
    const code = parseClassCode(request.params.code)
    if (failures.isLimitReached(network, performance.now()) && (code === null || !knownNetworks.has(code, network)))
      return sendError(response, JOIN_ERROR_CODES.tooMany, TOO_MANY_ATTEMPTS)
    const summary = code === null ? null : await classes.summarize(code)
    response.setHeader('Cache-Control', 'no-store')
    if (summary !== null) return void response.json(summary)
    failures.record(network, performance.now())
    sendError(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
  })

  // The projector view and joins need the class in memory.
  router.use(['/api/projector/:code', '/matchmake/:method/:code'], async (request, response, next) => {
    const code = parseClassCode(String(request.params['code']))
    const refusal = code === null ? null : await classes.wake(code, networkOf(request.ip))
    if (refusal === null) next()
    else sendError(response, JOIN_ERROR_CODES.unavailable, refusal)
  })

  router.get('/api/projector/:code', async (request, response) => {
    const network = networkOf(request.ip)
    const code = parseClassCode(request.params.code)
    const session = code === null ? null : classes.find(code)
    const key = readSingleKey(request.headers)
    response.setHeader('Cache-Control', 'no-store')
    // A valid key is accepted even if the network has exceeded its limit of failed attempts.
    if (session !== null && isProjectorKey(session, key))
      return void response.json(buildProjectorView(session, await countSubmissions(session)))
    if (failures.isLimitReached(network, performance.now()))
      return sendError(response, JOIN_ERROR_CODES.tooMany, TOO_MANY_ATTEMPTS)
    failures.record(network, performance.now())
    if (session === null) return sendError(response, JOIN_ERROR_CODES.noClass, NO_CLASS)
    sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'wrong-projector-key' })
  })

  const dependencies = { classes, store, reader: new RecordingReader(store), failures, json, wallMs }
  recordingRoutes(router, dependencies)
  roundRoutes(router, dependencies)
  surveyRoutes(router, dependencies)
  shareRoutes(router, dependencies)
  retentionRoutes(router, dependencies)
  workRoutes(router, dependencies)

  // The `/preflight` page tests connectivity by joining as a student does. Its Colyseus seat reservation is stateless,
  // so any server can accept the WebSocket connection that follows.
  router.post(`/matchmake/joinById/${PREFLIGHT_RESERVATION.roomId}`, json, (request, response) => {
    const options = parseJoinOptions(request.body)
    if (options.ok) response.setHeader('Cache-Control', 'no-store').json(PREFLIGHT_RESERVATION)
    else sendError(response, JOIN_ERROR_CODES.malformed, options.reason)
  })

  // Admission is checked here, before Colyseus reserves a place, so that joins share the limit on failed attempts.
  router.post('/matchmake/:method/:code', json, async (request, response) => {
    const network = networkOf(request.ip)
    const code = parseClassCode(request.params.code)
    const options = parseJoinOptions(request.body)
    const session = code === null ? null : classes.find(code)
    const admission = session === null || !options.ok ? null : session.checkAdmission(options.value)
    // Valid credentials bypass the network's limit on failed attempts. Newcomers on a network that the class already
    // uses are exempt too: the code is on the projector there anyway, and one student guessing codes would otherwise
    // lock out all the others who share the address.
    const isTrusted =
      admission?.ok === true &&
      (admission.who.role !== 'newcomer' || (code !== null && knownNetworks.has(code, network)))
    if (!isTrusted && failures.isLimitReached(network, performance.now()))
      return sendError(response, JOIN_ERROR_CODES.tooMany, TOO_MANY_ATTEMPTS)
    const reject = (status: number, reason: ServerError): void => {
      const guessStatuses: readonly number[] = [
        JOIN_ERROR_CODES.noClass,
        JOIN_ERROR_CODES.badSecret,
        JOIN_ERROR_CODES.badToken,
      ]
      if (guessStatuses.includes(status)) failures.record(network, performance.now())
      sendError(response, status, reason)
    }
    if (request.params.method !== 'joinById') return reject(JOIN_ERROR_CODES.malformed, { code: 'class-code-required' })
    if (!options.ok) return reject(JOIN_ERROR_CODES.malformed, options.reason)
    if (code === null || session === null || admission === null) {
      const ended = code !== null && (await classes.summarize(code)) !== null
      return ended
        ? reject(JOIN_ERROR_CODES.ended, { code: 'class-ended' })
        : reject(JOIN_ERROR_CODES.noClass, NO_CLASS)
    }
    if (!admission.ok) return reject(admission.code, admission.reason)
    knownNetworks.add(code, network)
    // A browser would reuse a keep-alive connection to rejoin after a network change, and would get no response.
    response
      .setHeader('Connection', 'close')
      .setHeader('Cache-Control', 'no-store')
      .json(await matchMaker.joinById(code, options.value))
  })

  pageRoutes(router, { dist, build, basePath })
  router.use((error: unknown, _request: Request, response: Response, next: NextFunction) => {
    if (response.headersSent) return next(error)
    const status = statusOf(error)
    if (status >= 500 && !(error instanceof StoreError)) logger.error({ err: error }, 'A request failed.')
    sendError(
      response,
      status,
      status === 413
        ? { code: 'request-too-large' }
        : status < 500
          ? { code: 'unreadable-request' }
          : { code: 'unavailable' },
    )
  })
  return router
}

function statusOf(error: unknown): number {
  if (error instanceof StoreError) return JOIN_ERROR_CODES.unavailable
  const status = typeof error === 'object' && error !== null && 'status' in error ? error.status : 500
  return typeof status === 'number' && status >= 400 && status < 600 ? status : 500
}
