import { once } from 'node:events'
import { createServer, request as httpRequest } from 'node:http'
import { connect } from 'node:net'
import type { Socket } from 'node:net'

/** How the proxy treats WebSocket upgrades: it forwards them, rejects them at once or lets them hang. */
export type Lines = 'open' | 'refused' | 'swallowed'

/** Simulates a school's proxy: it forwards HTTP requests and treats WebSockets according to `socketMode`. */
export class BlockingProxy {
  lines: Lines
  /** Path prefix. Only requests below it are forwarded, with the prefix removed. */
  path = ''
  /** `Host` header to send upstream, or null to pass on the original. */
  hostOverride: string | null = null
  /** Status with which the proxy itself answers join requests, or null to forward them. */
  answersJoins: number | null = null
  /** URLs requested outside `path`. */
  readonly astray: string[] = []
  readonly #port: number
  readonly #server = createServer()
  readonly #sockets = new Set<Socket>()

  private constructor(port: number, lines: Lines) {
    this.#port = port
    this.lines = lines
    this.#server.on('request', (request, response) => {
      const { method, url = '' } = request
      const path = url.slice(this.path.length)
      const headers = { ...request.headers, host: this.hostOverride ?? request.headers.host }
      if (!url.startsWith(`${this.path}/`)) {
        this.astray.push(url)
        return void response.writeHead(404).end()
      }
      if (this.answersJoins !== null && path.startsWith('/matchmake/'))
        return void response.writeHead(this.answersJoins, { 'content-type': 'text/html' }).end('<h1>Proxy</h1>')
      const passed = httpRequest({ host: '127.0.0.1', port, method, path, headers }, answer => {
        response.writeHead(answer.statusCode ?? 502, answer.headers)
        answer.pipe(response)
      })
      passed.on('error', () => response.destroy())
      request.pipe(passed)
    })
    this.#server.on('upgrade', (request, socket: Socket) => {
      this.#sockets.add(socket)
      socket.on('error', () => socket.destroy())
      if (this.lines === 'refused')
        return void socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n')
      if (this.lines === 'swallowed') return
      const on = connect(this.#port, '127.0.0.1')
      on.on('error', () => socket.destroy())
      on.write(
        `GET ${request.url?.slice(this.path.length)} HTTP/1.1\r\n${request.rawHeaders.map((part, at) => part + (at % 2 === 0 ? ': ' : '\r\n')).join('')}\r\n`,
      )
      on.pipe(socket).pipe(on)
      socket.on('close', () => on.destroy())
    })
  }

  /** Starts a proxy in front of the server at `url`. */
  static async before(url: string, lines: Lines): Promise<BlockingProxy> {
    const proxy = new BlockingProxy(Number(new URL(url).port), lines)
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

  /** Destroys all open and hanging WebSocket connections. */
  cut(): void {
    for (const socket of this.#sockets) socket.destroy()
    this.#sockets.clear()
  }

  stop(): void {
    this.cut()
    this.#server.close()
    this.#server.closeAllConnections()
  }
}
