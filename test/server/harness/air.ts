import { connect, createServer } from 'node:net'
import type { Server, Socket } from 'node:net'

/**
 * `late`: what is said out of range and arrives afterwards, the end of the line too: TCP says it again until it is
 * heard.
 */
interface Line {
  near: Socket
  far: Socket
  mute: boolean
  late: (() => void)[]
}

/** The air between one laptop and the server: a port of this machine that hands everything on, until it does not. */
export class Air {
  readonly #server: Server
  readonly #lines = new Set<Line>()
  #dead = false

  private constructor(server: Server) {
    this.#server = server
  }

  /** `port`: where the server is; asked for each line anew, as it may have moved. */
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

  /** Nothing arrives any more, and nobody is told. */
  leaveRange(): void {
    this.#dead = true
  }

  comeBack(): void {
    this.#dead = false
    for (const line of this.#lines) for (const act of line.late.splice(0)) act()
  }

  /** Another network: the old lines hang half open for ever, and new ones work. */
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
