// In a cluster, a student's requests and WebSocket go to the route of one server, `/servers/NAME/`. The other probes
// use no route, so this one tries them all.

import { STATUS_MISDIRECTED } from '#shared/wire/preflight.ts'
import type { ClusterStatus } from '#shared/wire/preflight.ts'
import { opensWebSocket } from '../../link/room/join-room.ts'
import { pathTo } from '../../link/page/paths.ts'
import type { RoutesMeasurement, RouteState } from './findings.ts'

const TIMEOUT_MS = 5_000

/** Pings through a route. `cluster` is null unless a server of a cluster has answered, and `status` if nothing has. */
async function ping(route: string): Promise<{ status: number | null; cluster: ClusterStatus | null }> {
  const init = { cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS) } as const
  const response = await fetch(pathTo(`${route}/api/ping`), init).catch(() => null)
  // A proxy may answer instead of the server, with anything.
  const body = (await response?.json().catch(() => null)) as ClusterStatus | null | undefined
  return { status: response?.status ?? null, cluster: Array.isArray(body?.servers) ? body : null }
}

async function checkRoute(name: string): Promise<RouteState> {
  const { status, cluster } = await ping(`/servers/${name}`)
  if (cluster === null) return status === STATUS_MISDIRECTED ? 'misrouted' : 'silent'
  if (cluster.server !== name) return 'misrouted'
  if (!(await opensWebSocket(pathTo(`/servers/${name}`)))) return 'shut'
  return cluster.problems > 0 ? 'problem' : 'good'
}

/** Tries the route of each running server. The measurement is null unless the server belongs to a cluster. */
export function probeRoutes(): { measurement(): RoutesMeasurement | null; stop(): void } {
  let routes: RoutesMeasurement | null = null
  let isStopped = false
  void ping('').then(async ({ cluster }) => {
    if (cluster === null) return
    routes = cluster.servers.map(name => ({ name, state: 'waiting' }))
    // Browsers open one WebSocket per host at a time, so one that hangs would make the others time out.
    for (const name of cluster.servers) {
      if (isStopped) return
      const state = await checkRoute(name)
      routes = routes.map(route => (route.name === name ? { name, state } : route))
    }
  })
  return { measurement: () => routes, stop: () => void (isStopped = true) }
}
