import type { Response } from 'express'
import type { IncomingHttpHeaders } from 'node:http'
import { sendError } from '../errors.ts'
import { RECEIVED_HOST_HEADER } from '#shared/wire/headers.ts'

/** A host with an optional port. It excludes all characters that could inject a Content Security Policy directive. */
export const HOSTNAME_PATTERN = /^[\w.:[\]-]{1,255}$/

/**
 * Returns whether a request is same-origin. Requests without `Origin` pass: they come from programs, which cannot mount
 * a cross-site attack on a user. Default ports are normalised, so the host `school.example:80` matches
 * `http://school.example` (RFC 9110, 4.2.3). `X-Forwarded-Host` is accepted from any sender, because a cross-origin
 * page could set it only with CORS permission, which is never granted.
 */
export function isSameOrigin({ origin, host, 'x-forwarded-host': forwarded }: IncomingHttpHeaders): boolean {
  if (origin === undefined) return true
  const page = URL.parse(origin)
  if (page === null || !/^https?:$/.test(page.protocol)) return false
  return [
    host,
    String(forwarded ?? '')
      .split(',')[0]
      ?.trim(),
  ].some(
    (candidate = '') =>
      HOSTNAME_PATTERN.test(candidate) && URL.parse(`${page.protocol}//${candidate}`)?.origin === page.origin,
  )
}

/**
 * Rejects a request that failed `isSameOrigin`. Other sites cannot read the response, so its text addresses an operator
 * with a misconfigured proxy.
 */
export function refuseOrigin({ origin = '', host = '' }: IncomingHttpHeaders, response: Response): void {
  const receivedHostname = HOSTNAME_PATTERN.test(host) ? host : '?'
  sendError(response.setHeader(RECEIVED_HOST_HEADER, receivedHostname), 403, {
    code: 'cross-origin',
    origin: URL.parse(origin)?.origin ?? '?',
    host: receivedHostname,
  })
}
