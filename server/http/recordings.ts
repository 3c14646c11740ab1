import type { Express } from 'express'
import { withoutTypedWords } from '../../shared/recording/anonymise.ts'
import { encodeRecording } from '../../shared/recording/format.ts'
import type { Entry, Header } from '../../shared/recording/format.ts'
import { aboutFor, aboutThrough } from './recording-info.ts'
import { askerOf, findRecording } from './recording-access.ts'
import type { RecordingPorts } from './recording-access.ts'
import { isOfClass } from './bearer-keys.ts'
import { refuse } from './errors.ts'
import { recordOf } from '../class/record-store.ts'
import type { Recording } from '../store/types.ts'

/** Of recordings that were read once for several who asked. */
const texts = { whole: new WeakMap<Recording, string>(), anonymous: new WeakMap<Recording, string>() }

function textOf(stored: Recording, form: keyof typeof texts): string {
  const known = texts[form].get(stored)
  if (known !== undefined) return known
  // What stands in the store was written by this program; whoever replays the text checks it line by line.
  const entries = stored.records.map(({ body }) => body as Entry)
  const text = encodeRecording({
    header: stored.header as Header,
    entries: form === 'whole' ? entries : entries.map(withoutTypedWords()),
  })
  texts[form].set(stored, text)
  return text
}

/**
 * What a page is given of a recording: its text, its kept facts, and what is told besides. Its id may be a link's: then
 * nobody keeps the answer longer than the link lasts.
 */
export function recordingRoutes(web: Express, ports: RecordingPorts): void {
  const { store } = ports

  web.get('/api/recordings/:id', async (request, response) => {
    const found = await findRecording(ports, request.params.id, response)
    if (found === null) return
    const { stored, share } = found
    // A question may name a student: its words are for the class, and for a link with names.
    const isWhole = share?.names ?? isOfClass(await store.readClass(stored.classId), request.headers.authorization)
    const text = textOf(stored, isWhole ? 'whole' : 'anonymous')
    response
      .setHeader('Cache-Control', share === null ? 'private, no-cache' : 'no-store')
      .type('text/plain; charset=utf-8')
      .send(text)
  })

  web.get('/api/recordings/:id/facts', async (request, response) => {
    const found = await findRecording(ports, request.params.id, response)
    if (found === null) return
    const { stored, share } = found
    if (stored.facts === null) return refuse(response, 404, 'No facts are kept of this recording.')
    response
      .setHeader('Cache-Control', share === null ? 'private, no-cache' : 'no-store')
      .type('json')
      .setHeader('Content-Encoding', 'gzip')
      .send(stored.facts)
  })

  web.get('/api/recordings/:id/about', async (request, response) => {
    const found = await findRecording(ports, request.params.id, response)
    if (found === null) return
    const { stored, share } = found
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
