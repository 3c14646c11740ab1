// A lesson with slides is the only message that may exceed `MESSAGE_BYTES_MAX`, and only an instructor sends one. `ws`
// fixes a connection's size limit during the upgrade, when only the session id is known, so that id tells the role.

import { generateId, matchMaker } from '@colyseus/core'
import type { JoinOptions } from '#shared/wire/messages.ts'

/** No id that Colyseus generates is as long as this prefix. */
const INSTRUCTOR_PREFIX = 'instructor-'

/**
 * Reserves a connection to a class's room, or resolves to null if Colyseus lists no such room. The caller must have
 * checked an instructor's key.
 */
export async function reserveConnection(
  code: string,
  options: JoinOptions,
): Promise<matchMaker.ISeatReservation | null> {
  const room = await matchMaker.getRoomById(code)
  if (!room) return null
  const auth = options.role === 'instructor' ? { sessionId: INSTRUCTOR_PREFIX + generateId() } : undefined
  return matchMaker.reserveSeatFor(room, options, auth)
}

/** Returns whether the URL of an upgrade, `/<process>/<class code>?sessionId=...`, has an instructor's reservation. */
export function isInstructorReservation(path: string): boolean {
  const { pathname, searchParams } = new URL(path, 'ws://server')
  const sessionId = searchParams.get('sessionId') ?? ''
  if (!sessionId.startsWith(INSTRUCTOR_PREFIX)) return false
  return matchMaker.getLocalRoomById(pathname.split('/').at(-1) ?? '')?.hasReservedSeat(sessionId) ?? false
}
