import { createStore } from '#server/store/create-store.ts'
import { createGroupCommitter } from '#server/store/group-commit.ts'
import { createSqliteConnection } from '#server/store/sqlite-connection.ts'
import type { Store } from '#server/store/types.ts'

/**
 * Creates an empty store that runs the production SQL and group commit on an in-memory SQLite database. It uses no
 * thread, file or timer, so calls settle in microtasks and work under fake timers. Closing it is optional.
 */
export function memoryStore(): Store {
  const connection = createSqliteConnection({ file: ':memory:', databaseBytesMax: null })
  return createStore(
    createGroupCommitter({
      // The clone stands in for the worker's postMessage, which turns SQLite's prototype-less rows into plain objects.
      run: async calls => structuredClone(connection.runGroup(calls)),
      close: async () => connection.close(),
    }),
  )
}
