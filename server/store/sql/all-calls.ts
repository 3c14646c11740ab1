import type { StoreCallName, ClassRowText, RecordingText, ShareRow, StoredRecordText } from '../calls.ts'
import { RECORDINGS_PER_DELETE, RECORDS_PER_DELETE } from '../limits.ts'
import { storeErrors, findDuplicateInput } from '../errors.ts'
import type { KeyGuard, OwnerLocation, RawRecord } from '../types.ts'
import { requireKey, requireOpenClass, requireOwner } from './fence.ts'
import { operatorCalls } from './operator.ts'
import { SELECT_CLASS, retentionCalls } from './retention.ts'
import { queryAll, executeWrite, queryOne, withStorableText } from './sql-program.ts'
import type { SqlCallsOf, SqlProgram, SqlValue } from './sql-program.ts'
import { deleteOneStudentsWork, workCalls } from './work.ts'

const SELECT_RECORD = 'SELECT seq, round, cluster, author, client_seq AS "clientSeq", body FROM records'
const SELECT_RECORDING =
  'SELECT recording_id AS "recordingId", class_id AS "classId", round, cluster, header, started_at_ms AS "startedAtMs" FROM recordings'
const SELECT_SHARE =
  'SELECT share_id AS "shareId", recording_id AS "recordingId", names, until_ms AS "untilMs" FROM shares'

function* lastSeqOf(classId: string): SqlProgram<number> {
  return (
    (yield* queryOne<{ seq: number | null }>('SELECT max(seq) AS seq FROM records WHERE class_id = ?', classId))?.seq ??
    0
  )
}

/**
 * Upper bound on the length of a lease. A lease that ends later was granted before the store's clock was set back, and
 * is treated as expired so that it cannot block its classes.
 */
export const LEASE_MS_MAX = 60_000
/** SQL condition: the server's lease is valid. */
const LEASE_IS_VALID = `until_ms > now_ms() AND until_ms <= now_ms() + ${LEASE_MS_MAX}`

/**
 * The SQL implementation of every store call. Each must run inside a transaction, because it may already have written
 * when it throws a `StoreError`.
 */
