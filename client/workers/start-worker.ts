import { language } from '#language'
import type { WorkerLoadState, WorkerProgram } from './worker.ts'
// oxlint-disable-next-line import/default -- Vite provides the URL of the worker's bundle.
import workerUrl from './worker.ts?worker&url'
import { downloadOnce, watchLoad } from '../loader/import-chunks.ts'
import { reloadForMissingFile, waitForFiles } from '../loader/lazy-import.ts'

async function start(program: WorkerProgram): Promise<Worker> {
  await downloadOnce(workerUrl)
  const worker = new Worker(workerUrl, { type: 'module', name: language })
  worker.postMessage(program)
  const reaches = (state: WorkerLoadState): Promise<void> =>
    new Promise(resolve => {
      worker.addEventListener('message', event => {
        if (event.data !== state) return
        event.stopImmediatePropagation()
        resolve()
      })
    })
  // Only an entry point that failed to load reports an error without a message.
  worker.addEventListener('error', ({ message }) => message || reloadForMissingFile())
  void reaches('failed').then(reloadForMissingFile)
  await Promise.all([watchLoad(reaches('started'), reloadForMissingFile), reaches('ready')])
  return worker
}

/** Starts a worker, and resolves once it has loaded its program. Its files load like those of `import()`. */
export const startWorker = (program: WorkerProgram): Promise<Worker> => waitForFiles([workerUrl], start(program))
