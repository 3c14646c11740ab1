// The entry point of the Web Worker that runs the demo class. The worker's name is its language.

import { configureZod } from '../boot/configure-zod.ts'
import { importChunks } from '../loader/import-chunks.ts'
import { inPageLanguage } from '../loader/page-files.ts'

/** What a worker tells its page about its files. Its program's own messages are objects. */
export type WorkerLoadState = 'started' | 'ready' | 'failed'

const notifyPage = (state: WorkerLoadState): void => postMessage(state)

/** The build calls this before every `import()` of a worker: see `scripts/vite/loader-plugin.ts`. */
async function loadChunks(files: readonly string[]): Promise<void> {
  const urls = files.map(file => new URL(inPageLanguage(file), location.href).href)
  try {
    await importChunks(urls, () => notifyPage('failed'))
  } catch (error) {
    notifyPage('failed')
    throw error
  }
}

async function run(): Promise<void> {
  notifyPage('started')
  // oxlint-disable-next-line no-restricted-imports -- The demo class runs the server's own code.
  const program: { receive(event: MessageEvent): unknown } = await import('#server/demo/run-tour.ts')
  addEventListener('message', event => void Promise.resolve(program.receive(event)).catch(reportError))
  notifyPage('ready')
}

configureZod()
Object.assign(globalThis, { loadChunks })
run().catch(reportError)
