import type { Duplex } from 'node:stream'
import type { Response } from 'express'
import type { ErrorBody, ServerError } from '#shared/wire/errors.ts'
import { formatServerReason } from '#shared/wire/error-text.ts'

/** Sends an uncacheable JSON error response, an `ErrorBody`. */
export function sendError(response: Response, status: number, reason: ServerError): void {
  const body: ErrorBody = { code: status, error: formatServerReason(reason), reason }
  // Reset the content type, which may already have been set for a file.
  response.status(status).type('json').setHeader('Cache-Control', 'no-store').json(body)
}

/** Answers a WebSocket upgrade with a status such as `404 Not Found`, and closes the connection. */
export function refuseUpgrade(socket: Duplex, status: string): void {
  socket.on('error', () => socket.destroy())
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy())
}