export const sqlCalls: SqlCallsOf<StoreCallName> = {
  *createClass(row, serverId) {
    const created = yield* executeWrite(
      `INSERT INTO classes (class_id, created_at_ms, host_secret_hash, body, owner_epoch, server_id)
      VALUES (?, ?, ?, ?, 1, ?) ON CONFLICT DO NOTHING RETURNING 1`,
      row.classId,
      row.createdAtMs,
      row.instructorSecretHash,
      row.body,
      serverId,
    )
    if (!created) throw storeErrors.classTaken(row.classId)
    return { ownerEpoch: 1 }
  },
  *acquire(classId, serverId) {
    const owner = yield* queryOne<{ by: string | null }>(
      'SELECT server_id AS by FROM classes WHERE class_id = ? AND closed_at_ms IS NULL',
      classId,
    )
    if (serverId !== null && owner !== null && owner.by !== null && owner.by !== serverId) {
      // This no-op update locks the lease row, which serialises this call with any renewal. An owner that renews
      // afterwards sees that it has lost the class.
      const isExpired = yield* executeWrite(
        `UPDATE servers SET until_ms = until_ms WHERE server_id = ? AND NOT (${LEASE_IS_VALID}) RETURNING 1`,
        owner.by,
      )
      if (!isExpired) throw storeErrors.leased(classId)
    }
    const row = yield* queryOne<{ ownerEpoch: number }>(
      'UPDATE classes SET owner_epoch = owner_epoch + 1, server_id = ? WHERE class_id = ? RETURNING owner_epoch AS "ownerEpoch"',
      serverId,
      classId,
    )
    if (row === null) throw storeErrors.unknownClass(classId)
    return { ownerEpoch: row.ownerEpoch }
  },
  *renewLease({ serverId, address }, forMs) {
    yield* queryAll(
      `INSERT INTO servers (server_id, address, until_ms) VALUES (?, ?, now_ms() + ?)
      ON CONFLICT (server_id) DO UPDATE SET address = excluded.address, until_ms = excluded.until_ms`,
      serverId,
      address,
      forMs,
    )
    return yield* queryAll<{ classId: string; ownerEpoch: number }>(
      'SELECT class_id AS "classId", owner_epoch AS "ownerEpoch" FROM classes WHERE server_id = ? AND closed_at_ms IS NULL ORDER BY class_id',
      serverId,
    )
  },
  *endLease(serverId) {
    yield* queryAll('UPDATE servers SET until_ms = 0 WHERE server_id = ?', serverId)
  },
  *freeClasses() {
    const rows = yield* queryAll<{
      classId: string
    }>(`SELECT class_id AS "classId" FROM classes LEFT JOIN servers ON servers.server_id = classes.server_id AND ${LEASE_IS_VALID}
      WHERE closed_at_ms IS NULL AND servers.server_id IS NULL ORDER BY created_at_ms, class_id`)
    return rows.map(({ classId }) => classId)
  },
  findOwner: classId =>
    queryOne<OwnerLocation>(
      `SELECT address FROM classes LEFT JOIN servers ON servers.server_id = classes.server_id AND ${LEASE_IS_VALID}
    WHERE class_id = ? AND closed_at_ms IS NULL`,
      classId,
    ),
  *ping() {
    yield* queryAll('SELECT 1 FROM classes LIMIT 1')
  },
  openClasses: () =>
    queryAll<ClassRowText>(`${SELECT_CLASS} WHERE closed_at_ms IS NULL ORDER BY created_at_ms, class_id`),
  readClass: classId => queryOne<ClassRowText>(`${SELECT_CLASS} WHERE class_id = ? AND binned_at_ms IS NULL`, classId),
  *updateBody(classId, ownerEpoch, body, usedAtMs, withdrawnItems) {
    yield* requireOwner(classId, ownerEpoch)
    for (const item of withdrawnItems) {
      const sql = 'SELECT 1 FROM work WHERE class_id = ? AND item = ? AND handed_in > 0 LIMIT 1'
      if ((yield* queryOne(sql, classId, item)) !== null) throw storeErrors.hasSubmissions()
    }
    yield* queryAll(
      'UPDATE classes SET body = ?, used_at_ms = COALESCE(?, used_at_ms) WHERE class_id = ?',
      body,
      usedAtMs,
      classId,
    )
  },
  *rewrite(classId, ownerEpoch, body, records) {
    yield* requireOwner(classId, ownerEpoch)
    yield* queryAll('UPDATE classes SET body = ? WHERE class_id = ?', body, classId)
    if (body === 'null') yield* queryAll('DELETE FROM work WHERE class_id = ?', classId)
    yield {
      text: 'UPDATE records SET body = ? WHERE class_id = ? AND seq = ?',
      runs: records.map(record => [record.body, classId, record.seq]),
    }
  },
  ...operatorCalls,
  ...retentionCalls,
  ...workCalls,
  *trimClass(classId, ownerEpoch) {
    yield* requireOwner(classId, ownerEpoch)
    if (yield* deleteOneStudentsWork(classId, [])) return true
    const trimmed = yield* executeWrite(
      `DELETE FROM recordings WHERE recording_id IN (SELECT recording_id FROM recordings WHERE class_id = ? LIMIT ${RECORDINGS_PER_DELETE})
      RETURNING 1`,
      classId,
    )
    if (trimmed) return true
    const first =
      (yield* queryOne<{ seq: number | null }>('SELECT min(seq) AS seq FROM records WHERE class_id = ?', classId))
        ?.seq ?? null
    if (first === null) return false
    yield* queryAll('DELETE FROM records WHERE class_id = ? AND seq < ?', classId, first + RECORDS_PER_DELETE)
    return true
  },
  *closeClass(classId, ownerEpoch, atMs) {
    yield* requireOwner(classId, ownerEpoch)
    yield* queryAll('UPDATE classes SET closed_at_ms = ? WHERE class_id = ? AND closed_at_ms IS NULL', atMs, classId)
  },
  *deleteClass(classId, ownerEpoch) {
    yield* requireOwner(classId, ownerEpoch)
    yield* queryAll('DELETE FROM classes WHERE class_id = ?', classId)
  },
  *append(classId, ownerEpoch, firstSeq, records) {
    yield* requireOpenClass(classId, ownerEpoch)
    const nextSeq = (yield* lastSeqOf(classId)) + 1
    if (firstSeq !== nextSeq) throw storeErrors.sequenceGap(classId, firstSeq, nextSeq)
    const repeated = findDuplicateInput(records)
    if (repeated !== null) throw storeErrors.duplicateInput(classId, repeated.author ?? '', repeated.clientSeq ?? 0)
    const stored = yield {
      text: `INSERT INTO records (class_id, seq, round, cluster, author, client_seq, body) VALUES (?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (class_id, author, client_seq) WHERE author IS NOT NULL AND client_seq IS NOT NULL DO NOTHING RETURNING 1`,
      runs: records.map(({ round, cluster, author, clientSeq, body }, index) => [
        classId,
        firstSeq + index,
        round,
        cluster,
        author,
        clientSeq,
        body,
      ]),
    }
    const duplicate = records.find((_, index) => stored[index]?.length === 0)
    if (duplicate !== undefined)
      throw storeErrors.duplicateInput(classId, duplicate.author ?? '', duplicate.clientSeq ?? 0)
    return { lastSeq: firstSeq + records.length - 1 }
  },
  read(classId, { round, cluster, fromSeq = 0, limit = Number.MAX_SAFE_INTEGER }) {
    const conditions = ['class_id = ?', 'seq >= ?']
    const values: SqlValue[] = [classId, fromSeq]
    if (round !== undefined) {
      conditions.push('round = ?')
      values.push(round)
    }
    if (cluster === null) conditions.push('cluster IS NULL')
    else if (cluster !== undefined) {
      conditions.push('cluster = ?')
      values.push(cluster)
    }
    return queryAll<StoredRecordText>(
      `${SELECT_RECORD} WHERE ${conditions.join(' AND ')} ORDER BY seq LIMIT ?`,
      ...values,
      limit,
    )
  },
  *lastSeq(classId, ownerEpoch) {
    if (ownerEpoch !== null) yield* requireOwner(classId, ownerEpoch)
    if ((yield* queryOne('SELECT 1 FROM classes WHERE class_id = ?', classId)) === null)
      throw storeErrors.unknownClass(classId)
    return yield* lastSeqOf(classId)
  },
  *createRecording({ recordingId, classId, round, cluster, header, startedAtMs }, ownerEpoch) {
    yield* requireOpenClass(classId, ownerEpoch)
    const created = yield* executeWrite(
      `INSERT INTO recordings (recording_id, class_id, round, cluster, header, started_at_ms) VALUES (?, ?, ?, ?, ?, ?)
      ON CONFLICT DO NOTHING RETURNING 1`,
      recordingId,
      classId,
      round,
      cluster,
      header,
      startedAtMs,
    )
    if (!created) throw storeErrors.recordingTaken(recordingId)
  },
  readRecording: recordingId =>
    queryOne<RecordingText>(
      `${SELECT_RECORDING} WHERE recording_id = ? AND class_id IN (SELECT class_id FROM classes WHERE binned_at_ms IS NULL)`,
      recordingId,
    ),
  *readRecorded(recordingId, fromSeq, limit) {
    const recording = yield* queryOne<RecordingText>(`${SELECT_RECORDING} WHERE recording_id = ?`, recordingId)
    if (recording === null) throw storeErrors.unknownRecording(recordingId)
    return yield* queryAll<RawRecord>(
      `SELECT seq, body FROM records
      WHERE class_id = ? AND round = ? AND (cluster IS NULL OR cluster = ?) AND seq >= ? ORDER BY seq LIMIT ?`,
      recording.classId,
      recording.round,
      recording.cluster,
      fromSeq,
      limit,
    )
  },
  *readFacts(recordingId) {
    const row = yield* queryOne<{ facts: Uint8Array | null }>(
      'SELECT facts FROM recordings WHERE recording_id = ?',
      recordingId,
    )
    return row?.facts ?? null
  },
  *listRecordings(classId, places) {
    if (places === null)
      return yield* queryAll<RecordingText>(`${SELECT_RECORDING} WHERE class_id = ? ORDER BY round, cluster`, classId)
    const rows = yield {
      text: `${SELECT_RECORDING} WHERE class_id = ? AND round = ? AND cluster = ?`,
      runs: places.map(({ round, cluster }) => [classId, round, cluster]),
    }
    return rows.flat() as RecordingText[]
  },
  *saveFacts(recordingId, facts) {
    const saved = yield* executeWrite(
      'UPDATE recordings SET facts = ? WHERE recording_id = ? RETURNING 1',
      facts,
      recordingId,
    )
    if (!saved) throw storeErrors.unknownRecording(recordingId)
  },
  *createShare({ shareId, recordingId, names, untilMs }, limit) {
    if ((yield* queryOne('SELECT 1 FROM recordings WHERE recording_id = ?', recordingId)) === null)
      throw storeErrors.unknownRecording(recordingId)
    if (limit !== null) {
      const active = yield* queryAll(
        'SELECT 1 FROM shares WHERE recording_id = ? AND until_ms > ?',
        recordingId,
        limit.nowMs,
      )
      if (active.length >= limit.activeMax) return false
      yield* retentionCalls.extendRetention(limit.classId, untilMs)
    }
    const created = yield* executeWrite(
      'INSERT INTO shares (share_id, recording_id, names, until_ms) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING RETURNING 1',
      shareId,
      recordingId,
      names,
      untilMs,
    )
    if (!created) throw storeErrors.shareTaken()
    return true
  },
  readShare: shareId => queryOne<ShareRow>(`${SELECT_SHARE} WHERE share_id = ?`, shareId),
  listShares: recordingId =>
    queryAll<ShareRow>(`${SELECT_SHARE} WHERE recording_id = ? ORDER BY until_ms, share_id`, recordingId),
  *removeShare(recordingId, shareId) {
    yield* queryAll('DELETE FROM shares WHERE share_id = ? AND recording_id = ?', shareId, recordingId)
  },
  *removeSharesBefore(atMs) {
    yield* queryAll('DELETE FROM shares WHERE until_ms < ?', atMs)
  },
}

/** Returns the SQL program (a generator of statements) that executes a store call. */
export function* sqlProgramOf({
  name,
  args,
  guard,
}: {
  readonly name: StoreCallName
  readonly args: readonly unknown[]
  readonly guard?: KeyGuard
}): SqlProgram<unknown> {
  if (guard !== undefined) yield* requireKey(guard)
  return yield* withStorableText((sqlCalls[name] as (...values: readonly unknown[]) => SqlProgram<unknown>)(...args))
}
