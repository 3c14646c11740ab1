import type { Response, Express } from 'express'
import { z } from 'zod'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { PublicLinkStatus } from '#shared/wire/public-link.ts'
import { DEFAULT_PORT, SERVE_COMMAND, commandToServeOn } from '../../infra/invocation.ts'
import { networkOf } from '../../infra/networks.ts'
import { readSingleKey } from '../bearer-keys.ts'
import { sendError } from '../errors.ts'
import type { RouteDependencies } from '../recording-access.ts'
import { hasClassKey } from '../server-access.ts'
import { defaultPublicPort } from './link.ts'

const PATH = '/api/classes/:code/public-link'

const openRequest = z.object({ secret: z.string() })

/** Registers the routes that show, open and close the public link of a class. */
export function publicLinkRoutes(router: Express, { store, access, publicLink, json }: RouteDependencies): void {
  function respond(response: Response, code: string, refusal: ServerError | null): void {
    if (refusal !== null)
      return sendError(response, JOIN_ERROR_CODES[refusal.code === 'class-ended' ? 'ended' : 'unavailable'], refusal)
    const { localPort = DEFAULT_PORT } = response.req.socket
    const status: PublicLinkStatus = {
      port: publicLink?.port ?? defaultPublicPort(localPort),
      serveCommand: localPort === DEFAULT_PORT ? SERVE_COMMAND : commandToServeOn(localPort),
      link: publicLink?.statusFor(code) ?? null,
    }
    response.setHeader('Cache-Control', 'no-store').json(status)
  }

  // The projector view asks too.
  router.get(PATH, async (request, response) => {
    const code = parseClassCode(request.params.code)
    if (code !== null && (await hasClassKey(store, { code, key: readSingleKey(request.headers) })))
      respond(response, code, null)
    else sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'instructor-only' })
  })

  router.put(PATH, json, async (request, response) => {
    const { classId: code } = await access.requireInstructor(request, response)
    if (publicLink?.isSecret(openRequest.safeParse(request.body).data?.secret ?? '') !== true)
      return sendError(response, 401, { code: 'public-link-secret-required' })
    respond(response, code, await publicLink.open(code, networkOf(request.ip)))
  })

  router.delete(PATH, async (request, response) => {
    const { classId: code } = await access.requireInstructor(request, response)
    respond(response, code, (await publicLink?.close(code, networkOf(request.ip))) ?? null)
  })
}
