import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import type { Express, Response } from 'express'
import { metadataFor, metadataForShare } from './recording-info.ts'
import { authenticate, findRecording } from './recording-access.ts'
import type { RecordingLookup, RouteDependencies } from './recording-access.ts'
import { isClassMember } from './bearer-keys.ts'
import { sendError } from './errors.ts'
import { recordOf } from '../class/record-store.ts'
import { Downloads } from './reading/downloads.ts'

/**
 * Registers the routes for a recording's text, stored facts and metadata. The id may be that of a share link. Such
 * responses are not cacheable, so that they cannot outlive the link.
 */
export function recordingRoutes(router: Express, ports: RouteDependencies): void {
  const { store } = ports
  const downloads = new Downloads(store)

  router.get('/api/recordings/:id', async (request, response) => {
    const lookup = await findRecording(ports, request.params.id, response)
    if (lookup === null) return
    const { stored, share, isErased } = lookup
    // A typed question may name a student, so typed text goes only to class members and to links that include names.
    const includesTypedText = share?.names ?? isClassMember(await store.readClass(stored.classId), request.headers)
    const text = await downloads.text(stored, { includesTypedText, isErased }, response)
    if (text !== null) sendCompressed(response.type('text/plain; charset=utf-8'), lookup, text.packed)
  })

  router.get('/api/recordings/:id/facts', async (request, response) => {
    const lookup = await findRecording(ports, request.params.id, response)
    if (lookup === null) return
    const facts = await downloads.facts(lookup.stored, response)
    if (facts === null) return
    if (facts.packed === null) return sendError(response, 404, 'No facts are kept of this recording.')
    sendCompressed(response.type('json'), lookup, facts.packed)
  })

  router.get('/api/recordings/:id/about', async (request, response) => {
    const lookup = await findRecording(ports, request.params.id, response)
    if (lookup === null) return
    const text = await downloads.text(lookup.stored, { includesTypedText: true, isErased: lookup.isErased }, response)
    if (text === null) return
    const { share } = lookup
    const stored = { ...lookup.stored, playedSeats: text.playedSeats }
    // Read the stored record, because the class may be closed. It is persisted before pages see it, so it is current.
    const row = await store.readClass(stored.classId)
    if (row === null) return sendError(response, 404, 'There is no such recording.')
    const record = recordOf(row)
    response.setHeader('Cache-Control', 'no-store')
    // A share link gives every requester the same response, so keys are ignored.
    if (share !== null) return void response.json(metadataForShare(share, stored, record))
    const requester = authenticate(ports, row, request, response)
    if (requester === null) return
    const round = (await store.listRecordings(stored.classId)).filter(recording => recording.round === stored.round)
    response.json(metadataFor({ stored, record, round }, requester))
  })
}

/** Sends gzip-compressed content. If the requester does not accept gzip, it is decompressed as a stream. */
function sendCompressed(response: Response, { share }: RecordingLookup, packed: Uint8Array): void {
  if (response.destroyed) return
  response.setHeader('Cache-Control', share === null ? 'private, no-cache' : 'no-store').vary('Accept-Encoding')
  // Avoid `send`, which would hash the whole body for an ETag on the main thread for every request.
  if (response.req.acceptsEncodings('gzip') === 'gzip') response.setHeader('Content-Encoding', 'gzip').end(packed)
  // The pipeline fails if the requester disconnects. It closes both streams itself, so the error can be ignored.
  else pipeline(createGunzip().end(packed), response, () => {})
}
