import { connect } from 'node:net'
import type { Socket } from 'node:net'
import { networkInterfaces } from 'node:os'
import { Protocol } from '@colyseus/core'
import type { JoinOptions } from '#shared/wire/messages.ts'
import { until } from '../server/harness/classroom.ts'
import { encodeMsgpack } from './msgpack.ts'

/** A raw WebSocket client that can send any bytes or frames, and responds to nothing unless the attack does. */

/** Returns a student's join options, with a seat token if given. */
export const studentJoinOptions = (name: string, token: string | undefined): JoinOptions => ({
  role: 'student',
  name,
  ...(token === undefined ? {} : { token }),
})

/** A second local address, to simulate another laptop. macOS has only one loopback address, so use an external one. */
export const SECOND_LOCAL_ADDRESS =
  process.platform === 'darwin'
    ? Object.values(networkInterfaces())
        .flat()
        .find(address => address?.family === 'IPv4' && !address.internal)?.address
    : '127.0.0.2'

/** The server's response to a successful matchmaking request. */
export interface SeatReservation {
  processId: string
  roomId: string
  sessionId: string
}

/** Requests a seat reservation in a class. Throws with the HTTP status if refused. */
export async function reserveSeat(url: string, code: string, options: JoinOptions): Promise<SeatReservation> {
  const response = await fetch(`${url}/matchmake/joinById/${code}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(options),
  })
  if (!response.ok) throw new Error(`refused with ${response.status}`)
  return (await response.json()) as SeatReservation
}

export const OPCODE = { more: 0, text: 1, bytes: 2, close: 8, ping: 9, pong: 10 } as const
/** The mask bit in a frame's second byte. The mask key is all zeros, so the payload is unchanged. */
const MASKED = 0x80
const FINAL = 0x80

/** Encodes a client frame. `firstByte` overrides the FIN bit and opcode, to build invalid frames. */
export function encodeFrame(opcode: number, payload: Uint8Array, firstByte = FINAL | opcode): Buffer {
  const { length } = payload
  const header =
    length < 126
      ? Buffer.from([firstByte, MASKED | length])
      : Buffer.from([firstByte, MASKED | 126, length >> 8, length & 0xff])
  return Buffer.concat([header, Buffer.alloc(4), payload])
}

/** Encodes a Colyseus room message: its type, then its body, in MessagePack. */
export function encodeMessage(type: string, body?: unknown): Buffer {
  return Buffer.concat([
    Buffer.from([Protocol.ROOM_DATA]),
    encodeMsgpack(type),
    body === undefined ? Buffer.alloc(0) : encodeMsgpack(body),
  ])
}

export class RawSocket {
  readonly socket: Socket
  /** The frames received so far. */
  readonly received: { opcode: number; payload: Buffer }[] = []
  /** The HTTP status of the upgrade response, or 0 until it arrives. */
  status = 0
  ended = false
  /** The server drops a connection that ignores pings after a few seconds. */
  answersPings = false
  #unread: Buffer = Buffer.alloc(0)

  private constructor(socket: Socket) {
    this.socket = socket
    socket.on('error', () => {
      this.ended = true
    })
    socket.on('close', () => {
      this.ended = true
    })
    socket.on('data', (chunk: Buffer) => this.#read(chunk))
  }

  /** Opens a WebSocket for a reservation. `origin` is the Origin header, and `from` the local address to bind. */
  static async open(
    url: string,
    { processId, roomId, sessionId }: SeatReservation,
    origin?: string,
    from?: string,
  ): Promise<RawSocket> {
    const { hostname, port, host: instructor } = new URL(url)
    const connection = new RawSocket(
      connect({ port: Number(port), host: hostname, ...(from === undefined ? {} : { localAddress: from }) }),
    )
    connection.socket.write(
      [
        `GET /${processId}/${roomId}?sessionId=${sessionId} HTTP/1.1`,
        `Host: ${instructor}`,
        'Upgrade: websocket',
        'Connection: Upgrade',
        'Sec-WebSocket-Version: 13',
        `Sec-WebSocket-Key: ${Buffer.alloc(16, 7).toString('base64')}`,
        ...(origin === undefined ? [] : [`Origin: ${origin}`]),
        '',
        '',
      ].join('\r\n'),
    )
    await until('an answer to the upgrade', () => connection.status !== 0 || connection.ended)
    return connection
  }

  /** Joins a class as a page does, including the final acknowledgement. */
  static async join(url: string, code: string, options: JoinOptions, from?: string): Promise<RawSocket> {
    const connection = await RawSocket.open(url, await reserveSeat(url, code, options), undefined, from)
    await until(
      'the room to greet',
      () => connection.received.some(({ payload }) => payload[0] === Protocol.JOIN_ROOM) || connection.isClosed,
    )
    connection.write(encodeFrame(OPCODE.bytes, Buffer.from([Protocol.JOIN_ROOM])))
    return connection
  }

  write(bytes: Uint8Array): void {
    if (!this.ended) this.socket.write(bytes)
  }

  send(type: string, body?: unknown): void {
    this.write(encodeFrame(OPCODE.bytes, encodeMessage(type, body)))
  }

  /** All received payloads as Latin-1 text, for substring searches. */
  get text(): string {
    return this.received.map(({ payload }) => payload.toString('latin1')).join('\n')
  }

  /** The seat token, once the room has sent it. Rejoining with it takes the same seat. */
  get token(): string | undefined {
    return /[0-9a-f]{12}\.[\w-]{24}/.exec(this.text)?.[0]
  }

  /** Counts the received messages of a type. */
  count(type: string): number {
    const start = encodeMessage(type)
    return this.received.filter(({ payload }) => payload.subarray(0, start.length).equals(start)).length
  }

  /** The server's close code. Null while the connection is open, or if it ended without a code. */
  get closeCode(): number | null {
    const last = this.received.find(({ opcode }) => opcode === OPCODE.close)
    return last === undefined || last.payload.length < 2 ? null : last.payload.readUInt16BE(0)
  }

  /** Whether the server has sent a close frame or the socket has ended. */
  get isClosed(): boolean {
    return this.ended || this.received.some(({ opcode }) => opcode === OPCODE.close)
  }

  end(): void {
    this.socket.destroy()
  }

  #read(chunk: Buffer): void {
    this.#unread = this.#unread.length === 0 ? chunk : Buffer.concat([this.#unread, chunk])
    if (this.status === 0) {
      const end = this.#unread.indexOf('\r\n\r\n')
      if (end < 0) return
      this.status = Number(this.#unread.subarray(9, 12).toString('latin1'))
      this.#unread = this.#unread.subarray(end + 4)
    }
    for (let frame = this.#next(); frame !== null; frame = this.#next()) {
      this.received.push(frame)
      if (this.answersPings && frame.opcode === OPCODE.ping) this.write(encodeFrame(OPCODE.pong, frame.payload))
    }
  }

  #next(): { opcode: number; payload: Buffer } | null {
    const all = this.#unread
    const short = (all[1] ?? 0) & 0x7f
    const start = short === 127 ? 10 : short === 126 ? 4 : 2
    if (all.length < start) return null
    const length = short === 127 ? Number(all.readBigUInt64BE(2)) : short === 126 ? all.readUInt16BE(2) : short
    if (all.length < start + length) return null
    this.#unread = all.subarray(start + length)
    return { opcode: (all[0] ?? 0) & 0x0f, payload: Buffer.from(all.subarray(start, start + length)) }
  }
}
