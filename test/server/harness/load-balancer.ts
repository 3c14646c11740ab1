import { connect, createServer } from 'node:net'
import type { AddressInfo, Server, Socket } from 'node:net'

/**
 * A round-robin TCP load balancer in front of several servers. Each new connection goes to the next server that accepts
 * it. There is no health check: the test removes an unresponsive server with `setBackends`.
 */
export class LoadBalancer {
  readonly #server: Server
  readonly #connections = new Set<{ port: number; ends: readonly Socket[] }>()
  #ports: readonly number[] = []
  #next = 0
  url = ''

  constructor() {
    this.#server = createServer(caller => this.#forward(caller, this.#ports.length))
  }

  async open(): Promise<void> {
    await new Promise<void>(ready => {
      this.#server.listen(0, '127.0.0.1', ready)
    })
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  /** Replaces the backend ports and closes all connections to other ports. */
  setBackends(ports: readonly number[]): void {
    this.#ports = ports
    for (const { port, ends } of this.#connections) if (!ports.includes(port)) for (const end of ends) end.destroy()
  }

  #forward(caller: Socket, tries: number): void {
    const port = this.#ports[this.#next++ % this.#ports.length]
    if (port === undefined || tries === 0) return void caller.destroy()
    const server = connect(port, '127.0.0.1')
    const tryNext = (): void => this.#forward(caller, tries - 1)
    server.once('error', tryNext)
    server.once('connect', () => {
      server.off('error', tryNext)
      const connection = { port, ends: [caller, server] }
      this.#connections.add(connection)
      for (const [from, to] of [
        [caller, server],
        [server, caller],
      ] as const) {
        from.on('error', () => to.destroy())
        from.on('close', () => {
          to.destroy()
          this.#connections.delete(connection)
        })
      }
      caller.pipe(server).pipe(caller)
    })
  }

  close(): void {
    this.setBackends([])
    this.#server.close()
  }
}
