import { connect, createServer } from 'node:net'
import type { Server, Socket } from 'node:net'

/**
 * `buffered` holds the writes and closes from while the proxy was offline. They are delivered later, as TCP would
 * retransmit them.
 */
interface ProxiedConnection {
  browserSocket: Socket
  serverSocket: Socket
  isHalfOpen: boolean
  buffered: (() => void)[]
}

/** A TCP proxy between one browser and the server that can simulate network outages. */
export class FlakyProxy {
  readonly #server: Server
  readonly #connections = new Set<ProxiedConnection>()
  #isOffline = false

  private constructor(server: Server) {
    this.#server = server
  }

  /**
   * Starts a proxy. `port` returns the server's port and is called for each connection, because the server may have
   * restarted.
   */
  static async to(port: () => number): Promise<FlakyProxy> {
    const server = createServer()
    const proxy = new FlakyProxy(server)
    server.on('connection', browserSocket => {
      const serverSocket = connect(port(), '127.0.0.1')
      const connection: ProxiedConnection = { browserSocket, serverSocket, isHalfOpen: false, buffered: [] }
      proxy.#connections.add(connection)
      for (const [from, into] of [
        [browserSocket, serverSocket],
        [serverSocket, browserSocket],
      ] as const) {
        // Nagle's algorithm would hold a small frame back for 40 ms.
        from.setNoDelay()
        from.on('data', (part: Buffer) => proxy.#forward(connection, () => into.write(part)))
        from.on('error', () => {})
        from.on('close', () =>
          proxy.#forward(connection, () => {
            into.destroy()
            proxy.#connections.delete(connection)
          }),
        )
      }
    })
    await new Promise<void>(listening => {
      server.listen(0, '127.0.0.1', () => listening())
    })
    return proxy
  }

  get url(): string {
    const address = this.#server.address()
    return `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`
  }

  #forward(connection: ProxiedConnection, act: () => void): void {
    if (connection.isHalfOpen) return
    if (this.#isOffline) connection.buffered.push(act)
    else act()
  }

  /** Stops forwarding without closing any connection. */
  goOffline(): void {
    this.#isOffline = true
  }

  goOnline(): void {
    this.#isOffline = false
    for (const connection of this.#connections) for (const act of connection.buffered.splice(0)) act()
  }

  /** Simulates a change of network: existing connections stay half-open forever, and new ones work. */
  switchNetwork(): void {
    for (const connection of this.#connections) connection.isHalfOpen = true
  }

  close(): void {
    for (const { browserSocket, serverSocket } of this.#connections) {
      browserSocket.destroy()
      serverSocket.destroy()
    }
    this.#server.close()
  }
}
