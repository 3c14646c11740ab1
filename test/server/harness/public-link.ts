// A server with a public link, whose tunnel is a plain TCP relay on loopback, as `ssh -R` is.

import { request } from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import type { PublicLinkOptions } from '#server/http/public-link/link.ts'
import type { RunningServer, StartOptions } from '#server/start.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import type { OpenLink, PublicLinkStatus } from '#shared/wire/public-link.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { startTestServer } from './classroom.ts'
import type { TestServer } from './classroom.ts'
import { FlakyProxy } from './flaky-proxy.ts'
import { httpRequest } from './played-class.ts'

export interface Tunnel {
  readonly url: string
  /** Pass these to the server. */
  readonly options: PublicLinkOptions
  /** Makes new connections go to this port instead of the public listener's. Null restores that. */
  leadTo(port: number | null): void
}

/** Starts a tunnel to the public listener of the server that `getServer` returns. It closes after the test or file. */
export async function startTunnel(getServer: () => RunningServer, isPermanent = false): Promise<Tunnel> {
  let otherPort: number | null = null
  const proxy = await FlakyProxy.to(() => otherPort ?? getServer().publicLink?.port ?? 0)
  closeLater(() => proxy.close())
  return { url: proxy.url, options: { url: proxy.url, port: 0, isPermanent }, leadTo: port => void (otherPort = port) }
}

export class LinkedServer {
  server!: TestServer
  tunnel!: Tunnel
  #options!: Partial<StartOptions>

  /** Starts a server and its tunnel, which stop after the test or the file. */
  static async start(options: Partial<StartOptions> = {}): Promise<LinkedServer> {
    const linked = new LinkedServer()
    linked.tunnel = await startTunnel(() => linked.server.running)
    linked.#options = { folder: temporaryFolder('link'), publicLink: linked.tunnel.options, ...options }
    linked.server = await startTestServer(linked.#options)
    closeLater(() => linked.server.stop())
    return linked
  }

  async restart(options: Partial<StartOptions> = {}): Promise<void> {
    await this.server.stop()
    this.server = await startTestServer({ ...this.#options, ...options })
  }

  /** Sends a request for the public link of a class to the ordinary port. */
  request({ code, secret }: CreatedClass, method = 'GET', body?: object) {
    const path = `/api/classes/${code}/public-link`
    return httpRequest<PublicLinkStatus>(this.server.url, path, { keys: [secret], method, body })
  }

  async open(opened: CreatedClass): Promise<void> {
    const { status, text: answer } = await this.request(opened, 'PUT', {
      secret: this.server.running.publicLink?.secret,
    })
    if (status !== 200) throw new Error(`the link did not open: ${answer}`)
  }

  /** Waits until the first check of the link has finished. */
  async checked(opened: CreatedClass): Promise<OpenLink | null | undefined> {
    for (; ; await sleep(20)) {
      const open = (await this.request(opened)).body.link?.open
      if (!open || open.isVerified || open.failure !== null) return open
    }
  }
}

export interface RawResponse {
  status: number
  text: string
  /** The code of the server's error, if the response is one. */
  reason: string | undefined
  location: string | undefined
}

/** Sends a request with headers that `fetch` would not send. An accepted WebSocket upgrade gives status 101. */
export function rawRequest(
  url: string,
  { method = 'GET', headers = {}, body }: { method?: string; headers?: Record<string, string>; body?: object } = {},
): Promise<RawResponse> {
  return new Promise((resolve, reject) => {
    const content = body === undefined ? '' : JSON.stringify(body)
    const contentHeaders = body && { 'content-type': 'application/json', 'content-length': Buffer.byteLength(content) }
    request(url, { method, headers: { ...contentHeaders, ...headers } })
      .on('upgrade', (_response, socket) => {
        socket.destroy()
        resolve({ status: 101, text: '', reason: undefined, location: undefined })
      })
      .on('response', response =>
        resolve(
          text(response).then(answer => ({
            status: response.statusCode ?? 0,
            text: answer,
            reason: /"reason":\{"code":"([\w-]+)"/.exec(answer)?.[1],
            location: response.headers.location,
          })),
        ),
      )
      .on('error', reject)
      .end(content)
  })
}

export const UPGRADE_HEADERS = {
  connection: 'Upgrade',
  upgrade: 'websocket',
  'sec-websocket-version': '13',
  'sec-websocket-key': 'AAAAAAAAAAAAAAAAAAAAAA==',
}
