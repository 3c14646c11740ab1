// The worker thread that owns the SQLite file, so that the main thread never blocks on disk I/O.

import { parentPort, workerData } from 'node:worker_threads'
import type { FromWorker, ToWorker, WorkerOptions } from './calls.ts'
import { sqliteConnection } from './sqlite-connection.ts'

const options = workerData as WorkerOptions // set by sqlite.ts, the only module that starts this worker
const connection = sqliteConnection(options)

parentPort?.on('message', (message: ToWorker) => {
  if (message.kind === 'close') {
    connection.close()
    parentPort?.close()
    return
  }
  const reply: FromWorker = { outcomes: connection.runGroup(message.calls) }
  parentPort?.postMessage(reply)
})
