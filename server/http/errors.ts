import type { Response } from 'express'

/** What a network is told that guessed too often. */
export const TOO_MANY = 'Too many wrong codes came from this network. Wait five minutes.'

/** Answers a request with a status and a sentence, which nobody keeps. */
export function refuse(response: Response, status: number, error: string): void {
  // The type may be that of a file which was about to be sent.
  response.status(status).type('json').setHeader('Cache-Control', 'no-store').json({ code: status, error })
}
