// Endpoints for operators and monitoring: liveness (`/healthz`), readiness (`/readyz`) and Prometheus metrics
// (`/metrics`).

import { setTimeout as delay } from 'node:timers/promises'
import type { Express } from 'express'
import { collectDefaultMetrics, Gauge, Registry } from 'prom-client'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import { metricsRegistry } from '../infra/metrics.ts'
import { readSingleKey } from './bearer-keys.ts'
import { sendError } from './errors.ts'
import { createKeyCheck } from './server-access.ts'
import type { Store } from '../store/types.ts'
import { sumBy } from '#shared/util/arithmetic.ts'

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
    store.ping().then(
      () => true,
      () => false, // the store logs its failures
    ),
  )
  const isStoreReady = (): Promise<boolean> =>
    Promise.race([probeStore(), delay(STORE_TIMEOUT_MS, false, { ref: false })])
  router.get('/readyz', async (_request, response) => {
    if (!classes.isReady) return sendError(response, 503, { code: 'not-ready' })
    if (!(await isStoreReady())) return sendError(response, 503, { code: 'store-not-responding' })
    response.setHeader('Cache-Control', 'no-store').json({ ok: true })
  })

  const gauges = createGauges(classes)
  // The process metrics wake the event loop every 10 ms to measure its lag, so they run only if they can be read.
  if (metricsToken !== '') collectDefaultMetrics({ register: gauges })
  const renderMetrics = cachedBriefly(async () => `${await gauges.metrics()}\n${await metricsRegistry.metrics()}`)
  const checkToken = metricsToken === '' ? null : createKeyCheck('METRICS_TOKEN', metricsToken)
  router.get('/metrics', async (request, response) => {
    if (checkToken === null) return sendError(response, 403, { code: 'metrics-disabled' })
    const outcome = await checkToken(request, readSingleKey(request.headers))
    if (outcome === 'throttled') return sendError(response, 429, { code: 'too-many-wrong-tokens' })
    if (outcome === 'wrong')
      return sendError(response.setHeader('WWW-Authenticate', 'Bearer'), 401, { code: 'metrics-token-required' })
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
  const sum = (count: (session: ClassRegistry['sessions'][number]) => number): number => sumBy(classes.sessions, count)
  gauge('netsplit_classes', 'Classes that are open.', () => classes.sessions.length)
  gauge('netsplit_students', 'Connected students.', () => sum(({ connections }) => connections.students.size))
  gauge('netsplit_instructors', 'Connected instructor pages.', () =>
    sum(({ connections }) => connections.instructors.size),
  )
  gauge('netsplit_rounds', 'Rounds in progress, including paused ones.', () =>
    sum(({ record }) => (record.phase === 'round' ? 1 : 0)),
  )
  gauge('netsplit_rounds_running', 'Rounds in progress that are not paused.', () =>
    sum(({ round }) => (round?.running === true ? 1 : 0)),
  )
  gauge(
    'netsplit_cluster_problems',
    'Problems with Redis or other servers that the log has reported, and that are not over.',
    () => classes.clusterStatus?.problems ?? 0,
  )
  return gauges
}
