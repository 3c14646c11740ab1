import type { Express, Request, Response } from 'express'
import { parseShareRequest } from '#shared/wire/parse.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { SHARES_MAX } from '#shared/wire/share.ts'
import type { RecordingShare } from '#shared/wire/share.ts'
import { newSecret } from '../infra/secrets.ts'
import { authenticate, findRecording } from './recording-access.ts'
import type { RouteDependencies } from './recording-access.ts'
import { sendError } from './errors.ts'
import { extendRetention } from '../ownership/retention.ts'
import { DAY_MS } from '../ownership/wall-clock.ts'
import type { NewRecording, ShareLink } from '../store/types.ts'

const toShareResponse = ({ shareId, names, untilMs }: ShareLink): RecordingShare => ({ id: shareId, names, untilMs })

/**
 * Registers the routes with which an instructor creates, lists and revokes share links to a recording. A link cannot be
 * used to create further links.
 */
export function shareRoutes(router: Express, ports: RouteDependencies): void {
  const { store, json, wallMs } = ports
  const activeShares = async ({ recordingId }: NewRecording): Promise<ShareLink[]> =>
    (await store.listShares(recordingId)).filter(({ untilMs }) => untilMs > wallMs())

  router.get('/api/recordings/:id/shares', async (request, response) => {
    const stored = await requireInstructorRecording(ports, request, response)
    if (stored !== null)
      response
        .setHeader('Cache-Control', 'no-store')
        .json({ shares: (await activeShares(stored)).map(toShareResponse) })
  })

  router.post('/api/recordings/:id/shares', json, async (request, response) => {
    const stored = await requireInstructorRecording(ports, request, response)
    if (stored === null) return
    const parsed = parseShareRequest(request.body)
    if (!parsed.ok) return sendError(response, 400, parsed.reason)
    if ((await activeShares(stored)).length >= SHARES_MAX)
      return sendError(response, 409, { code: 'too-many-links', max: SHARES_MAX })
    const share = {
      shareId: newSecret(),
      recordingId: stored.recordingId,
      names: parsed.value.names,
      untilMs: wallMs() + parsed.value.days * DAY_MS,
    }
    // Recordings are deleted with their class, so retain the class until the link expires.
    await extendRetention(store, stored.classId, share.untilMs)
    await store.createShare(share)
    response.status(201).setHeader('Cache-Control', 'no-store').json(toShareResponse(share))
  })

  router.delete('/api/recordings/:id/shares/:shareId', async (request, response) => {
    const stored = await requireInstructorRecording(ports, request, response)
    if (stored === null) return
    await store.removeShare(stored.recordingId, request.params.shareId)
    response.status(204).end()
  })
}

/**
 * Returns the recording if the request has its own id (not a link's) and an instructor's key. Otherwise sends an error
 * response and returns null.
 */
async function requireInstructorRecording(
  ports: RouteDependencies,
  request: Request<{ id: string }>,
  response: Response,
): Promise<NewRecording | null> {
  const lookup = await findRecording(ports, request.params.id, response)
  if (lookup === null) return null
  const row = lookup.share === null ? await ports.store.readClass(lookup.stored.classId) : null
  if (row === null) {
    sendError(response, 404, { code: 'recording-not-found' })
    return null
  }
  const requester = authenticate(ports, row, request, response)
  if (requester === null) return null
  if (requester.role === 'instructor') return lookup.stored
  sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'instructor-only' })
  return null
}
