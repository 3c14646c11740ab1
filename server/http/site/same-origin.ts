import type { Response } from 'express'
import type { IncomingHttpHeaders } from 'node:http'
import { refuse } from '../errors.ts'
import { HOST_SEEN_HEADER } from '#shared/wire/headers.ts'

/** What keeps other sites out of our pages, and our pages with us. */

/** An address and a port as browsers write them: nothing that could end a rule of the policy. */
const HOST = /^[\w.:[\]-]{1,255}$/

/**
 * Whether a page of this very server asks. Browsers name the page's origin; programs name none, and are no danger to a
 * visitor of another site. `school.example:80` is the host of `http://school.example` (RFC 9110, 4.2.3). Anybody's
 * `X-Forwarded-Host` counts: a page of another site cannot send it without a permission, which is never given.
 */
export function isOurs({ origin, host, 'x-forwarded-host': forwarded }: IncomingHttpHeaders): boolean {
  if (origin === undefined) return true
  const page = URL.parse(origin)
  if (page === null || !/^https?:$/.test(page.protocol)) return false
  return [
    host,
    String(forwarded ?? '')
      .split(',')[0]
      ?.trim(),
  ].some((named = '') => HOST.test(named) && URL.parse(`${page.protocol}//${named}`)?.origin === page.origin)
}

/** Answers what `isOurs` refuses. Other sites cannot read the answer: whoever reads it has a proxy to mend. */
export function refuseOrigin({ origin = '', host = '' }: IncomingHttpHeaders, response: Response): void {
  const seen = HOST.test(host) ? host : '?'
  refuse(
    response.setHeader(HOST_SEEN_HEADER, seen),
    403,
    `Only the pages of this server may ask for this. The page is at ${URL.parse(origin)?.origin ?? '?'}, but the server was asked as ${seen}. A proxy must pass the Host header on as it came, with its port.`,
  )
}

/**
 * Headers of every answer. None needs https: a classroom reaches a laptop by plain http. `host`: as the asker named
 * this server.
 */
export function securityHeaders(host = ''): { readonly [name: string]: string } {
  // Older Safaris do not count a WebSocket to the page's own server as 'self'.
  const lines = HOST.test(host) ? ` ws://${host} wss://${host}` : ''
  return {
    'Content-Security-Policy': `default-src 'self'; img-src 'self' data: blob:; connect-src 'self'${lines}; object-src 'none'; base-uri 'none'; frame-ancestors 'none'; form-action 'self'`,
    'X-Content-Type-Options': 'nosniff',
    'X-Frame-Options': 'DENY',
    'Referrer-Policy': 'no-referrer',
    'Cross-Origin-Resource-Policy': 'same-origin',
    'Permissions-Policy': 'camera=(), microphone=(), geolocation=()',
  }
}
