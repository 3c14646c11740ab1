import { matchMaker } from '@colyseus/core'
import express from 'express'
import type { Express, NextFunction, Request, Response } from 'express'
import { REFUSED } from '#shared/wire/messages.ts'
import { parseJoin, parseOpening } from '#shared/wire/parse.ts'
import { reachableHosts } from '../infra/reachable-hosts.ts'
import type { Classes } from '../ownership/classes.ts'
import type { Forwarder } from './forward-to-owner.ts'
import { onlyKeyShown } from './bearer-keys.ts'
import { roundRoutes } from './class-rounds.ts'
import { surveyRoutes } from './class-survey.ts'
import { KnownNetworks, networkOf } from '../infra/networks.ts'
import { WindowCounter } from '../infra/rate-limits.ts'
import { journal } from '../infra/journal.ts'
import { operationRoutes } from './health.ts'
import { patience } from './stalled-responses.ts'
import type { Trust } from '../infra/proxies.ts'
import { RecordingReader } from './recording-reader.ts'
import { recordingRoutes } from './recordings.ts'
import { refuse, TOO_MANY } from './errors.ts'
import { keepingRoutes } from './retention-routes.ts'
import { isOurs, refuseOrigin, securityHeaders } from './site/same-origin.ts'
import { shareRoutes } from './shares.ts'
import { handedInOf, opensWall, wallOf } from './wall.ts'
import { workRoutes } from './work/routes.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'
import { readCode } from '#shared/classroom/class-code.ts'
import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { TRIAL_PLACE } from '#shared/wire/preflight.ts'
import { buildOf, pageRoutes } from './site/pages.ts'
import { proxyFaults } from './site/proxy-faults.ts'

/** A request of ours fits into this. */
const BODY_BYTES_MAX = 4_096
/**
 * Classes opened from one network in five minutes: a school opens a few, a script opens thousands, and its teachers
 * must not wait for long.
 */
const OPENED_MAX = 60
const OPENED_WINDOW_MS = 300_000

const NO_CLASS = 'This code has no class. Check the wall.'

export interface AppParts {
  classes: Classes
  store: Store
  /** The built pages. */
  dist: string
  /** The path below which browsers find this server, as `/netsplit`; absent: the pages find it out. */
  basePath?: string | undefined
  /** What the server listens to. */
  host: string
  /** The wall clock, in ms since 1970. */
  wallMs(): number
  /** Who is believed that says for whom it asks; absent: nobody. */
  trust?: Trust
  /** Takes what concerns classes of other servers. */
  forwarder?: Forwarder | null
}

