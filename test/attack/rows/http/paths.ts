import { request } from 'node:http'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const UP = ['../', '..%2f', '%2e%2e/', '%2e%2e%2f', '..%5c', '..\\', '....//', '%252e%252e%252f', '..%c0%af', '..;/']
const FROM = ['/', '/assets/', '/replay/', '/report/', '/api/recordings/', '/api/classes/', '//', '/./']
const TARGETS = ['package.json', 'server/http/app.ts', 'data/netsplit.db', '../../../../../../../../etc/passwd']
const ODD = [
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
    const call = request({ hostname, port, path }, answer => {
      let body = ''
      answer
        .setEncoding('latin1')
        .on('data', (part: string) => {
          body += part
        })
        .on('end', () => resolve({ status: answer.statusCode ?? 0, location: answer.headers.location, body }))
    })
    call.on('error', reject).end()
  })
}

export const paths: Attack = {
  tried: 'paths that lead out of the pages and of the recordings',
  async run({ victim: { url } }) {
    const all = [...FROM.flatMap(from => UP.flatMap(up => TARGETS.map(target => from + up.repeat(3) + target))), ...ODD]
    for (const path of all) {
      const { status, location, body } = await get(url, path)
      foiled(!SECRETS.test(body), `${path} gave away a file`)
      // Pages are public. Any path under `/replay/` serves that page, which looks up the id itself.
      foiled(
        (status >= 400 && status < 500) || (status === 200 && body.startsWith('<!doctype html>')),
        `${path} was answered with ${status}${location === undefined ? '' : ` and leads to ${location}`}`,
      )
    }
    return `${all.length} paths lead nowhere`
  },
}
