// Tests the public link from the outside, as a student's browser would use it: first a page, then a WebSocket.

import { once } from 'node:events'
import { WebSocket } from 'ws'
import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'
import type { LinkFailure } from '#shared/wire/public-link.ts'

/** Time limit for each of the two steps. */
const STEP_TIMEOUT_MS = 10_000
/** The start page is far shorter. Whatever else answers at the address may send without end. */
const PAGE_BYTES_MAX = 256 * 1024

/**
 * Requests the start page and a WebSocket at `url`. `listenerId` is the text by which the pages of this server's public
 * listener can be recognised. Resolves to the step that failed, or to null. Never rejects.
 */
export async function checkPublicLink(url: URL, listenerId: string): Promise<LinkFailure | null> {
  return (await checkPage(url, listenerId).catch(classifyNetworkError)) ?? checkWebSocket(url)
}

async function checkPage(url: URL, listenerId: string): Promise<LinkFailure | null> {
  const { status, headers, body } = await fetch(url, {
    redirect: 'manual',
    signal: AbortSignal.timeout(STEP_TIMEOUT_MS),
  })
  let page = ''
  for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    page += text
    if (page.length > PAGE_BYTES_MAX) break
  }
  if (status === 200 && page.includes(listenerId)) return null
  if (page.includes('"code":"unknown-host"')) return { code: 'rewritten-host' }
  return headers.has(BUILD_HEADER) && status !== 308 ? { code: 'wrong-port' } : { code: 'page', status }
}

/** Node reports the cause of a failed `fetch` with the codes of `getaddrinfo`, OpenSSL or the socket. */
function classifyNetworkError(error: unknown): LinkFailure {
  const cause = error instanceof Error ? error.cause : undefined
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : ''
  if (/^(?:ENOTFOUND|EAI_)/.test(code)) return { code: 'dns' }
  return { code: /CERT|SSL|TLS|SIGNATURE/.test(code) ? 'certificate' : 'connection' }
}

/** Joins the room that `/preflight` imitates. Like a real join, it fails if the tunnel drops the query. */
async function checkWebSocket({ origin }: URL): Promise<LinkFailure | null> {
  const { processId, roomId, sessionId } = PREFLIGHT_RESERVATION
  const socket = new WebSocket(`${origin}/${processId}/${roomId}?sessionId=${sessionId}`, {
    origin,
    maxPayload: PAGE_BYTES_MAX,
  })
  // Terminating a socket that is still connecting raises an error.
  socket.on('error', () => {})
  try {
    const signal = AbortSignal.timeout(STEP_TIMEOUT_MS)
    await once(socket, 'message', { signal })
    // The room answers the acknowledgement, which shows that messages pass in both directions.
    socket.send(new Uint8Array(1))
    await once(socket, 'message', { signal })
    return null
  } catch {
    return { code: 'websocket' }
  } finally {
    socket.terminate()
  }
}
