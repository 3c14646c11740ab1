import type { Server } from 'node:http'
import { Protocol } from '@colyseus/core'
import { unpack } from 'msgpackr/unpack-no-eval'
import type { Forwarder } from '../http/forward-to-owner.ts'
import { PREFLIGHT_PATH, TRIAL_PLACE } from '#shared/wire/preflight.ts'
import { isPlain } from './msgpack-guard.ts'
import { PreflightLines } from './preflight.ts'
import type { Trust } from '../infra/proxies.ts'
import { isOurs } from '../http/site/same-origin.ts'

/**
 * What may reach the rooms' sockets: exactly what our pages send. Everything else is turned away before a library tries
 * to make sense of it, and prints or remembers something for whoever sends it.
 */

/** `/<process>/<class code>?sessionId=...`, as the SDK asks for it. */
const ROOM_PATH = /^\/[\w-]{1,30}\/([2-9A-Z]{6})\?(?=(?:.*&)?sessionId=[\w-]{9,30}(?:&|$))[\w=&.%-]{1,300}$/
/** First byte of a MessagePack text of up to 31 bytes: a message's type is one. */
const TEXT_FIRST = 0xa0
const TEXT_LENGTH_MAX = 31

/**
 * Lets only upgrades into a class, by our own pages and by programs, pass to those who listen for them now; lines that
 * try the network out end here, and `elsewhere` takes those into a class of another server. Gives what ends the former.
 */
export function guardUpgrades(http: Server, elsewhere: Forwarder['line'] | null, trust: Trust): () => void {
  const listeners = http.listeners('upgrade')
  const preflight = new PreflightLines(trust)
  http.removeAllListeners('upgrade')
  http.on('upgrade', (request, socket, head) => {
    const code = ROOM_PATH.exec(request.url ?? '')?.[1]
    const refusal =
      request.url !== PREFLIGHT_PATH && code === undefined
        ? '404 Not Found'
        : !isOurs(request.headers)
          ? '403 Forbidden'
          : null
    if (refusal !== null) {
      socket.on('error', () => socket.destroy())
      socket.end(`HTTP/1.1 ${refusal}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`)
      return
    }
    if (request.url === PREFLIGHT_PATH || code === TRIAL_PLACE.roomId) return preflight.take(request, socket, head)
    if (code !== undefined && elsewhere?.(code, request, socket, head) === true) return
    for (const listener of listeners) listener.call(http, request, socket, head)
  })
  return () => preflight.end()
}

/**
 * Whether these bytes are a frame as our pages send them: joined, leaving, or a message with its type in plain letters
 * and a plain body.
 */
export function isPageFrame(bytes: unknown): bytes is Uint8Array {
  if (!(bytes instanceof Uint8Array)) return false
  switch (bytes[0]) {
    case Protocol.JOIN_ROOM:
    case Protocol.LEAVE_ROOM:
      return true
    case Protocol.ROOM_DATA: {
      const length = (bytes[1] ?? 0) - TEXT_FIRST
      if (length < 0 || length > TEXT_LENGTH_MAX || bytes.length < 2 + length) return false
      return (
        bytes.subarray(2, 2 + length).every(byte => byte >= 0x20 && byte < 0x7f) &&
        (bytes.length === 2 + length || isPlain(bytes.subarray(2 + length)))
      )
    }
    default:
      return false
  }
}

/**
 * The type and the body of a message for which `isPageFrame` holds; null when it cannot be unpacked. Colyseus would
 * compile a reader for each kind of record in it, and one frame can name hundreds.
 */
export function messageIn(frame: Uint8Array): { type: string; body: unknown } | null {
  const bodyAt = 2 + (frame[1] ?? 0) - TEXT_FIRST
  const type = String.fromCharCode(...frame.subarray(2, bodyAt))
  try {
    return { type, body: bodyAt === frame.length ? undefined : unpack(frame.subarray(bodyAt)) }
  } catch {
    return null
  }
}
