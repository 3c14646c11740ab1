import { storeErrors } from '../errors.ts'
import type { StoryStore } from '../types.ts'
import { queryAll, queryOne } from './sql-program.ts'
import type { SqlCallsOf } from './sql-program.ts'

/** The store calls for the stories of finished rounds. */
export const storyCalls: SqlCallsOf<keyof StoryStore> = {
  *saveStories({ classId, round }, batch, body) {
    if ((yield* queryOne('SELECT 1 FROM classes WHERE class_id = ?', classId)) === null)
      throw storeErrors.unknownClass(classId)
    const sql = 'INSERT INTO stories (class_id, round, batch, body) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING'
    yield* queryAll(sql, classId, round, batch, body)
    return (yield* storyCalls.readStories({ classId, round }, batch)) ?? body
  },
  *readStories({ classId, round }, batch) {
    const sql = 'SELECT body FROM stories WHERE class_id = ? AND round = ? AND batch = ?'
    return (yield* queryOne<{ body: string }>(sql, classId, round, batch))?.body ?? null
  },
}
