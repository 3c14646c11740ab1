import { connect, createServer } from 'node:net'
import type { Server, Socket } from 'node:net'

/**
 * `buffered` holds the writes and closes from while the proxy was offline. They are delivered later, as TCP would
 * retransmit them.
 */
interface Line {
  near: Socket
  far: Socket
  mute: boolean
  late: (() => void)[]
}

/** A TCP proxy between one browser and the server that can simulate network outages. */
export class Air {
  readonly #server: Server
  readonly #lines = new Set<Line>()
  #dead = false

  private constructor(server: Server) {
    this.#server = server
  }

  /**
   * Starts a proxy. `port` returns the server's port and is called for each connection, because the server may have
   * restarted.
   */
  static async to(port: () => number): Promise<Air> {
    const server = createServer()
    const air = new Air(server)
    server.on('connection', near => {
      const far = connect(port(), '127.0.0.1')
      const line: Line = { near, far, mute: false, late: [] }
      air.#lines.add(line)
      for (const [from, into] of [
        [near, far],
        [far, near],
      ] as const) {
        from.on('data', (part: Buffer) => air.#pass(line, () => into.write(part)))
        from.on('error', () => {})
        from.on('close', () =>
          air.#pass(line, () => {
            into.destroy()
            air.#lines.delete(line)
          }),
        )
      }
    })
    await new Promise<void>(listening => {
      server.listen(0, '127.0.0.1', () => listening())
    })
    return air
  }

  get url(): string {
    const address = this.#server.address()
    return `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`
  }

  #pass(line: Line, act: () => void): void {
    if (line.mute) return
    if (this.#dead) line.late.push(act)
    else act()
  }

  /** Stops forwarding without closing any connection. */
  leaveRange(): void {
    this.#dead = true
  }

  comeBack(): void {
    this.#dead = false
    for (const line of this.#lines) for (const act of line.late.splice(0)) act()
  }

  /** Simulates a change of network: existing connections stay half-open forever, and new ones work. */
  change(): void {
    for (const line of this.#lines) line.mute = true
  }

  close(): void {
    for (const { near, far } of this.#lines) {
      near.destroy()
      far.destroy()
    }
    this.#server.close()
  }
}
