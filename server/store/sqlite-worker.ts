// The worker thread that owns the SQLite file, so that the main thread never blocks on disk I/O.

import { parentPort, workerData } from 'node:worker_threads'
import type { SqliteWorkerReply, SqliteWorkerRequest, SqliteWorkerOptions } from './calls.ts'
import { createSqliteConnection } from './sqlite-connection.ts'

const options = workerData as SqliteWorkerOptions // set by sqlite.ts, the only module that starts this worker
const connection = createSqliteConnection(options)

// A checkpoint follows each burst of calls, so that a copy of the database file alone does not lack recent writes.
const CHECKPOINT_IDLE_MS = 300
const CHECKPOINT_DELAY_MS_MAX = 5_000
let checkpointTimer: NodeJS.Timeout | undefined
let checkpointDeadlineMs: number | null = null

function scheduleCheckpoint(): void {
  checkpointDeadlineMs ??= performance.now() + CHECKPOINT_DELAY_MS_MAX
  clearTimeout(checkpointTimer)
  const delayMs = Math.max(0, Math.min(CHECKPOINT_IDLE_MS, checkpointDeadlineMs - performance.now()))
  checkpointTimer = setTimeout(() => {
    checkpointDeadlineMs = null
    if (!connection.checkpoint()) scheduleCheckpoint()
  }, delayMs).unref()
}

parentPort?.on('message', (message: SqliteWorkerRequest) => {
  if (message.kind === 'close') {
    connection.close()
    parentPort?.close()
    return
  }
  const reply: SqliteWorkerReply = { outcomes: connection.runGroup(message.calls) }
  parentPort?.postMessage(reply)
  scheduleCheckpoint()
})
