import { parentPort, workerData } from 'node:worker_threads'
import type { FromWorker, ToWorker, WorkerOptions } from './calls.ts'
import { sqliteConnection } from './sqlite-connection.ts'

/** This worker thread owns the database file, so that the main thread never waits for the disk. */

const options = workerData as WorkerOptions // set by sqlite.ts, the only one that starts this file
const connection = sqliteConnection(options)

parentPort?.on('message', (message: ToWorker) => {
  if (message.kind === 'close') {
    connection.close()
    parentPort?.close()
    return
  }
  const answer: FromWorker = { outcomes: connection.runGroup(message.calls) }
  parentPort?.postMessage(answer)
})
