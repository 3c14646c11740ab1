// Checks each WebSocket message before Colyseus sees it, so that rooms receive only what the browser code could send.

import { Protocol } from '@colyseus/core'
import { WebSocket } from 'ws'
import { GuardedSocket } from '../infra/connection-errors.ts'

/** The type byte of an empty MessagePack fixstr (up to 31 bytes). A message's type is encoded as a fixstr. */
const FIXSTR_BASE = 0xa0
const FIXSTR_LENGTH_MAX = 31
/** The fixed-size MessagePack types: the number of payload bytes, by type byte. */
const PAYLOAD_BYTES: { readonly [first: number]: number } = {
  0xc0: 0,
  0xc2: 0,
  0xc3: 0,
  0xca: 4,
  0xcb: 8,
  0xcc: 1,
  0xcd: 2,
  0xce: 4,
  0xd0: 1,
  0xd1: 2,
  0xd2: 4,
}
const UNDEFINED = 0x00
const RECORD = 0x72
/**
 * Maximum number of values in a message. A lesson has the most: `LESSON_VALUES_MAX`, and one of version 3.0 gains some
 * with the faults of its rounds.
 */
const VALUES_MAX = 2_304
/** Maximum number of values in a simple message. It bounds the depth to which a decoder recurses. */
const SIMPLE_VALUES_MAX = 128

/**
 * Classifies `bytes` in linear time, and decodes nothing. Returns null unless it is exactly one MessagePack value in
 * the subset that the browser code sends: JSON types, `undefined`, and msgpackr records (objects that share one
 * definition of their fields).
 *
 * A `simple` value is safe for Colyseus's decoder. A `complex` one is not, because it is large, has a map (whose keys
 * may make the decoder throw), or uses a record definition again. The decoder compiles a reader for such a definition,
 * and one frame can hold hundreds of them. Lessons and fault plans are complex, and students' messages are simple.
 *
 * The decoder also supports regular expressions, errors, sets and shared references. With references, a 6 KB message
 * can expand to 10^12 values and block the server for hours when it is traversed.
 */
export function classifyMsgpack(bytes: Uint8Array): 'simple' | 'complex' | null {
  /** The number of fields of each record definition, by the byte that identifies it. */
  const fields = new Map<number, number>()
  const readUint16 = (offset: number): number => ((bytes[offset] ?? 0) << 8) | (bytes[offset + 1] ?? 0)
  /** Returns the encoded length of the string at `offset`, including its header, or 0 if no string starts there. */
  const stringLengthAt = (offset: number): number => {
    const first = bytes[offset] ?? 0
    return first >= 0xa0 && first <= 0xbf
      ? 1 + first - 0xa0
      : first === 0xd9
        ? 2 + (bytes[offset + 1] ?? 0)
        : first === 0xda
          ? 3 + readUint16(offset + 1)
          : 0
  }
  let offset = 0
  let isComplex = false
  for (let remaining = 1, read = 0; remaining > 0; remaining--, read++) {
    const first = bytes[offset]
    const stringLength = stringLengthAt(offset)
    const payloadBytes = first === undefined ? undefined : PAYLOAD_BYTES[first]
    if (first === undefined || read + remaining > VALUES_MAX) return null
    isComplex ||= read >= SIMPLE_VALUES_MAX || first === 0xde || (first > 0x80 && first < 0x90) || fields.has(first)
    if (stringLength > 0) offset += stringLength
    else if (payloadBytes !== undefined) offset += 1 + payloadBytes
    else if (first === 0xdc || first === 0xde) {
      remaining += readUint16(offset + 1) * (first === 0xde ? 2 : 1)
      offset += 3
    } else if (first === 0xd4 && bytes[offset + 1] === UNDEFINED) offset += 3
    else if (first === 0xd4 && bytes[offset + 1] === RECORD) {
      const kind = 0x40 | ((bytes[offset + 2] ?? 0) & 0x3f)
      const names = bytes[offset + 3] ?? 0
      const isLong = names === 0xdc
      const count = isLong ? readUint16(offset + 4) : names - 0x90
      if (count < 0 || (!isLong && count > 15)) return null
      offset += isLong ? 6 : 4
      for (let n = 0; n < count; n++) {
        const name = stringLengthAt(offset)
        if (name === 0) return null
        offset += name
      }
      fields.set(kind, count)
      remaining += count
    } else if (first <= 0x9f || first >= 0xe0) {
      offset++
      // A fixint (or a record, if this byte was defined as one), a fixmap or a fixarray.
      remaining +=
        first < 0x80 ? (fields.get(first) ?? 0) : first < 0x90 ? 2 * (first - 0x80) : first < 0xa0 ? first - 0x90 : 0
    } else return null
  }
  if (offset !== bytes.length) return null
  return isComplex ? 'complex' : 'simple'
}

const FALLBACK_TYPE = '*'.charCodeAt(0)

/**
 * The server's end of a connection to a room. It emits `malformed` instead of `message` for a frame that the browser
 * code would not send, and neither before the room listens or once the connection is closing.
 *
 * A message with a complex body (see `classifyMsgpack`) is passed on as Colyseus's raw bytes, which the room decodes.
 */
export class CheckedSocket extends GuardedSocket {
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
