import { once } from 'node:events'
import { createServer, request as httpRequest } from 'node:http'
import { connect } from 'node:net'
import type { Socket } from 'node:net'

/** How the proxy treats WebSocket upgrades: it forwards them, rejects them at once or lets them hang. */
export type SocketMode = 'open' | 'refused' | 'swallowed'

/** How the proxy can spoil a response: it never sends it, closes it halfway, or answers with status 503. */
export const RESPONSE_FAULTS = ['stalled', 'cut', '503'] as const
export type ResponseFault = (typeof RESPONSE_FAULTS)[number]

/** Simulates a school's proxy: it forwards HTTP requests and treats WebSockets according to `socketMode`. */
export class BlockingProxy {
  socketMode: SocketMode
  /** Path prefix. Only requests below it are forwarded, with the prefix removed. */
  path = ''
  /** `Host` header to send upstream, or null to pass on the original. */
  hostOverride: string | null = null
  /** Status with which the proxy itself answers join requests, or null to forward them. */
  joinStatusOverride: number | null = null
  /** Chooses the fault for each HTTP request, or null to forward it. */
  spoil: (path: string) => ResponseFault | null = () => null
  /** Headers that replace those of each forwarded response. */
  headerOverrides: Record<string, string> = {}
  /** Chooses how many ms the response to each HTTP request waits. */
  delayMs: (path: string) => number = () => 0
  /** The URLs of all requests, including WebSocket upgrades. */
  readonly requests: string[] = []
  /** URLs requested outside `path`. */
  readonly requestsOutsidePath: string[] = []
  readonly #port: number
  readonly #server = createServer()
  readonly #sockets = new Set<Socket>()
  readonly #connections: Socket[] = []

  private constructor(port: number, socketMode: SocketMode) {
    this.#port = port
    this.socketMode = socketMode
    this.#server.on('connection', socket => this.#connections.push(socket))
    this.#server.on('request', (request, response) => {
      const { method, url = '' } = request
      this.requests.push(url)
      const path = url.slice(this.path.length)
      const headers = { ...request.headers, host: this.hostOverride ?? request.headers.host }
      if (!url.startsWith(`${this.path}/`)) {
        this.requestsOutsidePath.push(url)
        return void response.writeHead(404).end()
      }
      if (this.joinStatusOverride !== null && path.startsWith('/matchmake/'))
        return void response.writeHead(this.joinStatusOverride, { 'content-type': 'text/html' }).end('<h1>Proxy</h1>')
      const fault = this.spoil(path)
      if (fault === 'stalled') return
      if (fault === '503') return void response.writeHead(503).end()
      const upstreamRequest = httpRequest({ host: '127.0.0.1', port, method, path, headers }, upstreamResponse => {
        response.writeHead(upstreamResponse.statusCode ?? 502, { ...upstreamResponse.headers, ...this.headerOverrides })
        if (fault === null) setTimeout(() => upstreamResponse.pipe(response), this.delayMs(path))
        else
          upstreamResponse.once('data', (chunk: Buffer) =>
            response.write(chunk.subarray(0, chunk.length >> 1), () => response.destroy()),
          )
      })
      upstreamRequest.on('error', () => response.destroy())
      request.pipe(upstreamRequest)
    })
    this.#server.on('upgrade', (request, socket: Socket) => {
      this.requests.push(request.url ?? '')
      this.#sockets.add(socket)
      socket.on('error', () => socket.destroy())
      if (this.socketMode === 'refused')
        return void socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n')
      if (this.socketMode === 'swallowed') return
      const upstream = connect(this.#port, '127.0.0.1')
      upstream.on('error', () => socket.destroy())
      upstream.write(
        `GET ${request.url?.slice(this.path.length)} HTTP/1.1\r\n${request.rawHeaders.map((part, index) => part + (index % 2 === 0 ? ': ' : '\r\n')).join('')}\r\n`,
      )
      upstream.pipe(socket).pipe(upstream)
      socket.on('close', () => upstream.destroy())
    })
  }

  /** Starts a proxy in front of the server at `url`. */
  static async start(url: string, socketMode: SocketMode): Promise<BlockingProxy> {
    const proxy = new BlockingProxy(Number(new URL(url).port), socketMode)
    proxy.#server.listen(0, '127.0.0.1')
    await once(proxy.#server, 'listening')
    return proxy
  }

  get instructor(): string {
    const address = this.#server.address()
    return `127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`
  }

  get url(): string {
    return `http://${this.instructor}`
  }

  /** How many bytes the browser has been sent, including headers and WebSocket frames. */
  get bytesSent(): number {
    return this.#connections.reduce((sum, { bytesWritten }) => sum + bytesWritten, 0)
  }

  /** Destroys all open and hanging WebSocket connections. */
  dropSockets(): void {
    for (const socket of this.#sockets) socket.destroy()
    this.#sockets.clear()
  }

  stop(): void {
    this.dropSockets()
    this.#server.close()
    this.#server.closeAllConnections()
  }
}
