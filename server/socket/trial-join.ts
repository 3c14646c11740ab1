import { getMessageBytes, Protocol } from '@colyseus/core'
import { Encoder, Reflection } from '@colyseus/schema'
import type { WebSocket } from 'ws'
import { Lobby } from '#shared/wire/lobby.ts'
import type { ToClient } from '#shared/wire/messages.ts'

/** Maximum lifetime of a test join's connection. */
const TRIAL_MS_MAX = 10_000

const lobby = new Encoder(new Lobby())
/** The frames are copied, because both libraries reuse their encoding buffer. */
const GREETING = Buffer.from(getMessageBytes[Protocol.JOIN_ROOM]('trial', 'schema', Reflection.encode(lobby)))
const STATE = Buffer.from([Protocol.ROOM_STATE, ...lobby.encodeAll()])
const MESSAGE = Buffer.from(getMessageBytes.raw(Protocol.ROOM_DATA, 'pong', { n: 0 } satisfies ToClient['pong']))

/**
 * Imitates a room join for the `/preflight` page. Sends the join frame and, after the browser acknowledges it, an empty
 * lobby state and one message. No real room is involved, so that forty students who test their laptops do not create
 * forty classes.
 */
export function playRoom(line: WebSocket): void {
  const end = (): void => line.terminate()
  const over = setTimeout(end, TRIAL_MS_MAX).unref()
  line.once('close', () => clearTimeout(over))
  line.on('ping', end)
  line.send(GREETING)
  line.once('message', () => {
    line.on('message', end)
    line.send(STATE)
    line.send(MESSAGE)
  })
}
