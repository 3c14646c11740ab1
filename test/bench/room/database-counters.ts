import type { DatabaseServer } from '../../server/store/database.ts'

const SELECT_COUNTERS = `SELECT (SELECT count(*) FROM records) AS "log records",
  (SELECT xact_commit FROM pg_stat_database WHERE datname = current_database()) AS commits,
  pg_total_relation_size('records') AS "bytes of table and indexes",
  pg_current_wal_lsn() - '0/0' AS "bytes of write-ahead log"`

/** Returns what the database has written since it was created, by name. */
export async function readDatabaseCounters(database: DatabaseServer): Promise<Map<string, number>> {
  const [row = {}] = await database.query(SELECT_COUNTERS)
  return new Map(Object.entries(row).map(([name, count]) => [name, Number(count)]))
}
