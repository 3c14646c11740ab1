import { connect, createServer } from 'node:net'
import type { AddressInfo, Server, Socket } from 'node:net'

/**
 * A round-robin TCP load balancer in front of several servers. Each new connection goes to the next server that accepts
 * it. There is no health check: the test removes an unresponsive server with `setBackends`.
 */
export class Address {
  readonly #server: Server
  readonly #lines = new Set<{ port: number; ends: readonly Socket[] }>()
  #ports: readonly number[] = []
  #next = 0
  url = ''

  constructor() {
    this.#server = createServer(caller => this.#lead(caller, this.#ports.length))
  }

  async open(): Promise<void> {
    await new Promise<void>(ready => {
      this.#server.listen(0, '127.0.0.1', ready)
    })
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  /** Replaces the backend ports and closes all connections to other ports. */
  leadTo(ports: readonly number[]): void {
    this.#ports = ports
    for (const { port, ends } of this.#lines) if (!ports.includes(port)) for (const end of ends) end.destroy()
  }

  #lead(caller: Socket, tries: number): void {
    const port = this.#ports[this.#next++ % this.#ports.length]
    if (port === undefined || tries === 0) return void caller.destroy()
    const server = connect(port, '127.0.0.1')
    const refused = (): void => this.#lead(caller, tries - 1)
    server.once('error', refused)
    server.once('connect', () => {
      server.off('error', refused)
      const line = { port, ends: [caller, server] }
      this.#lines.add(line)
      for (const [one, other] of [
        [caller, server],
        [server, caller],
      ] as const) {
        one.on('error', () => other.destroy())
        one.on('close', () => {
          other.destroy()
          this.#lines.delete(line)
        })
      }
      caller.pipe(server).pipe(caller)
    })
  }

  close(): void {
    this.leadTo([])
    this.#server.close()
  }
}
