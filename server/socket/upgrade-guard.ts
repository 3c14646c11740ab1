// Filters WebSocket upgrades. Any that the browser code would not request is rejected before a library can parse it,
// log it or allocate state for it.

import type { Server } from 'node:http'
import { PREFLIGHT_PATH, PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import { PreflightConnections } from './preflight.ts'
import type { ProxyTrust } from '../infra/proxies.ts'
import { refuseUpgrade } from '../http/errors.ts'
import { isSameOrigin } from '../http/site/same-origin.ts'

/** The URL that the Colyseus SDK requests: `/<process>/<class code>?sessionId=...`. */
const ROOM_PATH = /^\/[\w-]{1,30}\/([2-9A-Z]{6})\?(?=(?:.*&)?sessionId=[\w-]{9,30}(?:&|$))[\w=&.%-]{1,300}$/

/**
 * Wraps the server's current upgrade listeners. They receive only upgrades to a class that come from this site's pages
 * or from programs other than browsers. Preflight connections are handled here. Returns a function that terminates
 * them.
 */
export function guardUpgrades(http: Server, trust: ProxyTrust): () => void {
  const listeners = http.listeners('upgrade')
  const preflight = new PreflightConnections(trust)
  http.removeAllListeners('upgrade')
  http.on('upgrade', (request, socket, head) => {
    const code = ROOM_PATH.exec(request.url ?? '')?.[1]
    const refusal =
      request.url !== PREFLIGHT_PATH && code === undefined
        ? '404 Not Found'
        : !isSameOrigin(request.headers)
          ? '403 Forbidden'
          : null
    if (refusal !== null) return refuseUpgrade(socket, refusal)
    if (request.url === PREFLIGHT_PATH || code === PREFLIGHT_RESERVATION.roomId)
      return preflight.handleUpgrade(request, socket, head)
    for (const listener of listeners) listener.call(http, request, socket, head)
  })
  return () => preflight.terminateAll()
}
