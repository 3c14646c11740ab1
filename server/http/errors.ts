import type { Response } from 'express'
import type { ErrorBody, ServerError } from '#shared/wire/errors.ts'
import { formatServerReason } from '#shared/wire/error-text.ts'

/** Sends an uncacheable JSON error response, an `ErrorBody`. */
export function sendError(response: Response, status: number, reason: ServerError): void {
  const body: ErrorBody = { code: status, error: formatServerReason(reason), reason }
  // Reset the content type, which may already have been set for a file.
  response.status(status).type('json').setHeader('Cache-Control', 'no-store').json(body)
}
