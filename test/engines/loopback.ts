import { once } from 'node:events'
import { createServer } from 'node:http'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'
import { engineResultSchema } from './protocol.ts'
import type { EngineResult, ReplayJob } from './protocol.ts'
import type { Bundle } from './bundle.ts'

/**
 * Runs the program in a browser without an automation protocol. The browser fetches the program and jobs from a
 * loopback server and posts its result back.
 */

/** A running browser. */
export interface BrowserHandle {
  /** Resolves with the reason when the browser exits on its own. Never rejects. */
  ended: Promise<string>
  close(): Promise<void>
}
export type OpenBrowser = (url: string) => Promise<BrowserHandle>

/** Generous enough for a busy machine. */
const TIMEOUT_MS = 90_000

function serve(bundle: Bundle, work: string, request: IncomingMessage, response: ServerResponse): void {
  const path = request.url ?? '/'
  if (path === '/') {
    response
      .setHeader('content-type', 'text/html; charset=utf-8')
      .end(`<!doctype html><title>Engines</title><script type="module" src="/${bundle.page}"></script>`)
    return
  }
  if (path === '/work') {
    response.setHeader('content-type', 'application/json').end(work)
    return
  }
  const file = join(bundle.folder, basename(path))
  if (path.endsWith('.mjs') && existsSync(file))
    response.setHeader('content-type', 'text/javascript; charset=utf-8').end(readFileSync(file))
  else response.writeHead(404).end()
}

/**
 * Runs the bundle in a browser and returns its result. Throws if the browser exits, the page fails, or `timeoutMs`
 * passes.
 */
export async function runInBrowser(
  bundle: Bundle,
  work: readonly ReplayJob[],
  open: OpenBrowser,
  timeoutMs = TIMEOUT_MS,
): Promise<EngineResult> {
  const workText = JSON.stringify(work)
  const server = createServer()
  const result = new Promise<EngineResult>((resolve, reject) => {
    server.on('request', (request: IncomingMessage, response: ServerResponse) => {
      if (request.method !== 'POST') return serve(bundle, workText, request, response)
      text(request)
        .then(body => {
          response.writeHead(204).end()
          if (request.url === '/answer') resolve(engineResultSchema.parse(JSON.parse(body)))
          else reject(new Error(`the page failed: ${body}`))
        })
        .catch((error: unknown) => {
          reject(error)
        })
    })
  })
  // The first failure wins the race below. Suppress later rejections.
  result.catch(() => {})
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = server.address()
  if (address === null || typeof address === 'string') throw new Error('the server of the page has no port')
  const controller = new AbortController()
  let browser: BrowserHandle | null = null
  try {
    browser = await open(`http://127.0.0.1:${address.port}/`)
    const ended = browser.ended.then(reason => {
      throw new Error(`the browser ended before it answered: ${reason}`)
    })
    const timeout = delay(timeoutMs, null, { signal: controller.signal }).then(() => {
      throw new Error(`no answer within ${timeoutMs / 1_000} s`)
    })
    return await Promise.race([result, ended, timeout])
  } finally {
    controller.abort()
    await browser?.close()
    server.closeAllConnections()
    server.close()
  }
}
