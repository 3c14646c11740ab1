import { getMessageBytes, Protocol } from '@colyseus/core'
import { Encoder, Reflection } from '@colyseus/schema'
import type { WebSocket } from 'ws'
import { Lobby } from '#shared/wire/lobby.ts'
import type { ToClient } from '#shared/wire/messages.ts'

/** A trial is over after so long, in ms, whatever its page does. */
const TRIAL_MS_MAX = 10_000

const lobby = new Encoder(new Lobby())
/** Copies: both libraries write every frame into the same memory. */
const GREETING = Buffer.from(getMessageBytes[Protocol.JOIN_ROOM]('trial', 'schema', Reflection.encode(lobby)))
const STATE = Buffer.from([Protocol.ROOM_STATE, ...lobby.encodeAll()])
const MESSAGE = Buffer.from(getMessageBytes.raw(Protocol.ROOM_DATA, 'pong', { n: 0 } satisfies ToClient['pong']))

/**
 * Says to `/preflight` what a room says to a page that joins: its greeting, and once the page has answered, an empty
 * lobby and one message. No room stands behind it: forty students who test their laptops must not open forty classes.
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
