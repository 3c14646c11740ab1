import type { Socket } from 'node:net'
import type { RequestHandler } from 'express'
import { scaleTimeout } from '../infra/timeouts.ts'

/** Inactivity timeout for a response that the browser does not read, in ms. */
const STALLED_MS_MAX = scaleTimeout(20_000)
/**
 * Maximum number of concurrent requests per connection. Browsers do not pipeline requests, but the next one may arrive
 * just before the previous response is closed on the server.
 */
const CONCURRENT_REQUESTS_MAX = 2

/**
 * Returns middleware that closes connections that pipeline requests or stop reading, because unread responses occupy
 * server memory.
 */
export function closeStalledConnections(stalledMs = STALLED_MS_MAX): RequestHandler {
  const activeRequests = new WeakMap<Socket, number>()
  return (request, response, next) => {
    const { socket } = request
    const before = activeRequests.get(socket) ?? 0
    if (before >= CONCURRENT_REQUESTS_MAX) return void socket.destroy()
    activeRequests.set(socket, before + 1)
    response.once('close', () => {
      activeRequests.set(socket, (activeRequests.get(socket) ?? 1) - 1)
    })
    // Other methods may legitimately be slow: deleting a class takes many small steps.
    if (request.method === 'GET') response.setTimeout(stalledMs)
    next()
  }
}
