// Redirects to the route of another server, `/servers/NAME/`. A proxy may strip the route from the path. If it then
// picks the wrong server, that one would redirect again, without end. The query therefore names the server.

import type { Request, RequestHandler, Response } from 'express'

const SERVER_PARAMETER = 'server'

/** Answers with status 307, which preserves the method and the body. Browsers also repeat the keys. */
export function redirectToServer(request: Request, response: Response, basePath: string, route: string): void {
  const url = new URL(request.originalUrl, 'http://server')
  url.searchParams.set(SERVER_PARAMETER, route.replace('/servers/', ''))
  response.setHeader('Cache-Control', 'no-store').redirect(307, basePath + route + url.pathname + url.search)
}

/** Returns middleware that puts a stripped route back, if a request was redirected to a server other than `name`. */
export const restoreStrippedRoute =
  (name: string | undefined): RequestHandler =>
  (request, _response, next) => {
    const target = request.query[SERVER_PARAMETER]
    if (name !== undefined && typeof target === 'string' && target !== name)
      request.url = `/servers/${encodeURIComponent(target)}${request.url}`
    next()
  }
