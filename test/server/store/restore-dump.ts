import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { vi } from 'vitest'
import { DATA_FILE } from '#server/store/lock.ts'
import { withDatabase } from '#server/store/sqlite-connection.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'

/** Creates a data folder from a dump, and sets the date to when it was written, so that its classes never expire. */
export function restoreDataFolder(dump: URL, writtenAtMs: number): string {
  const folder = temporaryFolder()
  withDatabase(join(folder, DATA_FILE), {}, db => db.exec(readFileSync(dump, 'utf8')))
  vi.useFakeTimers({ now: writtenAtMs, toFake: ['Date'], shouldAdvanceTime: true })
  closeLater(() => vi.useRealTimers())
  return folder
}
