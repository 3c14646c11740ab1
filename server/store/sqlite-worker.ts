// The worker thread that owns the SQLite file, so that the main thread never blocks on disk I/O.

import { parentPort, workerData } from 'node:worker_threads'
import type { SqliteWorkerReply, SqliteWorkerRequest, SqliteWorkerOptions } from './calls.ts'
import { createSqliteConnection } from './sqlite-connection.ts'

const options = workerData as SqliteWorkerOptions // set by sqlite.ts, the only module that starts this worker
const connection = createSqliteConnection(options)

parentPort?.on('message', (message: SqliteWorkerRequest) => {
  if (message.kind === 'close') {
    connection.close()
    parentPort?.close()
    return
  }
  const reply: SqliteWorkerReply = { outcomes: connection.runGroup(message.calls) }
  parentPort?.postMessage(reply)
})
