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
      'A page of another address was refused. If it was ours, a proxy seems to change the Host header: pass Host on as it came.',
      ({ headers }) => !isSameOrigin(headers),
    ],
    [
      'A proxy seems to leave a path before ours, or a second slash. Set BASE_PATH to that path, or take all of it off.',
      ({ path }) => path.indexOf('/assets/boot-') > 0,
    ],
    [
      'A proxy seems to turn WebSocket connections into plain requests. Pass the headers Upgrade and Connection on.',
      ({ headers }) => 'sec-websocket-key' in headers,
    ],
    [
      'A proxy seems to stand before this server. If it is yours, name it in TRUSTED_PROXIES, or all students share its limits.',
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
