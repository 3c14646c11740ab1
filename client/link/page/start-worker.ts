import { reloadForMissingFile } from './auto-reload.ts'
import type { WorkerName } from '../../workers/worker.ts'

/** How Chrome, Firefox and Safari describe a failed `import()`. A failed entry point has no message at all. */
const LOAD_FAILURE = /dynamically imported module|module script failed/

/** Starts a Web Worker that runs the named program. Reloads the page if a file of the worker fails to load. */
export function startWorker(name: WorkerName): Worker {
  const worker = new Worker(new URL('../../workers/worker.ts', import.meta.url), { type: 'module', name })
  worker.addEventListener('error', ({ message }) => {
    if (message && !LOAD_FAILURE.test(message)) return
    reloadForMissingFile()
    if (!message) reportError(new Error('a worker did not start'))
  })
  return worker
}
