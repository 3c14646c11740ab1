import { afterAll, beforeAll } from 'vitest'
import type { RunningServer, StartOptions } from '#server/start.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { startTestServer } from '../../server/harness/classroom.ts'
import type { TestServer } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { Profile } from './tab.ts'
import type { Tab } from './tab.ts'

/** A real server in this process, whose pages open in happy-dom. */
export interface Site {
  readonly url: string
  readonly running: RunningServer
  /** The time of the server's classes. It stands still unless the test advances it. */
  readonly clock: TestClock
  /** Returns a browser with empty storage. Its tabs close after the test. */
  newProfile(): Profile
  /** Opens a path in a new profile. */
  visit(path: string): Promise<Tab>
  /** Stops the server, calls `whileStopped`, and starts the server again with the same port and data. */
  restart(whileStopped?: () => Promise<unknown>): Promise<void>
}

/** Registers hooks that start and stop a `Site` around the enclosing `describe`. `getOptions` configures the server. */
export function setUpSite(getOptions: () => Partial<StartOptions> | Promise<Partial<StartOptions>> = () => ({})): Site {
  const clock = new TestClock()
  let options: Partial<StartOptions>
  let server: TestServer
  beforeAll(async () => {
    options = { folder: temporaryFolder('pages'), clock, ...(await getOptions()) }
    server = await startTestServer(options)
  })
  afterAll(() => server.stop())
  return {
    get url() {
      return server.url
    },
    get running() {
      return server.running
    },
    clock,
    newProfile: () => new Profile(server.url),
    visit: path => new Profile(server.url).visit(path),
    async restart(whileStopped) {
      await server.stop()
      try {
        await whileStopped?.()
      } finally {
        server = await startTestServer({ ...options, port: server.running.port })
      }
    },
  }
}
