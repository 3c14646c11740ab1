import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { ParseResult } from '#shared/wire/parse.ts'

/** A refused HTTP request. Any route may throw it: the app responds with its status and its reason. */
export class RequestRefused extends Error {
  override name = 'RequestRefused'
  readonly status: number
  readonly reason: ServerError
  constructor(status: number, reason: ServerError) {
    super(reason.code)
    this.reason = reason
    this.status = status
  }
}

/** A request that is refused by a limit which all senders on its network share. */
export class NetworkLimitReached extends RequestRefused {
  override name = 'NetworkLimitReached'
  constructor(reason: ServerError) {
    super(JOIN_ERROR_CODES.tooMany, reason)
  }
}

/** HTTP status for a well-formed request whose content is not acceptable. */
export const UNPROCESSABLE = 422

export const unprocessableError = (reason: ServerError): RequestRefused => new RequestRefused(UNPROCESSABLE, reason)
export const tooManyRequestsError = (): RequestRefused =>
  new RequestRefused(JOIN_ERROR_CODES.tooMany, { code: 'too-many-requests' })

export const unavailableError = (): RequestRefused =>
  new RequestRefused(JOIN_ERROR_CODES.unavailable, { code: 'unavailable' })

export const notInClassError = (): RequestRefused => unprocessableError({ code: 'student-not-found' })

export const instructorOnlyError = (): RequestRefused =>
  new RequestRefused(JOIN_ERROR_CODES.badSecret, { code: 'instructor-only' })

/** Returns the value of a parsed request body. Throws `RequestRefused` if the body is invalid. */
export function requireValid<T>(parsed: ParseResult<T>): T {
  if (!parsed.ok) throw new RequestRefused(JOIN_ERROR_CODES.malformed, parsed.reason)
  return parsed.value
}
