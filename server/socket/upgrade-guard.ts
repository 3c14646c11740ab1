// Filters WebSocket upgrades and frames, so that rooms receive only what the browser code sends. Everything else is
// rejected before a library can parse it, log it or allocate state for it.

import type { Server } from 'node:http'
import { Protocol } from '@colyseus/core'
import { unpack } from 'msgpackr/unpack-no-eval'
import { PREFLIGHT_PATH, PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import { isPlainMsgpack } from './msgpack-guard.ts'
import { PreflightConnections } from './preflight.ts'
import type { ProxyTrust } from '../infra/proxies.ts'
import { isSameOrigin } from '../http/site/same-origin.ts'

/** The URL that the Colyseus SDK requests: `/<process>/<class code>?sessionId=...`. */
const ROOM_PATH = /^\/[\w-]{1,30}\/([2-9A-Z]{6})\?(?=(?:.*&)?sessionId=[\w-]{9,30}(?:&|$))[\w=&.%-]{1,300}$/
/** The type byte of an empty MessagePack fixstr (up to 31 bytes). A message's type is encoded as a fixstr. */
const FIXSTR_BASE = 0xa0
const FIXSTR_LENGTH_MAX = 31

/**
 * Wraps the server's current upgrade listeners. They receive only upgrades to a class that come from this site's pages
 * or from programs other than browsers. Preflight connections are handled here. Returns a function that terminates
 * them.
 */
export function guardUpgrades(http: Server, trust: ProxyTrust): () => void {
  const listeners = http.listeners('upgrade')
  const preflight = new PreflightConnections(trust)
  http.removeAllListeners('upgrade')
  http.on('upgrade', (request, socket, head) => {
    const code = ROOM_PATH.exec(request.url ?? '')?.[1]
    const refusal =
      request.url !== PREFLIGHT_PATH && code === undefined
        ? '404 Not Found'
        : !isSameOrigin(request.headers)
          ? '403 Forbidden'
          : null
    if (refusal !== null) {
      socket.on('error', () => socket.destroy())
      socket.end(`HTTP/1.1 ${refusal}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`)
      return
    }
    if (request.url === PREFLIGHT_PATH || code === PREFLIGHT_RESERVATION.roomId)
      return preflight.handleUpgrade(request, socket, head)
    for (const listener of listeners) listener.call(http, request, socket, head)
  })
  return () => preflight.terminateAll()
}

/**
 * Returns whether `bytes` is a frame that the browser code could send: a join acknowledgement, a leave, or a message
 * with a printable ASCII type and an optional body that passes `isPlainMsgpack`.
 */
export function isValidClientFrame(bytes: unknown): bytes is Uint8Array {
  if (!(bytes instanceof Uint8Array)) return false
  switch (bytes[0]) {
    case Protocol.JOIN_ROOM:
    case Protocol.LEAVE_ROOM:
      return true
    case Protocol.ROOM_DATA: {
      const length = (bytes[1] ?? 0) - FIXSTR_BASE
      if (length < 0 || length > FIXSTR_LENGTH_MAX || bytes.length < 2 + length) return false
      return (
        bytes.subarray(2, 2 + length).every(byte => byte >= 0x20 && byte < 0x7f) &&
        (bytes.length === 2 + length || isPlainMsgpack(bytes.subarray(2 + length)))
      )
    }
    default:
      return false
  }
}

/**
 * Decodes the type and body of a message that passed `isValidClientFrame`, or returns null if decoding fails. It avoids
 * Colyseus's decoder, which compiles a reader for each msgpackr record definition, and one frame can hold hundreds of
 * those.
 */
export function decodeMessage(frame: Uint8Array): { type: string; body: unknown } | null {
  const bodyOffset = 2 + (frame[1] ?? 0) - FIXSTR_BASE
  const type = String.fromCharCode(...frame.subarray(2, bodyOffset))
  try {
    return { type, body: bodyOffset === frame.length ? undefined : unpack(frame.subarray(bodyOffset)) }
  } catch {
    return null
  }
}
