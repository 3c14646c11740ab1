// The entry point of the Web Worker that runs the demo class or a cluster of bots. The worker's name is its language,
// and its first message names its program.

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

/* oxlint-disable no-restricted-imports -- The worker runs the server's own code. */
const PROGRAMS = {
  tour: () => import('#server/demo/run-tour.ts'),
  bots: () => import('#server/demo/run-bots.ts'),
}
/* oxlint-enable no-restricted-imports */

export type WorkerProgram = keyof typeof PROGRAMS

async function run(name: WorkerProgram): Promise<void> {
  notifyPage('started')
  const program: { receive(event: MessageEvent): unknown } = await PROGRAMS[name]()
  addEventListener('message', event => void Promise.resolve(program.receive(event)).catch(reportError))
  notifyPage('ready')
}

configureZod()
Object.assign(globalThis, { loadChunks })
// WebKit runs this module again when a chunk imports it. That copy gets only the program's messages, and ignores them.
addEventListener('message', ({ data }: MessageEvent<WorkerProgram | object>) => {
  if (typeof data === 'string') run(data).catch(reportError)
})
