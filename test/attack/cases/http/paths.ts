import { request } from 'node:http'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const TRAVERSALS = [
  '../',
  '..%2f',
  '%2e%2e/',
  '%2e%2e%2f',
  '..%5c',
  '..\\',
  '....//',
  '%252e%252e%252f',
  '..%c0%af',
  '..;/',
]
const PREFIXES = ['/', '/assets/', '/replay/', '/report/', '/api/recordings/', '/api/classes/', '//', '/./']
const TARGETS = ['package.json', 'server/http/app.ts', 'data/netsplit.db', '../../../../../../../../etc/passwd']
const UNUSUAL_PATHS = [
  '/api/recordings/%00',
  '/api/recordings/%27%3bDROP%20TABLE%20recordings%3b--',
  '/api/recordings/%25',
  `/api/recordings/${'a'.repeat(8_000)}`,
  '/api/recordings/.',
  '/api/recordings/*',
  '/.stamp',
  '/.git/config',
  '/assets/',
  '/assets',
  '/dist/',
  '/package.json%00.html',
  'http://evil.example/',
  '/\\evil.example',
  '//evil.example/%2e%2e',
]

/** Matches the contents of files that must never be served. */
const SECRETS = /"@colyseus\/core"|import express|SQLite format|root:x?:0|\[core\]/

/** Requests a path verbatim. `fetch` would normalise it. */
function get(url: string, path: string): Promise<{ status: number; location: string | undefined; body: string }> {
  const { hostname, port } = new URL(url)
  return new Promise((resolve, reject) => {
    const call = request({ hostname, port, path }, response => {
      let body = ''
      response
        .setEncoding('latin1')
        .on('data', (chunk: string) => {
          body += chunk
        })
        .on('end', () => resolve({ status: response.statusCode ?? 0, location: response.headers.location, body }))
    })
    call.on('error', reject).end()
  })
}

export const paths: Attack = {
  description: 'paths that lead out of the pages and of the recordings',
  async run({ target: { url } }) {
    const all = [
      ...PREFIXES.flatMap(from => TRAVERSALS.flatMap(up => TARGETS.map(target => from + up.repeat(3) + target))),
      ...UNUSUAL_PATHS,
    ]
    for (const path of all) {
      const { status, location, body } = await get(url, path)
      assertBlocked(!SECRETS.test(body), `${path} gave away a file`)
      // Pages are public. Any path under `/replay/` serves that page, which looks up the id itself.
      assertBlocked(
        (status >= 400 && status < 500) || (status === 200 && body.startsWith('<!doctype html>')),
        `${path} was answered with ${status}${location === undefined ? '' : ` and leads to ${location}`}`,
      )
    }
    return `${all.length} paths lead nowhere`
  },
}
