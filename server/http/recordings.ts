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
 * What a page is given of a recording: its text, its kept facts, and what is told besides. Its id may be a link's: then
 * nobody keeps the answer longer than the link lasts.
 */
export function recordingRoutes(web: Express, ports: RecordingPorts): void {
  const { store } = ports
  const downloads = new Downloads(store)

  web.get('/api/recordings/:id', async (request, response) => {
    const found = await findRecording(ports, request.params.id, response)
    if (found === null) return
    const { stored, share, isErased } = found
    // A question may name a student: its words are for the class, and for a link with names.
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
    // As it is on disk: the class may be over, and what a page was told of it is there first.
    const row = await store.readClass(stored.classId)
    if (row === null) return refuse(response, 404, 'There is no such recording.')
    const record = recordOf(row)
    response.setHeader('Cache-Control', 'no-store')
    // A link tells everybody the same: no key is looked at.
    if (share !== null) return void response.json(aboutThrough(share, stored, record))
    const asker = askerOf(ports, row, request, response)
    if (asker === null) return
    const round = (await store.listRecordings(stored.classId)).filter(one => one.round === stored.round)
    response.json(aboutFor({ stored, record, round }, asker))
  })
}

/** Sends what is packed with gzip; for whoever takes no gzip it is unpacked as fast as they read. */
function sendPacked(response: Response, { share }: Found, packed: Uint8Array): void {
  if (response.destroyed) return
  response.setHeader('Cache-Control', share === null ? 'private, no-cache' : 'no-store').vary('Accept-Encoding')
  // Not `send`, which would hash all of it for an ETag, each time and in this thread.
  if (response.req.acceptsEncodings('gzip') === 'gzip') response.setHeader('Content-Encoding', 'gzip').end(packed)
  // The pipeline fails when somebody hangs up, and has closed both streams by then.
  else pipeline(createGunzip().end(packed), response, () => {})
}
