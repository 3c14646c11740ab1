import { REFUSED } from '#shared/wire/messages.ts'

/** Why nothing was done: an HTTP status, and a sentence for the page. */
export class WorkRefused extends Error {
  override name = 'WorkRefused'
  readonly status: number
  constructor(status: number, reason: string) {
    super(reason)
    this.status = status
  }
}

/** The request is sound, and its content cannot be taken. */
export const UNFIT = 422

export const tooMuch = (): WorkRefused => new WorkRefused(REFUSED.tooMany, 'Too much comes at once. Wait a moment.')

export const notInClass = (): WorkRefused => new WorkRefused(UNFIT, 'That student is not in this class.')
