import { getMessageBytes, Protocol } from '@colyseus/core'
import { Encoder, Reflection } from '@colyseus/schema'
import type { WebSocket } from 'ws'
import { Lobby } from '#shared/wire/lobby.ts'
import type { ToClient } from '#shared/wire/messages.ts'

/** Maximum lifetime of a test join's connection. */
const TEST_JOIN_MS_MAX = 10_000

const lobby = new Encoder(new Lobby())
/** The frames are copied, because both libraries reuse their encoding buffer. */
const JOIN_FRAME = Buffer.from(getMessageBytes[Protocol.JOIN_ROOM]('trial', 'schema', Reflection.encode(lobby)))
const STATE_FRAME = Buffer.from([Protocol.ROOM_STATE, ...lobby.encodeAll()])
const MESSAGE_FRAME = Buffer.from(getMessageBytes.raw(Protocol.ROOM_DATA, 'pong', { n: 0 } satisfies ToClient['pong']))

/**
 * Imitates a room join for the `/preflight` page. Sends the join frame and, after the browser acknowledges it, an empty
 * lobby state and one message. No real room is involved, so that forty students who test their laptops do not create
 * forty classes.
 */
export function imitateRoom(connection: WebSocket): void {
  const end = (): void => connection.terminate()
  const timeout = setTimeout(end, TEST_JOIN_MS_MAX).unref()
  connection.once('close', () => clearTimeout(timeout))
  connection.on('ping', end)
  connection.send(JOIN_FRAME)
  connection.once('message', () => {
    connection.on('message', end)
    connection.send(STATE_FRAME)
    connection.send(MESSAGE_FRAME)
  })
}
