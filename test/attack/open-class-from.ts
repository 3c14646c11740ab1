import { request } from 'node:http'

/** Creates a class from a given local address. Returns null if the server refuses. */
export function openClassFrom(url: string, localAddress: string): Promise<{ code: string; secret: string } | null> {
  return new Promise((resolve, reject) => {
    const { hostname, port } = new URL(url)
    const httpRequest = request(
      {
        hostname,
        port,
        localAddress,
        method: 'POST',
        path: '/api/classes',
        headers: { 'content-type': 'application/json' },
      },
      response => {
        let text = ''
        response
          .setEncoding('utf8')
          .on('data', (chunk: string) => {
            text += chunk
          })
          .on('end', () =>
            resolve(response.statusCode === 201 ? (JSON.parse(text) as { code: string; secret: string }) : null),
          )
      },
    )
    httpRequest.on('error', reject).end('{"title":"Full"}')
  })
}
