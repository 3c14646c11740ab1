import { hostname } from 'node:os'
import type { Request, RequestHandler } from 'express'
import { logger } from '../../infra/logger.ts'
import type { ProxyTrust } from '../../infra/proxies.ts'
import { isSameOrigin } from './same-origin.ts'

const PROXY_HEADERS = ['forwarded', 'via', 'x-forwarded-for', 'x-forwarded-host', 'x-forwarded-proto', 'x-real-ip']
const LOOPBACK = /^(?:(?:.+\.)?localhost|\[?::1?\]?|(?:::ffff:)?127(?:\.\d+){3}|0\.0\.0\.0)$/

/**
 * Returns whether a proxy has passed a request on. A plain relay such as `ssh -R` adds no header, but it connects from
 * loopback for a browser that named another host.
 */
function isRelayed({ headers, socket }: Request): boolean {
  const host = URL.parse(`http://${headers.host ?? 'localhost'}`)?.hostname ?? ''
  const namesThisMachine = LOOPBACK.test(host) || host.split('.')[0] === hostname().toLowerCase().split('.')[0]
  return PROXY_HEADERS.some(name => name in headers) || (LOOPBACK.test(socket.remoteAddress ?? '') && !namesThisMachine)
}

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
      ({ path }) => /.\/(?:assets\/first-|matchmake\/|servers\/)/.test(path) && !path.startsWith('/servers/'),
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
      'Requests arrive through an unknown proxy or tunnel, so strangers may be able to open classes. A tunnel must lead to the port of --public-url instead: see "Students cannot connect?" in the lobby, or docs/operators/public-link.md. A reverse proxy of your own belongs in TRUSTED_PROXIES.',
      request => isRelayed(request) && trust?.(request.socket.remoteAddress ?? '', 0) !== true,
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
