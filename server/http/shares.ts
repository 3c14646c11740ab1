import type { Express, Request, Response } from 'express'
import { parseShare } from '#shared/wire/parse.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { SHARES_MAX } from '#shared/wire/share.ts'
import type { RecordingShare } from '#shared/wire/share.ts'
import { newSecret } from '../infra/secrets.ts'
import { askerOf, findRecording } from './recording-access.ts'
import type { RecordingPorts } from './recording-access.ts'
import { refuse } from './errors.ts'
import { extendRetention } from '../ownership/retention.ts'
import { DAY_MS } from '../ownership/wall-clock.ts'
import type { NewRecording, Share } from '../store/types.ts'

const toShareResponse = ({ shareId, names, untilMs }: Share): RecordingShare => ({ id: shareId, names, untilMs })

/**
 * Registers the routes with which an instructor creates, lists and revokes share links to a recording. A link cannot be
 * used to create further links.
 */
export function shareRoutes(web: Express, ports: RecordingPorts): void {
  const { store, json, wallMs } = ports
  const living = async ({ recordingId }: NewRecording): Promise<Share[]> =>
    (await store.listShares(recordingId)).filter(({ untilMs }) => untilMs > wallMs())

  web.get('/api/recordings/:id/shares', async (request, response) => {
    const stored = await instructorsOwn(ports, request, response)
    if (stored !== null)
      response.setHeader('Cache-Control', 'no-store').json({ shares: (await living(stored)).map(toShareResponse) })
  })

  web.post('/api/recordings/:id/shares', json, async (request, response) => {
    const stored = await instructorsOwn(ports, request, response)
    if (stored === null) return
    const wanted = parseShare(request.body)
    if (!wanted.ok) return refuse(response, 400, wanted.reason)
    if ((await living(stored)).length >= SHARES_MAX)
      return refuse(response, 409, `At most ${SHARES_MAX} links lead to a recording. Revoke one first.`)
    const share = {
      shareId: newSecret(),
      recordingId: stored.recordingId,
      names: wanted.value.names,
      untilMs: wallMs() + wanted.value.days * DAY_MS,
    }
    // Recordings are deleted with their class, so retain the class until the link expires.
    await extendRetention(store, stored.classId, share.untilMs)
    await store.createShare(share)
    response.status(201).setHeader('Cache-Control', 'no-store').json(toShareResponse(share))
  })

  web.delete('/api/recordings/:id/shares/:shareId', async (request, response) => {
    const stored = await instructorsOwn(ports, request, response)
    if (stored === null) return
    await store.removeShare(stored.recordingId, request.params.shareId)
    response.status(204).end()
  })
}

/**
 * Returns the recording if the request has its own id (not a link's) and an instructor's key. Otherwise sends an error
 * response and returns null.
 */
async function instructorsOwn(
  ports: RecordingPorts,
  request: Request<{ id: string }>,
  response: Response,
): Promise<NewRecording | null> {
  const found = await findRecording(ports, request.params.id, response)
  if (found === null) return null
  const row = found.share === null ? await ports.store.readClass(found.stored.classId) : null
  if (row === null) {
    refuse(response, 404, 'There is no such recording.')
    return null
  }
  const asker = askerOf(ports, row, request, response)
  if (asker === null) return null
  if (asker.role === 'instructor') return found.stored
  refuse(response, JOIN_ERROR_CODES.badSecret, 'Only an instructor of the class can do this.')
  return null
}
