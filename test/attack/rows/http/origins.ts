import { openAt, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { placeAt, RawLine } from '../../raw-line.ts'

export const origins: Attack = {
  tried: 'pages of other sites ask, by HTTP and by WebSocket',
  async run({ victim: { url } }) {
    const { code } = await openAt(url)
    const { host: instructor, port } = new URL(url)
    const foreign = [
      'http://evil.example',
      `http://evil.example:${port}`,
      `http://${instructor}.evil.example`,
      `http://127.0.0.1:${Number(port) + 1}`,
      'null',
      'file://',
      '',
    ]
    for (const origin of foreign) {
      const response = await fetch(`${url}/matchmake/joinById/${code}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', origin },
        body: '{"role":"student","name":"Eve"}',
      })
      foiled(response.status === 403, `a page of ${JSON.stringify(origin)} was given a place`)
      foiled(!response.headers.has('access-control-allow-origin'), 'other sites may read the answer')
      const line = await RawLine.open(url, await placeAt(url, code, { role: 'student', name: 'Eve' }), origin)
      foiled(line.status === 403, `a page of ${JSON.stringify(origin)} was given a line`)
      line.end()
    }
    const own = await RawLine.open(url, await placeAt(url, code, { role: 'student', name: 'Ada' }), url)
    await until('the room to greet our own page', () => own.status === 101 && own.heard.length > 0)
    own.end()
    return `${foreign.length} origins were refused at both doors, the own one was let in`
  },
}
