// Endpoints for operators and monitoring: liveness (`/healthz`), readiness (`/readyz`) and Prometheus metrics
// (`/metrics`).

import type { Express } from 'express'
import { collectDefaultMetrics, Gauge, Registry } from 'prom-client'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import { matchesHash, hashSecret } from '../infra/secrets.ts'
import { networkOf } from '../infra/networks.ts'
import { WindowCounter } from '../infra/rate-limits.ts'
import { logger } from '../infra/logger.ts'
import { metricsRegistry } from '../infra/metrics.ts'
import { readSingleKey } from './bearer-keys.ts'
import { sendError } from './errors.ts'
import type { Store } from '../store/types.ts'

/** Timeout for the store's readiness check, in ms. Results are cached briefly so that frequent probes are cheap. */
const STORE_TIMEOUT_MS = 2_000
const CACHE_MS = 1_000

/**
 * Registers the health and metrics routes. `/metrics` requires `metricsToken` as a bearer token and is disabled if that
 * is ''. The metrics reveal when an instructor acts, and an IP allowlist would not exclude students: they use private
 * networks, and through a tunnel their requests come from localhost.
 */
export function healthRoutes(
  router: Express,
  classes: ClassRegistry,
  store: Store,
  metricsToken = process.env['METRICS_TOKEN'] ?? '',
): void {
  router.get('/healthz', (_request, response) => {
    response.setHeader('Cache-Control', 'no-store').json({ ok: true })
  })

  const probeStore = cachedBriefly(() =>
    store.readClass('').then(
      () => true,
      (error: unknown) => {
        logger.warn({ err: error }, 'The store does not answer as it should.')
        return false
      },
    ),
  )
  const isStoreReady = (): Promise<boolean> =>
    Promise.race([
      probeStore(),
      new Promise<false>(resolve => {
        setTimeout(resolve, STORE_TIMEOUT_MS, false).unref()
      }),
    ])
  router.get('/readyz', async (_request, response) => {
    if (!classes.isReady) return sendError(response, 503, 'Classes are being brought back, or the server is stopping.')
    if (!(await isStoreReady()))
      return sendError(response, 503, 'The disk or the database does not answer. The journal says why.')
    response.setHeader('Cache-Control', 'no-store').json({ ok: true })
  })

  const gauges = createGauges(classes)
  const renderMetrics = cachedBriefly(async () => `${await gauges.metrics()}\n${await metricsRegistry.metrics()}`)
  const failures = new WindowCounter()
  const tokenHash = hashSecret(metricsToken)
  router.get('/metrics', async (request, response) => {
    const network = networkOf(request.ip)
    if (metricsToken === '') return sendError(response, 403, 'Set METRICS_TOKEN on the server to read the metrics.')
    if (failures.isLimitReached(network, performance.now()))
      return sendError(response, 429, 'Too many wrong tokens came from this network. Wait five minutes.')
    const token = readSingleKey(request.headers)
    if (!matchesHash(token, tokenHash)) {
      failures.record(network, performance.now())
      return sendError(
        response.setHeader('WWW-Authenticate', 'Bearer'),
        401,
        'The metrics need the token that METRICS_TOKEN has on the server, as "Authorization: Bearer TOKEN".',
      )
    }
    response
      .setHeader('Cache-Control', 'no-store')
      .type(metricsRegistry.contentType)
      .send(await renderMetrics())
  })
}

/** Wraps `load` so that concurrent calls share one result, which is then cached for `CACHE_MS`. */
function cachedBriefly<T>(load: () => Promise<T>): () => Promise<T> {
  let cached: Promise<T> | null = null
  return () =>
    (cached ??= load().finally(() => {
      setTimeout(() => {
        cached = null
      }, CACHE_MS).unref()
    }))
}

/** Returns a registry of gauges that are evaluated at scrape time. */
function createGauges(classes: ClassRegistry): Registry {
  const gauges = new Registry()
  const registers = [gauges]
  const gauge = (name: string, help: string, value: () => number): void => {
    new Gauge({
      name,
      help,
      registers,
      collect() {
        this.set(value())
      },
    })
  }
  const sum = (count: (session: ClassRegistry['sessions'][number]) => number): number =>
    classes.sessions.reduce((all, session) => all + count(session), 0)
  gauge('netsplit_classes', 'Classes that are open.', () => classes.sessions.length)
  gauge('netsplit_students', 'Students whose page is connected.', () =>
    sum(({ connections }) => connections.students.size),
  )
  gauge('netsplit_instructors', 'Pages of instructors that are connected.', () =>
    sum(({ connections }) => connections.instructors.size),
  )
  gauge('netsplit_rounds', 'Rounds that are being played, paused ones too.', () =>
    sum(({ record }) => (record.phase === 'round' ? 1 : 0)),
  )
  gauge('netsplit_rounds_running', 'Rounds whose time is running.', () =>
    sum(({ round }) => (round?.running === true ? 1 : 0)),
  )
  // Process metrics: memory, handles, garbage collection and event loop lag.
  collectDefaultMetrics({ register: gauges })
  return gauges
}
