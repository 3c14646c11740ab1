import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import type { Express, Response } from 'express'
import { aboutFor, aboutThrough } from './recording-info.ts'
import { askerOf, findRecording } from './recording-access.ts'
import type { Found, RecordingPorts } from './recording-access.ts'
import { isOfClass } from './bearer-keys.ts'
import { refuse } from './errors.ts'
import { recordOf } from '../class/record-store.ts'
import { Downloads } from './reading/downloads.ts'

/**
 * Registers the routes for a recording's text, stored facts and metadata. The id may be that of a share link. Such
 * responses are not cacheable, so that they cannot outlive the link.
 */
export function recordingRoutes(web: Express, ports: RecordingPorts): void {
  const { store } = ports
  const downloads = new Downloads(store)

  web.get('/api/recordings/:id', async (request, response) => {
    const found = await findRecording(ports, request.params.id, response)
    if (found === null) return
    const { stored, share, isErased } = found
    // A typed question may name a student, so typed text goes only to class members and to links that include names.
    const isWhole = share?.names ?? isOfClass(await store.readClass(stored.classId), request.headers)
    const text = await downloads.text(stored, { isWhole, isErased }, response)
    if (text !== null) sendPacked(response.type('text/plain; charset=utf-8'), found, text.packed)
  })

  web.get('/api/recordings/:id/facts', async (request, response) => {
    const found = await findRecording(ports, request.params.id, response)
    if (found === null) return
    const facts = await downloads.facts(found.stored, response)
    if (facts === null) return
    if (facts.packed === null) return refuse(response, 404, 'No facts are kept of this recording.')
    sendPacked(response.type('json'), found, facts.packed)
  })

  web.get('/api/recordings/:id/about', async (request, response) => {
    const found = await findRecording(ports, request.params.id, response)
    if (found === null) return
    const text = await downloads.text(found.stored, { isWhole: true, isErased: found.isErased }, response)
    if (text === null) return
    const { share } = found
    const stored = { ...found.stored, playedSeats: text.playedSeats }
    // Read the stored record, because the class may be closed. It is persisted before pages see it, so it is current.
    const row = await store.readClass(stored.classId)
    if (row === null) return refuse(response, 404, 'There is no such recording.')
    const record = recordOf(row)
    response.setHeader('Cache-Control', 'no-store')
    // A share link gives every requester the same response, so keys are ignored.
    if (share !== null) return void response.json(aboutThrough(share, stored, record))
    const asker = askerOf(ports, row, request, response)
    if (asker === null) return
    const round = (await store.listRecordings(stored.classId)).filter(one => one.round === stored.round)
    response.json(aboutFor({ stored, record, round }, asker))
  })
}

/** Sends gzip-compressed content. If the requester does not accept gzip, it is decompressed as a stream. */
function sendPacked(response: Response, { share }: Found, packed: Uint8Array): void {
  if (response.destroyed) return
  response.setHeader('Cache-Control', share === null ? 'private, no-cache' : 'no-store').vary('Accept-Encoding')
  // Avoid `send`, which would hash the whole body for an ETag on the main thread for every request.
  if (response.req.acceptsEncodings('gzip') === 'gzip') response.setHeader('Content-Encoding', 'gzip').end(packed)
  // The pipeline fails if the requester disconnects. It closes both streams itself, so the error can be ignored.
  else pipeline(createGunzip().end(packed), response, () => {})
}
