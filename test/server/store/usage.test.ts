import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { DEFAULT_STORAGE_BYTES_MAX } from '#server/store/limits.ts'
import { DATA_FILE } from '#server/store/lock.ts'
import { withDatabase } from '#server/store/sqlite-connection.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'
import type { Store } from '#server/store/types.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { aClass, anInput } from './samples.ts'
import { storeEveryKind } from './usage-contract.ts'

/** The last version of the schema that did not count storage. */
const UNCOUNTED_VERSION = 13

/** Fills a store, removes its counts, runs `sql` on it, and opens it again. Also returns the total from before. */
async function updateAfter(
  fill: (store: Store) => Promise<unknown>,
  sql = '',
): Promise<{ store: Store; bytes: number }> {
  const folder = temporaryFolder()
  const old = await openSqliteStore({ folder })
  await fill(old)
  const { bytes } = await old.readUsage()
  await old.close()
  withDatabase(join(folder, DATA_FILE), {}, db =>
    db.exec(`DROP TABLE storage_usage; DROP TABLE storage_limit; PRAGMA user_version = ${UNCOUNTED_VERSION}; ${sql}`),
  )
  const store = await openSqliteStore({ folder })
  closeLater(() => store.close())
  return { store, bytes }
}

describe('the update of a store that had no limit', { tags: 'slow' }, () => {
  test('counts what its writes would have counted', async () => {
    const { store, bytes } = await updateAfter(async old => {
      await storeEveryKind(old)
      const inputs = Array.from({ length: 20_001 }, (_, index) => anInput(index + 2))
      await old.append('C', 1, 2, inputs)
    })
    expect(await store.readUsage()).toEqual({ bytes, bytesMax: DEFAULT_STORAGE_BYTES_MAX })
  })

  test('leaves room for as much again if it is above the default limit', async () => {
    const { store } = await updateAfter(storeEveryKind, `UPDATE work SET bytes = ${3 * DEFAULT_STORAGE_BYTES_MAX}`)
    await store.createClass(aClass('D'))
    expect((await store.readUsage()).bytesMax / DEFAULT_STORAGE_BYTES_MAX).toBeCloseTo(6)
  })
})