/** Everything that is asked by HTTP: the pages, opening and finding a class, recordings, and a place in a room. */
export function app({ classes, store, dist, basePath, host, wallMs, trust, forwarder }: AppParts): Express {
  const web = express()
  const build = buildOf(dist)
  web.set('trust proxy', trust ?? false)
  const failures = new WindowCounter(undefined, undefined, network => {
    journal.warn({ network }, 'Too many wrong codes and keys came from one network: it is told to wait.')
  })
  const knownNetworks = new KnownNetworks()
  const openings = new WindowCounter(OPENED_MAX, OPENED_WINDOW_MS)
  web.disable('x-powered-by')
  web.use(patience())
  web.use(proxyFaults(trust))
  web.use((request, response, next) => {
    for (const [name, value] of Object.entries(securityHeaders(request.headers.host))) response.setHeader(name, value)
    response.setHeader(BUILD_HEADER, build)
    // Pages of other sites may not ask us anything: no page of ours needs it, so no permission is ever given.
    if (request.method === 'GET' || request.method === 'HEAD' || isOurs(request.headers)) next()
    else refuseOrigin(request.headers, response)
  })
  forwarder?.routes(web)
  const json = express.json({ limit: BODY_BYTES_MAX, type: 'application/json', strict: true })

  operationRoutes(web, classes, store)

  // A cockpit opened as localhost shows students an address that they can open.
  web.get('/api/addresses', async (_request, response) => {
    response.setHeader('Cache-Control', 'no-store').json({ addresses: await reachableHosts(host) })
  })

  web.post('/api/classes', json, async (request, response) => {
    const network = networkOf(request.ip)
    if (openings.isOver(network, performance.now()))
      return refuse(response, 429, 'Too many classes were opened from here. Try again in five minutes.')
    if (request.is('application/json') === false) return refuse(response, 415, 'Send JSON with a title.')
    const asked = parseOpening(request.body)
    if (!asked.ok) return refuse(response, 400, asked.reason)
    const done = await classes.open(asked.value.title, network)
    if (!done.ok) return refuse(response, done.status, done.reason)
    openings.note(network, performance.now())
    knownNetworks.note(done.opened.code, network)
    journal.info({ class: done.opened.code }, 'A class was opened.')
    response.status(201).setHeader('Cache-Control', 'no-store').json(done.opened)
  })

  web.get('/api/classes/:code', async (request, response) => {
    const network = networkOf(request.ip)
    const code = readCode(request.params.code)
    if (failures.isOver(network, performance.now()) && (code === null || !knownNetworks.has(code, network)))
      return refuse(response, REFUSED.tooMany, TOO_MANY)
    const glance = code === null ? null : await classes.glance(code)
    response.setHeader('Cache-Control', 'no-store')
    if (glance !== null) return void response.json(glance)
    failures.note(network, performance.now())
    refuse(response, REFUSED.noClass, NO_CLASS)
  })

  // These two ways lead into a class, so it has to be in memory.
  web.use(['/api/wall/:code', '/matchmake/:method/:code'], async (request, response, next) => {
    const code = readCode(String(request.params['code']))
    const refusal = code === null ? null : await classes.wake(code, networkOf(request.ip))
    if (refusal === null) next()
    else refuse(response, REFUSED.unavailable, refusal)
  })

  web.get('/api/wall/:code', async (request, response) => {
    const network = networkOf(request.ip)
    const code = readCode(request.params.code)
    const session = code === null ? null : classes.find(code)
    const key = onlyKeyShown(request.headers)
    response.setHeader('Cache-Control', 'no-store')
    // Who has the key comes in, however many others of the network guessed wrong.
    if (session !== null && opensWall(session, key))
      return void response.json(wallOf(session, await handedInOf(session)))
    if (failures.isOver(network, performance.now())) return refuse(response, REFUSED.tooMany, TOO_MANY)
    failures.note(network, performance.now())
    if (session === null) return refuse(response, REFUSED.noClass, NO_CLASS)
    refuse(response, REFUSED.badSecret, "This is not the key of this class's wall.")
  })

  const ports = { classes, store, reader: new RecordingReader(store), failures, json, wallMs }
  recordingRoutes(web, ports)
  roundRoutes(web, ports)
  surveyRoutes(web, ports)
  shareRoutes(web, ports)
  keepingRoutes(web, ports)
  workRoutes(web, ports)

  // `/preflight` knocks as a student does. Nothing is kept of its place, so any server may take its line.
  web.post(`/matchmake/joinById/${TRIAL_PLACE.roomId}`, json, (request, response) => {
    const options = parseJoin(request.body)
    if (options.ok) response.setHeader('Cache-Control', 'no-store').json(TRIAL_PLACE)
    else refuse(response, REFUSED.malformed, options.reason)
  })

  // The room's own door is asked here, so that every way in passes the same gate.
  web.post('/matchmake/:method/:code', json, async (request, response) => {
    const network = networkOf(request.ip)
    const code = readCode(request.params.code)
    const options = parseJoin(request.body)
    const session = code === null ? null : classes.find(code)
    const admission = session === null || !options.ok ? null : session.admits(options.value)
    // Who proves that they belong here comes in, however many others of their network guessed wrong. So does whoever is
    // new where the class sits: there its code stands on the wall, and one student who guesses would else lock out all
    // others, who share one address.
    const proven =
      admission?.ok === true &&
      (admission.who.role !== 'newcomer' || (code !== null && knownNetworks.has(code, network)))
    if (!proven && failures.isOver(network, performance.now())) return refuse(response, REFUSED.tooMany, TOO_MANY)
    const wrong = (status: number, reason: string): void => {
      const guessed: readonly number[] = [REFUSED.noClass, REFUSED.badSecret, REFUSED.badToken]
      if (guessed.includes(status)) failures.note(network, performance.now())
      refuse(response, status, reason)
    }
    if (request.params.method !== 'joinById') return wrong(REFUSED.malformed, 'A class is joined by its code.')
    if (!options.ok) return wrong(REFUSED.malformed, options.reason)
    if (code === null || session === null || admission === null) {
      const ended = code !== null && (await classes.glance(code)) !== null
      return ended ? wrong(REFUSED.ended, 'This class has ended.') : wrong(REFUSED.noClass, NO_CLASS)
    }
    if (!admission.ok) return wrong(admission.code, admission.reason)
    knownNetworks.note(code, network)
    // Kept open, this line would be asked again after a change of network, and answer to nobody.
    response
      .setHeader('Connection', 'close')
      .setHeader('Cache-Control', 'no-store')
      .json(await matchMaker.joinById(code, options.value))
  })

  pageRoutes(web, { dist, build, basePath })
  web.use((error: unknown, _request: Request, response: Response, next: NextFunction) => {
    if (response.headersSent) return next(error)
    const status = statusOf(error)
    if (status >= 500 && !(error instanceof StoreError)) journal.error({ err: error }, 'A request failed.')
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
  if (error instanceof StoreError) return REFUSED.unavailable
  const status = typeof error === 'object' && error !== null && 'status' in error ? error.status : 500
  return typeof status === 'number' && status >= 400 && status < 600 ? status : 500
}
