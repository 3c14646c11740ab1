// A lesson with slides is the only message that may exceed `MESSAGE_BYTES_MAX`, and only an instructor sends one. `ws`
// fixes a connection's size limit during the upgrade, when only the session id is known, so that id tells the role.

import { generateId, initializeRoomCache, matchMaker } from '@colyseus/core'
import type { JoinOptions } from '#shared/wire/messages.ts'
import { CLASS_ROOM_NAME } from './class-registry.ts'

/** No id that Colyseus generates is as long as this prefix. */
const INSTRUCTOR_PREFIX = 'instructor-'

/**
 * Reserves a connection to a class's room on this server. The caller must have checked an instructor's key. `site` is
 * the host and base path at which the browser reached Netsplit. In a cluster, the reservation names this server's
 * route below it. `matchMaker.joinById` would read the room's listing, and so fail without Redis.
 */
export function reserveConnection(
  code: string,
  options: JoinOptions,
  site: string,
): Promise<matchMaker.ISeatReservation> {
  const { processId, publicAddress } = matchMaker
  const room = {
    ...initializeRoomCache({ name: CLASS_ROOM_NAME, processId }),
    roomId: code,
    ...(publicAddress && { publicAddress: site + publicAddress }),
  }
  const auth = options.role === 'instructor' ? { sessionId: INSTRUCTOR_PREFIX + generateId() } : undefined
  return matchMaker.reserveSeatFor(room, options, auth)
}

/** What the URL of an upgrade says of its reservation. The listener has checked the form of both values. */
export interface ReservationKey {
  readonly code: string
  readonly sessionId: string
}

/** Returns the role for which a connection is reserved, or null if this server has no such reservation. */
export function findReservedRole({ code, sessionId }: ReservationKey): JoinOptions['role'] | null {
  if (matchMaker.getLocalRoomById(code)?.hasReservedSeat(sessionId) !== true) return null
  return sessionId.startsWith(INSTRUCTOR_PREFIX) ? 'instructor' : 'student'
}
