import { expectOk, joinAt, openClassAt, startRound } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const PAGES = [
  '/',
  '/play',
  '/instructor',
  '/projector',
  '/course',
  '/solo',
  '/lab',
  '/puzzles',
  '/bots',
  '/challenge',
  '/preflight',
  '/privacy',
  '/replay',
  '/styleguide.html',
]

/** Returns the first problem with a Content-Security-Policy, or null. */
function validatePolicy(policy: string): string | null {
  const rules = new Map(
    policy
      .split(';')
      .map(rule => rule.trim().split(/\s+/))
      .map(([name = '', ...values]) => [name, values]),
  )
  const required: { readonly [rule: string]: string } = {
    'default-src': "'self'",
    'object-src': "'none'",
    'base-uri': "'none'",
    'frame-ancestors': "'none'",
    'form-action': "'self'",
  }
  for (const [rule, value] of Object.entries(required))
    if (rules.get(rule)?.join(' ') !== value) return `${rule} is not ${value}`
  const loose = [...rules].flatMap(([rule, values]) =>
    values.filter(value => /unsafe|\*|^(https?|wss?):$/.test(value)).map(value => `${rule} allows ${value}`),
  )
  return loose[0] ?? null
}

export const headers: Attack = {
  description: 'an answer without our headers, or with a loose policy',
  async run({ target: { url } }) {
    const { code, secret } = await openClassAt(url)
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'end' }))
    const {
      recordings: [first],
    } = await instructor.first('recordings')
    const recording = `/api/recordings/${first?.id}`
    const page = await (await fetch(`${url}/`)).text()
    const asset = /\/assets\/[\w-]+\.js/.exec(page)?.[0] ?? ''
    const post = (body: string, more: { [name: string]: string } = {}): RequestInit => ({
      method: 'POST',
      headers: { 'content-type': 'application/json', ...more },
      body,
    })
    const requests: [path: string, init?: RequestInit][] = [
      ...PAGES.map((path): [string] => [path]),
      [asset],
      [`${recording}`],
      [`${recording}/facts`],
      [`${recording}/about`],
      [`${recording}/shares`],
      ['/healthz'],
      ['/readyz'],
      ['/metrics'],
      ['/api/ping'],
      ['/api/addresses'],
      ['/api/classes/ZZZZZZ'],
      [`/api/classes/${code}`],
      [`/api/projector/${code}`],
      ['/favicon.ico'],
      ['/nowhere'],
      ['/%'],
      ['/api/classes', post('{"title":"x"}')],
      ['/api/classes', post('{')],
      ['/api/classes', post('x'.repeat(9_000))],
      ['/api/classes', post('{}', { origin: 'http://evil.example' })],
      [`${recording}/shares`, post('{"names":true,"days":1}', { authorization: `Bearer ${secret}` })],
      ['/', { method: 'OPTIONS' }],
      ['/', { method: 'HEAD' }],
      [asset, { headers: { range: 'bytes=0-5' } }],
    ]
    const statuses = new Set<number>()
    for (const [path, init] of requests) {
      const response = await fetch(url + path, init)
      const header = (name: string): string => response.headers.get(name) ?? ''
      const where = `${init?.method ?? 'GET'} ${path.replace(first?.id ?? '-', 'ID')} (${response.status})`
      await response.arrayBuffer()
      statuses.add(response.status)
      const policyError = validatePolicy(header('content-security-policy'))
      assertBlocked(policyError === null, `${where}: ${policyError}`)
      assertBlocked(
        header('x-content-type-options') === 'nosniff' &&
          header('referrer-policy') === 'no-referrer' &&
          header('x-frame-options') === 'DENY',
        `${where} lacks a header`,
      )
      assertBlocked(
        header('cross-origin-resource-policy') === 'same-origin',
        `${where} may be taken into pages of other sites`,
      )
      assertBlocked(
        !response.headers.has('access-control-allow-origin') &&
          !response.headers.has('x-powered-by') &&
          !response.headers.has('server'),
        `${where} tells too much`,
      )
    }
    return `${requests.length} answers of ${statuses.size} kinds have them all; the policy names no other site`
  },
}
