import { storeErrors } from '../errors.ts'
import type { LessonStore } from '../types.ts'
import { queryAll, queryOne } from './sql-program.ts'
import type { SqlCallsOf } from './sql-program.ts'

/** The store calls for the lessons that instructors save. */
export const lessonCalls: SqlCallsOf<keyof LessonStore> = {
  *saveLesson(classId, { title, body }, countMax) {
    const sql = `SELECT 1 FROM classes WHERE class_id = ? AND binned_at_ms IS NULL AND body <> 'null'`
    if ((yield* queryOne(sql, classId)) === null) throw storeErrors.unknownClass(classId)
    const others = yield* queryAll<{ ordinal: number }>(
      'SELECT ordinal FROM lessons WHERE class_id = ? AND title <> ? ORDER BY ordinal DESC',
      classId,
      title,
    )
    if (others.length >= countMax) return false
    yield* queryAll(
      `INSERT INTO lessons (class_id, title, ordinal, body) VALUES (?, ?, ?, ?)
      ON CONFLICT (class_id, title) DO UPDATE SET ordinal = excluded.ordinal, body = excluded.body`,
      classId,
      title,
      (others[0]?.ordinal ?? 0) + 1,
      body,
    )
    return true
  },
  *listLessons(classId) {
    const sql = 'SELECT body FROM lessons WHERE class_id = ? ORDER BY ordinal DESC'
    return (yield* queryAll<{ body: string }>(sql, classId)).map(({ body }) => body)
  },
  *removeLesson(classId, title) {
    yield* queryAll('DELETE FROM lessons WHERE class_id = ? AND title = ?', classId, title)
  },
}
