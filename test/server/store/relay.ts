import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import type { Socket } from 'node:net'
import { join } from 'node:path'

/** A TCP relay to the Unix socket of PostgreSQL or PgBouncer, which can stall and cut connections. */
export class DatabaseRelay {
  /** The clients' sockets, in the order in which they connected. A store opens main, lease and lookups in turn. */
  readonly connections: Socket[] = []
  /** Whether new connections are closed at once. */
  isRefusing = false
  /**
   * Called with each chunk that a client sends. If it returns a number, only so many bytes are passed on, and nothing
   * after them. The connection stays open.
   */
  stallAt: (chunk: Buffer, connection: number) => number | null = () => null
  readonly #server = createServer(client => this.#accept(client))
  readonly #socketFolder: string

  constructor(socketFolder: string) {
    this.#socketFolder = socketFolder
  }

  /** Starts to listen, and returns `url` with the relay in place of the socket. */
  async open(url: string): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    const address = this.#server.address()
    const port = typeof address === 'object' ? address?.port : 0
    return url.replace(`host=${this.#socketFolder}`, `host=127.0.0.1&port=${port}`)
  }

  #accept(client: Socket): void {
    if (this.isRefusing) return void client.destroy()
    const index = this.connections.push(client) - 1
    const database = connect(join(this.#socketFolder, '.s.PGSQL.5432'))
    let isStalled = false
    client.setNoDelay().on('data', (chunk: Buffer) => {
      if (isStalled) return
      const length = this.stallAt(chunk, index)
      isStalled = length !== null
      database.write(chunk.subarray(0, length ?? chunk.length))
    })
    database.pipe(client)
    client.on('error', () => {}).on('close', () => database.destroy())
    database.on('error', () => client.destroy())
  }

  close(): void {
    for (const client of this.connections) client.destroy()
    this.#server.close()
  }
}
