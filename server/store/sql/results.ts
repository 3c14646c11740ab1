import { storeErrors } from '../errors.ts'
import type { ResultRow, ResultStore } from '../types.ts'
import { executeWrite, queryAll, queryOne } from './sql-program.ts'
import type { SqlCallsOf } from './sql-program.ts'

/** The store calls for the results of finished rounds. */
export const resultCalls: SqlCallsOf<keyof ResultStore> = {
  *saveResult({ recordingId, body }, isScored) {
    if ((yield* queryOne('SELECT 1 FROM recordings WHERE recording_id = ?', recordingId)) === null)
      throw storeErrors.unknownRecording(recordingId)
    yield* queryAll(
      `INSERT INTO results (recording_id, is_scored, body) VALUES (?, ?, ?)
      ON CONFLICT (recording_id) DO UPDATE SET is_scored = excluded.is_scored, body = excluded.body
      WHERE results.is_scored < excluded.is_scored`,
      recordingId,
      Number(isScored),
      body,
    )
  },
  replaceUnscoredResult: ({ recordingId, body }) =>
    executeWrite(
      'UPDATE results SET is_scored = 1, body = ? WHERE recording_id = ? AND is_scored = 0 RETURNING 1',
      body,
      recordingId,
    ),
  listResults: classId =>
    queryAll<ResultRow>(
      `SELECT recording_id AS "recordingId", body FROM results JOIN recordings USING (recording_id)
      WHERE class_id = ? ORDER BY round, cluster`,
      classId,
    ),
  *listClassesLackingResults() {
    const rows = yield* queryAll<{ classId: string }>(
      `SELECT DISTINCT class_id AS "classId" FROM recordings
      WHERE NOT EXISTS (SELECT 1 FROM results WHERE results.recording_id = recordings.recording_id) ORDER BY class_id`,
    )
    return rows.map(({ classId }) => classId)
  },
}
