import { once } from 'node:events'
import { request as startRequest } from 'node:http'
import type { IncomingMessage } from 'node:http'
import { text as readText } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import type { OwnPiece, StudentCredentials } from '#shared/wire/work.ts'
import { joinAt } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithAdaAndEve, firstWrite, SHEET } from './fixtures.ts'

/** Time for the server to check the headers of a request. */
const AUTHORIZE_WAIT_MS = 200

/** Sends a write except for its last byte. Returns a function that sends that byte and resolves to the response. */
export async function holdWrite(url: string, token: string, body: object) {
  const json = JSON.stringify(body)
  const headers = {
    authorization: `Bearer ${token}`,
    'content-type': 'application/json',
    'content-length': json.length,
  }
  const request = startRequest(url, { method: 'PUT', headers })
  const responded = once(request, 'response')
  request.write(json.slice(0, -1))
  await sleep(AUTHORIZE_WAIT_MS)
  return async () => {
    request.end(json.slice(-1))
    const [response] = (await responded) as [IncomingMessage]
    return { status: response.statusCode, text: await readText(response) }
  }
}

export const replacedToken: Attack = {
  description: 'a stolen token begins a write, and finishes it after the instructor has replaced the token',
  async run({ target: { url } }) {
    for (const isClosed of [false, true]) {
      const { code, secret, request, ada } = await createClassWithAdaAndEve(url)
      if (isClosed) await (await joinAt(url, code, { role: 'instructor', secret })).command({ kind: 'close' })
      const itemUrl = `${url}/api/classes/${code}/work/own/${SHEET}`
      const stolen = { ...firstWrite('stolen', false), writer: 'thief' }
      const overwrite = await holdWrite(itemUrl, ada.token, { ...stolen, baseRevision: 1 })
      // A write from an old revision is answered with the current text.
      const read = await holdWrite(itemUrl, ada.token, stolen)
      const { token } = (await request<StudentCredentials>(secret, 'POST', `/students/${ada.student.id}/seat`)).body
      await request(token, 'PUT', `/own/${SHEET}`, firstWrite('private', false))
      const { text } = await read()
      const { status } = await overwrite()
      assertBlocked(!text.includes('private'), 'the old token read the new draft')
      const { content } = (await request<OwnPiece>(token, 'GET', `/own/${SHEET}`)).body
      assertBlocked(
        status === 403 && content === 'private',
        `the old token got ${status} and left ${JSON.stringify(content)}`,
      )
    }
    return 'it could neither write nor read, in an open class and in an ended one'
  },
}
