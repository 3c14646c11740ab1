// Checks each WebSocket message before Colyseus sees it, so that rooms receive only what the browser code could send.

import { Protocol } from '@colyseus/core'
import { WebSocket } from 'ws'
import { classifyMsgpack } from './msgpack-guard.ts'

/** The type byte of an empty MessagePack fixstr (up to 31 bytes). A message's type is encoded as a fixstr. */
const FIXSTR_BASE = 0xa0
const FIXSTR_LENGTH_MAX = 31
const FALLBACK_TYPE = '*'.charCodeAt(0)

/**
 * The server's end of a connection to a room. It emits `malformed` instead of `message` for a frame that the browser
 * code would not send, and neither before the room listens or once the connection is closing.
 *
 * A message with a complex body (see `classifyMsgpack`) is passed on as Colyseus's raw bytes, which the room decodes.
 */
export class CheckedSocket extends WebSocket {
  /** The network that the connection comes from, in the form of `networkOf`. The transport sets it. */
  network = ''
  /** The size of the frame whose `message` event is being handled. */
  frameBytes = 0
  #hasAcknowledgedJoin = false

  override emit(event: string | symbol, ...parts: unknown[]): boolean {
    if (event !== 'message') return super.emit(event, ...parts)
    if (this.readyState !== WebSocket.OPEN || this.listenerCount(event) === 0) return false
    const [frame] = parts
    if (!(frame instanceof Uint8Array)) return super.emit('malformed')
    const kind = classifyFrame(frame)
    // The join acknowledgement must be the first frame, and must not be repeated.
    if (kind === null || (kind === 'join') === this.#hasAcknowledgedJoin) return super.emit('malformed')
    this.#hasAcknowledgedJoin = true
    this.frameBytes = frame.length
    if (kind === 'complex') frame[0] = Protocol.ROOM_DATA_BYTES
    return super.emit(event, ...parts)
  }
}

/**
 * Returns the kind of a frame that the browser code could send: a join acknowledgement, a leave, or a message with a
 * printable ASCII type and an optional body, which is simple or complex. Returns null for any other frame.
 */
export function classifyFrame(frame: Uint8Array): 'join' | 'leave' | 'simple' | 'complex' | null {
  if (frame[0] === Protocol.JOIN_ROOM) return 'join'
  if (frame[0] === Protocol.LEAVE_ROOM) return 'leave'
  if (frame[0] !== Protocol.ROOM_DATA) return null
  const typeLength = (frame[1] ?? 0) - FIXSTR_BASE
  const bodyOffset = 2 + typeLength
  if (typeLength < 0 || typeLength > FIXSTR_LENGTH_MAX || frame.length < bodyOffset) return null
  if (!frame.subarray(2, bodyOffset).every(byte => byte >= 0x20 && byte < 0x7f)) return null
  const kind = frame.length === bodyOffset ? 'simple' : classifyMsgpack(frame.subarray(bodyOffset))
  // Colyseus would pass the decoded body of a message named like its fallback handler as that handler's type.
  return kind === 'simple' && typeLength === 1 && frame[2] === FALLBACK_TYPE ? 'complex' : kind
}
