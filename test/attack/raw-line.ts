import { connect } from 'node:net'
import type { Socket } from 'node:net'
import { networkInterfaces } from 'node:os'
import { Protocol } from '@colyseus/core'
import type { JoinOptions } from '#shared/wire/messages.ts'
import { until } from '../server/harness/classroom.ts'
import { pack } from './pack.ts'

/**
 * A page's line to its room without manners: any bytes, any frame, and nobody who reads or answers unless the attack
 * does.
 */

/** A student, with the seat that they had if they had one. */
export const studentAs = (name: string, token: string | undefined): JoinOptions => ({
  role: 'student',
  name,
  ...(token === undefined ? {} : { token }),
})

/** Another address of this machine, as another laptop of the room has one. macOS knows one alone. */
export const OTHER_LAPTOP =
  process.platform === 'darwin'
    ? Object.values(networkInterfaces())
        .flat()
        .find(one => one?.family === 'IPv4' && !one.internal)?.address
    : '127.0.0.2'

/** What the door gives whoever may come in. */
export interface Place {
  processId: string
  roomId: string
  sessionId: string
}

/** Asks for a place in a class. Throws the status when it is refused. */
export async function placeAt(url: string, code: string, options: JoinOptions): Promise<Place> {
  const answer = await fetch(`${url}/matchmake/joinById/${code}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(options),
  })
  if (!answer.ok) throw new Error(`refused with ${answer.status}`)
  return (await answer.json()) as Place
}

export const OPCODE = { more: 0, text: 1, bytes: 2, close: 8, ping: 9, pong: 10 } as const
/** In the second byte of a frame: its payload is masked. The mask is zeros, so the payload stands as it is. */
const MASKED = 0x80
const FINAL = 0x80

/** A frame as a page sends it. `first`: its whole first byte, where it is to be wrong. */
export function frameOf(opcode: number, payload: Uint8Array, first = FINAL | opcode): Buffer {
  const { length } = payload
  const head =
    length < 126
      ? Buffer.from([first, MASKED | length])
      : Buffer.from([first, MASKED | 126, length >> 8, length & 0xff])
  return Buffer.concat([head, Buffer.alloc(4), payload])
}

/** A message of the room's protocol: its type, and its body as MessagePack. */
export function messageOf(type: string, body?: unknown): Buffer {
  return Buffer.concat([
    Buffer.from([Protocol.ROOM_DATA]),
    pack(type),
    body === undefined ? Buffer.alloc(0) : pack(body),
  ])
}

export class RawLine {
  readonly socket: Socket
  /** Payloads of the frames that came, with their opcodes. */
  readonly heard: { opcode: number; payload: Buffer }[] = []
  /** The status that answered the request for a line; 0 before. */
  status = 0
  ended = false
  /** A line that answers none is cut by the server after some seconds. */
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
    socket.on('data', (part: Buffer) => this.#read(part))
  }

  /**
   * Opens a line to a place. `origin`: the page that asks, as a browser would name it. `from`: the address of this
   * machine that it comes from.
   */
  static async open(
    url: string,
    { processId, roomId, sessionId }: Place,
    origin?: string,
    from?: string,
  ): Promise<RawLine> {
    const { hostname, port, host } = new URL(url)
    const line = new RawLine(
      connect({ port: Number(port), host: hostname, ...(from === undefined ? {} : { localAddress: from }) }),
    )
    line.socket.write(
      [
        `GET /${processId}/${roomId}?sessionId=${sessionId} HTTP/1.1`,
        `Host: ${host}`,
        'Upgrade: websocket',
        'Connection: Upgrade',
        'Sec-WebSocket-Version: 13',
        `Sec-WebSocket-Key: ${Buffer.alloc(16, 7).toString('base64')}`,
        ...(origin === undefined ? [] : [`Origin: ${origin}`]),
        '',
        '',
      ].join('\r\n'),
    )
    await until('an answer to the upgrade', () => line.status !== 0 || line.ended)
    return line
  }

  /** Joins a class as a page does, up to the word that it is there. */
  static async join(url: string, code: string, options: JoinOptions, from?: string): Promise<RawLine> {
    const line = await RawLine.open(url, await placeAt(url, code, options), undefined, from)
    await until(
      'the room to greet',
      () => line.heard.some(({ payload }) => payload[0] === Protocol.JOIN_ROOM) || line.isOver,
    )
    line.write(frameOf(OPCODE.bytes, Buffer.from([Protocol.JOIN_ROOM])))
    return line
  }

  write(bytes: Uint8Array): void {
    if (!this.ended) this.socket.write(bytes)
  }

  say(type: string, body?: unknown): void {
    this.write(frameOf(OPCODE.bytes, messageOf(type, body)))
  }

  /** Everything that came, as text byte by byte: words in it can be looked for. */
  get text(): string {
    return this.heard.map(({ payload }) => payload.toString('latin1')).join('\n')
  }

  /** The token of its seat, once the room has told it: who comes back with it takes no other seat. */
  get token(): string | undefined {
    return /[0-9a-f]{12}\.[\w-]{24}/.exec(this.text)?.[0]
  }

  /** How many messages of a type came. */
  count(type: string): number {
    const start = messageOf(type)
    return this.heard.filter(({ payload }) => payload.subarray(0, start.length).equals(start)).length
  }

  /** The code that the server closed it with; null while it stands, or when it was cut without a word. */
  get closeCode(): number | null {
    const last = this.heard.find(({ opcode }) => opcode === OPCODE.close)
    return last === undefined || last.payload.length < 2 ? null : last.payload.readUInt16BE(0)
  }

  /** Whether the server has ended it, in either way. */
  get isOver(): boolean {
    return this.ended || this.heard.some(({ opcode }) => opcode === OPCODE.close)
  }

  end(): void {
    this.socket.destroy()
  }

  #read(part: Buffer): void {
    this.#unread = this.#unread.length === 0 ? part : Buffer.concat([this.#unread, part])
    if (this.status === 0) {
      const end = this.#unread.indexOf('\r\n\r\n')
      if (end < 0) return
      this.status = Number(this.#unread.subarray(9, 12).toString('latin1'))
      this.#unread = this.#unread.subarray(end + 4)
    }
    for (let frame = this.#next(); frame !== null; frame = this.#next()) {
      this.heard.push(frame)
      if (this.answersPings && frame.opcode === OPCODE.ping) this.write(frameOf(OPCODE.pong, frame.payload))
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
