// How the server's errors and notices are encoded for transmission. Their codes are listed in
// `shared/classroom/errors.ts`, because the functions that update a class return them too. The game page loads this
// module, so it must contain no text.

import type { ServerError, ServerReason } from '../classroom/errors.ts'

export type { ServerError, ServerReason }

/** A reason that fits the lobby's `LobbyPauseReason`: it has no parameter other than `cluster`. */
export type PauseReason = WithinFields<ServerReason, 'code' | 'cluster'>
type WithinFields<Reason, Field> = Reason extends unknown ? (keyof Reason extends Field ? Reason : never) : never

/** The body of an HTTP error response. */
export interface ErrorBody {
  /** The HTTP status. The Colyseus SDK expects it under this name. */
  code: number
  /** `reason` in English, for people who use curl. Programs must not match on it. */
  error: string
  reason: ServerError
}

/**
 * Encodes a reason for the places that carry only a string: a Colyseus join error and a WebSocket close reason. A
 * close reason is limited to 123 bytes.
 */
export const encodeReason = (reason: ServerReason): string => JSON.stringify(reason)

/** Reverses `encodeReason`. Returns null for any other text, such as an error from Colyseus or a proxy. */
export function decodeReason(text: string): ServerReason | null {
  try {
    const value = JSON.parse(text) as ServerReason | null
    return typeof value?.code === 'string' ? value : null
  } catch {
    return null
  }
}
