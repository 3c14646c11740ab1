import { Protocol } from '@colyseus/core'
import { pack, unpack } from 'msgpackr'
import { WebSocket } from 'ws'
import type { JoinOptions, ToClient, ToServer } from '#shared/wire/messages.ts'
import { doubtMs } from './awake.ts'

/** First byte of an empty MessagePack fixstr (a string of up to 31 bytes). */
const TEXT_FIRST = 0xa0

/**
 * A received, undecoded message, with its `performance.now()` timestamp and an upper bound on how late that timestamp
 * may be.
 */
export interface Frame {
  atMs: number
  doubtMs: number
  bytes: Buffer
}
export type Heard = { [K in keyof ToClient]: { type: K; body: ToClient[K] } }[keyof ToClient]

/**
 * Minimal WebSocket client for load tests. It timestamps each frame on arrival, leaves decoding to the caller and
 * ignores the lobby state, so that 500 of them can run in one process without delaying each other.
 */
export class BarePage {
  readonly #socket: WebSocket
  readonly #take: (frame: Frame) => void
  /** Arrival time and size of each room-state patch. The patches are not decoded. */
  readonly patches: { atMs: number; bytes: number }[] = []
  #seq = 0

  private constructor(socket: WebSocket, take: (frame: Frame) => void) {
    this.#socket = socket
    this.#take = take
    socket.on('message', data => {
      const atMs = performance.now()
      if (!(data instanceof Buffer)) return
      if (data[0] === Protocol.JOIN_ROOM) socket.send(Uint8Array.of(Protocol.JOIN_ROOM))
      else if (data[0] === Protocol.ROOM_DATA) this.#take({ atMs, doubtMs: doubtMs(atMs), bytes: data })
      else this.patches.push({ atMs, bytes: data.length })
    })
    socket.on('error', () => {})
  }

  get open(): boolean {
    return this.#socket.readyState === WebSocket.OPEN
  }

  /** Joins a class and passes every room message to `onFrame`. Rejects with the server's error. */
  static async join(url: string, code: string, options: JoinOptions, take: (frame: Frame) => void): Promise<BarePage> {
    const answer = await fetch(`${url}/matchmake/joinById/${code}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(options),
    })
    if (!answer.ok) throw new Error(`could not join: ${await answer.text()}`)
    const { processId, roomId, sessionId } = (await answer.json()) as {
      processId: string
      roomId: string
      sessionId: string
    }
    const socket = new WebSocket(`${url.replace('http', 'ws')}/${processId}/${roomId}?sessionId=${sessionId}`, {
      perMessageDeflate: false,
    })
    // Attach the listeners before the socket opens, so that no early message is missed.
    const page = new BarePage(socket, take)
    await new Promise<void>((resolve, reject) => {
      socket.once('open', () => resolve())
      socket.once('error', reject)
    })
    return page
  }

  /** Returns the sequence number for the next request. */
  nextSeq(): number {
    return ++this.#seq
  }

  /** Sends a message and returns its size in bytes. */
  send<K extends keyof ToServer>(type: K, body: ToServer[K]): number {
    const bytes = Buffer.concat([Uint8Array.of(Protocol.ROOM_DATA), pack(type), pack(body)])
    if (this.open) this.#socket.send(bytes)
    return bytes.length
  }

  leave(): void {
    this.#socket.close()
  }
}

/** Returns a message's type without decoding its body. */
export function typeOf({ bytes }: Frame): string {
  return bytes.toString('latin1', 2, 2 + (bytes[1] ?? TEXT_FIRST) - TEXT_FIRST)
}

/** Decodes a frame. The body is not validated, because it comes from our own server. */
export function heardIn(frame: Frame): Heard {
  const type = typeOf(frame)
  return { type, body: unpack(frame.bytes.subarray(2 + type.length)) as unknown } as Heard
}
