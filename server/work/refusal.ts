import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'

/** A refused work request, with its HTTP status and the reason. */
export class WorkRefused extends Error {
  override name = 'WorkRefused'
  readonly status: number
  readonly reason: ServerError
  constructor(status: number, reason: ServerError) {
    super(reason.code)
    this.reason = reason
    this.status = status
  }
}

/** HTTP status for a well-formed request whose content is not acceptable. */
export const UNPROCESSABLE = 422

export const tooManyRequestsError = (): WorkRefused =>
  new WorkRefused(JOIN_ERROR_CODES.tooMany, { code: 'too-many-requests' })

export const unavailableError = (): WorkRefused =>
  new WorkRefused(JOIN_ERROR_CODES.unavailable, { code: 'unavailable' })

export const notInClassError = (): WorkRefused => new WorkRefused(UNPROCESSABLE, { code: 'student-not-found' })
