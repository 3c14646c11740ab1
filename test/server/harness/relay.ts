import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import type { NetConnectOpts, Socket } from 'node:net'

/** A TCP relay in front of PostgreSQL, PgBouncer or Redis, which can stall and cut connections. */
export class Relay {
  /** The clients' sockets, in the order in which they connected. A server opens main, lookups and lock in turn. */
  readonly connections: Socket[] = []
  /** Whether new connections are closed at once. */
  isRefusing = false
  /**
   * Called with each chunk that a client sends. If it returns a number, only so many bytes are passed on, and nothing
   * after them. The connection stays open.
   */
  stallAt: (chunk: Buffer, connection: number) => number | null = () => null
  readonly #server = createServer(client => this.#accept(client))
  readonly #target: NetConnectOpts
  /** The data and closes that a partition has held back, or null if there is none. */
  #held: (() => void)[] | null = null

  constructor(target: NetConnectOpts) {
    this.#target = target
  }

  /** Starts to listen on the loopback interface, and returns the port. */
  async open(): Promise<number> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    const address = this.#server.address()
    return typeof address === 'object' && address !== null ? address.port : 0
  }

  /** Delivers nothing in either direction, and closes nothing. */
  partition(): void {
    this.#held ??= []
  }

  /** Ends the partition, and delivers what was sent meanwhile, as TCP would retransmit it. */
  heal(): void {
    const held = this.#held ?? []
    this.#held = null
    for (const deliver of held) deliver()
  }

  close(): void {
    this.heal()
    for (const client of this.connections) client.destroy()
    this.#server.close()
  }

  #send(deliver: () => void): void {
    if (this.#held === null) deliver()
    else this.#held.push(deliver)
  }

  #accept(client: Socket): void {
    if (this.isRefusing) return void client.destroy()
    const index = this.connections.push(client) - 1
    const target = connect(this.#target)
    let isStalled = false
    client.on('data', (chunk: Buffer) => {
      if (isStalled) return
      const length = this.stallAt(chunk, index)
      isStalled = length !== null
      this.#send(() => target.write(chunk.subarray(0, length ?? chunk.length)))
    })
    target.on('data', (chunk: Buffer) => this.#send(() => client.write(chunk)))
    for (const [from, to] of [
      [client, target],
      [target, client],
    ] as const)
      from
        .setNoDelay()
        .on('error', () => {})
        .on('close', () => this.#send(() => to.end()))
  }
}
