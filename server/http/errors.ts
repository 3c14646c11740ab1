import type { Response } from 'express'

/** The error message for a network that has exceeded its limit of failed attempts. */
export const TOO_MANY_ATTEMPTS = 'Too many wrong codes came from this network. Wait five minutes.'

/** Sends an uncacheable JSON error response, `{ code, error }`. */
export function sendError(response: Response, status: number, error: string): void {
  // Reset the content type, which may already have been set for a file.
  response.status(status).type('json').setHeader('Cache-Control', 'no-store').json({ code: status, error })
}
