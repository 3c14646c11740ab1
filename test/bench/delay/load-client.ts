import { Protocol } from '@colyseus/core'
import { pack, Packr, unpack } from 'msgpackr'
import { WebSocket } from 'ws'
import type { JoinOptions, MessagesToClient, MessagesToServer } from '#shared/wire/messages.ts'
import { timestampUncertaintyMs } from './stall-detector.ts'

/** First byte of an empty MessagePack fixstr (a string of up to 31 bytes). */
const FIXSTR_BASE = 0xa0
/** Encodes objects as records, as the Colyseus SDK does. */
const sdkPackr = new Packr()
/** Matches the ping interval of the real client. */
export const PING_EVERY_MS = 2_000

/**
 * A received, undecoded message, with its `performance.now()` timestamp and an upper bound on how late that timestamp
 * may be.
 */
export interface Frame {
  atMs: number
  uncertaintyMs: number
  bytes: Buffer
}
export type ServerMessage = {
  [K in keyof MessagesToClient]: { type: K; body: MessagesToClient[K] }
}[keyof MessagesToClient]

/**
 * Minimal WebSocket client for load tests. It timestamps each frame on arrival, leaves decoding to the caller and
 * ignores the lobby state, so that 500 of them can run in one process without delaying each other.
 */
export class LoadClient {
  readonly #socket: WebSocket
  readonly #onFrame: (frame: Frame) => void
  /** Arrival time and size of each room-state patch. The patches are not decoded. */
  readonly patches: { atMs: number; bytes: number }[] = []
  #seq = 0

  private constructor(socket: WebSocket, onFrame: (frame: Frame) => void) {
    this.#socket = socket
    this.#onFrame = onFrame
    socket.on('message', data => {
      const atMs = performance.now()
      if (!(data instanceof Buffer)) return
      if (data[0] === Protocol.JOIN_ROOM) socket.send(Uint8Array.of(Protocol.JOIN_ROOM))
      else if (data[0] === Protocol.ROOM_DATA)
        this.#onFrame({ atMs, uncertaintyMs: timestampUncertaintyMs(atMs), bytes: data })
      else this.patches.push({ atMs, bytes: data.length })
    })
    socket.on('error', () => {})
  }

  get open(): boolean {
    return this.#socket.readyState === WebSocket.OPEN
  }

  /** Joins a class and passes every room message to `onFrame`. Rejects with the server's error. */
  static async join(
    url: string,
    code: string,
    options: JoinOptions,
    onFrame: (frame: Frame) => void,
  ): Promise<LoadClient> {
    const response = await fetch(`${url}/matchmake/joinById/${code}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(options),
    })
    if (!response.ok) throw new Error(`could not join: ${await response.text()}`)
    const { processId, roomId, sessionId } = (await response.json()) as {
      processId: string
      roomId: string
      sessionId: string
    }
    const socket = new WebSocket(`${url.replace('http', 'ws')}/${processId}/${roomId}?sessionId=${sessionId}`, {
      perMessageDeflate: false,
    })
    // Attach the listeners before the socket opens, so that no early message is missed.
    const client = new LoadClient(socket, onFrame)
    await new Promise<void>((resolve, reject) => {
      socket.once('open', () => resolve())
      socket.once('error', reject)
    })
    return client
  }

  /** Returns the sequence number for the next request. */
  nextSeq(): number {
    return ++this.#seq
  }

  /** Sends a message and returns its size in bytes. */
  send<K extends keyof MessagesToServer>(type: K, body: MessagesToServer[K]): number {
    const bytes = Buffer.concat([Uint8Array.of(Protocol.ROOM_DATA), pack(type), sdkPackr.pack(body)])
    if (this.open) this.#socket.send(bytes)
    return bytes.length
  }

  leave(): void {
    this.#socket.close()
  }
}

/** Returns a message's type without decoding its body. */
export function frameTypeOf({ bytes }: Frame): string {
  return bytes.toString('latin1', 2, 2 + (bytes[1] ?? FIXSTR_BASE) - FIXSTR_BASE)
}

/** Decodes a frame. The body is not validated, because it comes from our own server. */
export function decodeFrame(frame: Frame): ServerMessage {
  const type = frameTypeOf(frame)
  return { type, body: unpack(frame.bytes.subarray(2 + type.length)) as unknown } as ServerMessage
}

/**
 * Frames of all pages that are waiting to be decoded. Decoding is deferred to the end of the event loop turn, so that
 * it does not delay the timestamps of other frames.
 */
const unread: { frame: Frame; read(frame: Frame): void }[] = []
let isReading = false

export function deferRead(frame: Frame, read: (frame: Frame) => void): void {
  unread.push({ frame, read })
  if (isReading) return
  isReading = true
  setImmediate(() => {
    isReading = false
    for (const item of unread.splice(0)) item.read(item.frame)
  })
}
