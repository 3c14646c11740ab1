import { openClassAt, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { reserveSeat, RawSocket } from '../../raw-socket.ts'

export const origins: Attack = {
  description: 'pages of other sites ask, by HTTP and by WebSocket',
  async run({ target: { url } }) {
    const { code } = await openClassAt(url)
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
      assertBlocked(response.status === 403, `a page of ${JSON.stringify(origin)} was given a seat reservation`)
      assertBlocked(!response.headers.has('access-control-allow-origin'), 'other sites may read the answer')
      const socket = await RawSocket.open(url, await reserveSeat(url, code, { role: 'student', name: 'Eve' }), origin)
      assertBlocked(socket.status === 403, `a page of ${JSON.stringify(origin)} was given a WebSocket connection`)
      socket.end()
    }
    const own = await RawSocket.open(url, await reserveSeat(url, code, { role: 'student', name: 'Ada' }), url)
    await until('the room to greet our own page', () => own.status === 101 && own.received.length > 0)
    own.end()
    return `${foreign.length} origins were rejected over both HTTP and WebSocket; the same origin was accepted`
  },
}
