import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'

/** A refused work request, with its HTTP status and a message for the user. */
export class WorkRefused extends Error {
  override name = 'WorkRefused'
  readonly status: number
  constructor(status: number, reason: string) {
    super(reason)
    this.status = status
  }
}

/** HTTP status for a well-formed request whose content is not acceptable. */
export const UNPROCESSABLE = 422

export const tooManyRequests = (): WorkRefused =>
  new WorkRefused(JOIN_ERROR_CODES.tooMany, 'Too much comes at once. Wait a moment.')

export const notInClass = (): WorkRefused => new WorkRefused(UNPROCESSABLE, 'That student is not in this class.')
