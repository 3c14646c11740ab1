import type { Request, RequestHandler } from 'express'
import { logger } from '../../infra/logger.ts'
import type { ProxyTrust } from '../../infra/proxies.ts'
import { isSameOrigin } from './same-origin.ts'

/**
 * Returns middleware that logs signs of a misconfigured reverse proxy, with the fix. Each warning is logged only once,
 * because any requester can send these headers. It never rejects a request.
 */
export function proxyWarnings(trust: ProxyTrust | undefined): RequestHandler {
  const pendingWarnings = new Map<string, (request: Request) => boolean>([
    [
      'Rejected a cross-origin request. If it came from a Netsplit page, a proxy is rewriting the Host header: forward Host unchanged.',
      ({ headers }) => !isSameOrigin(headers),
    ],
    [
      'A proxy seems to forward a path prefix or a double slash. Set BASE_PATH to that prefix, or strip it in the proxy.',
      ({ path }) => path.indexOf('/assets/boot-') > 0,
    ],
    [
      'Received a request for another server. The proxy must route /servers/NAME/ only to the server with that SERVER_NAME.',
      ({ path }) => path.startsWith('/servers/'),
    ],
    [
      'A proxy seems to turn WebSocket connections into plain requests. Forward the Upgrade and Connection headers.',
      ({ headers }) => 'sec-websocket-key' in headers,
    ],
    [
      'This server seems to be behind a proxy. If it is yours, add it to TRUSTED_PROXIES, or all students share one rate limit.',
      ({ headers, socket }) => 'x-forwarded-for' in headers && trust?.(socket.remoteAddress ?? '', 0) !== true,
    ],
  ])
  return (request, _response, next) => {
    for (const [sentence, matches] of pendingWarnings) {
      if (!matches(request)) continue
      pendingWarnings.delete(sentence)
      logger.warn({}, sentence)
    }
    next()
  }
}
