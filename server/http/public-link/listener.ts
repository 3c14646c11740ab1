// The listener to which a tunnel leads. Anybody on the internet may reach it, so it serves only the students of the
// class that has the public link:
//
// - Its app has only the routes of `RouteDependencies.studentRouter`, and the students' pages.
// - Any other class does not exist here, and neither do its recordings and rooms.
// - It accepts one host, and no key but a student's token.
// - It believes no forwarded address, because a plain relay passes on whatever a visitor wrote. All its requests count
//   as one network, `PUBLIC_LINK_NETWORK`.

import type { IncomingHttpHeaders, Server } from 'node:http'
import type { Socket } from 'node:net'
import type { ErrorRequestHandler, Request, RequestHandler, Response } from 'express'
import { LANGUAGES } from '#text/languages'
import { textsIn } from '#text/server-errors'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { STATUS_MISDIRECTED } from '#shared/wire/preflight.ts'
import { isPublicRequest, markPublic } from '../../infra/proxies.ts'
import { NetworkLimitReached } from '../../infra/refusal.ts'
import { isSeatToken } from '../../infra/secrets.ts'
import { findReservedRole } from '../../ownership/reservations.ts'
import { readBearerKeys } from '../bearer-keys.ts'
import { refuseUpgrade, sendError } from '../errors.ts'
import { createListener } from '../listener.ts'
import type { ListenerOptions, Upgrade } from '../listener.ts'
import type { PublicLink } from './link.ts'

const namesLink = (url: URL, host: unknown): boolean =>
  typeof host === 'string' && [url.host, `${url.hostname}:${url.port || 443}`].includes(host.toLowerCase())

const hasOwnOrigin = (url: URL, { origin = url.origin }: IncomingHttpHeaders): boolean => origin === url.origin

/** Returns whether a request came through the public link, and a class is not the one that has it. */
export const isHiddenClass = (link: PublicLink | null, request: Request, code: string | null): boolean =>
  isPublicRequest(request) && (code === null || code !== link?.code)

/** Returns the middleware that every request to the public listener must pass. */
export function guardPublicRequests(link: PublicLink): RequestHandler {
  return (request, response, next) => {
    const { headers } = request
    if (!namesLink(link.url, headers.host)) return sendError(response, STATUS_MISDIRECTED, { code: 'unknown-host' })
    // A visitor who forges this header only redirects themselves.
    if (headers['x-forwarded-proto'] === 'http' && link.url.protocol === 'https:')
      return response.redirect(308, link.url.origin + request.originalUrl)
    if (link.code === null) return refuse(response, JOIN_ERROR_CODES.linkClosed, 'public-link-closed')
    if (hasOwnOrigin(link.url, headers) && readBearerKeys(headers)?.every(({ key }) => isSeatToken(key)) !== false)
      return next()
    sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'public-link-students-only' })
  }
}

/** Returns an error handler that reports the link's shared limits as a flood. They refuse honest students too. */
export function reportFloods(link: PublicLink): ErrorRequestHandler {
  return (error: unknown, _request, response, next) => {
    if (!(error instanceof NetworkLimitReached)) return next(error)
    link.recordFlood()
    sendError(response, error.status, { code: 'public-link-flooded' })
  }
}

/** Refuses a request with a JSON error, or for a browser with a page in its language that needs no other file. */
function refuse(response: Response, status: number, code: 'public-link-closed' | 'tunnel-to-wrong-port'): void {
  const { req: request } = response
  if (request.accepts('json', 'html') !== 'html') return sendError(response, status, { code })
  const language = request.acceptsLanguages('en', ...Object.keys(LANGUAGES)) || 'en'
  const head = '<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="dark">'
  const main = `<main><h1>Netsplit</h1><p>${textsIn(language)[code]}</p></main>`
  response.status(status).setHeader('Cache-Control', 'no-store')
  response.send(`<!doctype html><html lang="${language}">${head}<title>Netsplit</title>${main}`)
}

/** Returns middleware for the ordinary port, which has none of these guards. It refuses requests from the tunnel. */
export function refuseMisdirected(link: PublicLink): RequestHandler {
  return ({ headers }, response, next) =>
    namesLink(link.url, headers.host) || namesLink(link.url, headers['x-forwarded-host'])
      ? refuse(response, STATUS_MISDIRECTED, 'tunnel-to-wrong-port')
      : next()
}

/**
 * Creates the public listener. It passes on only the WebSocket upgrades that the link allows, and its connections end
 * whenever the link closes.
 */
export function createPublicListener(link: PublicLink, { onRequest, onUpgrade }: ListenerOptions): Server {
  function filterUpgrade(upgrade: Upgrade): void {
    const { target, request, socket } = upgrade
    const isStudent = target !== 'preflight' && target.code === link.code && findReservedRole(target) === 'student'
    const isOwnPage = namesLink(link.url, request.headers.host) && hasOwnOrigin(link.url, request.headers)
    // Every refusal is the same, so that it does not reveal whether a class code is right.
    if (!isOwnPage || !(isStudent || (target === 'preflight' && link.code !== null)))
      return refuseUpgrade(socket, '404 Not Found')
    if (isStudent) socket.once('close', () => link.recordDisconnect())
    onUpgrade(upgrade)
  }

  const sockets = new Set<Socket>()
  link.on('close', () => {
    for (const socket of sockets) socket.destroy()
  })
  return createListener({ onRequest, onUpgrade: filterUpgrade }).on('connection', socket => {
    markPublic(socket)
    sockets.add(socket)
    socket.once('close', () => sockets.delete(socket))
  })
}
