import { TICK_MS } from '#server/demo/clock.ts'
import type { StartOptions } from '#server/start.ts'
import { storeErrors } from '#server/store/errors.ts'
import type { Store } from '#server/store/types.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { memoryStore } from '../store/memory.ts'
import { expectOk, startTestServer } from './classroom.ts'
import type { Reply } from './classroom.ts'
import { TestClock } from './clock.ts'

/** A server in this process whose clock is held. By default its store is in memory. */
export interface HeldServer {
  /** Changes with each restart. */
  readonly url: string
  readonly clock: TestClock
  /** Throws if an action or a command is refused, and otherwise advances until a running round has applied it. */
  apply(reply: Promise<Reply>): Promise<void>
  /** Shuts the server down, and starts another on the same store. */
  restart(): Promise<void>
  /** Like `restart`, but the old server can write nothing more, as after SIGKILL. */
  crashAndRestart(): Promise<void>
}

/** Starts a server, which stops after the test or the file. */
export async function startHeldServer({
  store = memoryStore(),
  ...options
}: Partial<StartOptions> = {}): Promise<HeldServer> {
  const clock = new TestClock()
  let connection: Store
  const start = () => {
    connection = clock.waitForWrites({ ...store, async close() {} })
    return startTestServer({ ...options, clock, store: connection })
  }
  let server = await start()
  closeLater(() => server.stop())
  const restart = async (): Promise<void> => {
    await server.stop()
    server = await start()
  }
  return {
    get url() {
      return server.url
    },
    clock,
    async apply(reply) {
      await expectOk(reply)
      await clock.advance(TICK_MS)
    },
    restart,
    crashAndRestart() {
      for (const name of Object.keys(store))
        if (name !== 'close') Object.assign(connection, { [name]: () => Promise.reject(storeErrors.storeClosed()) })
      return restart()
    },
  }
}
