/** Calls that may wait for the disk at once; one more is refused with 'overloaded'. */
export const PENDING_CALLS_MAX = 4_096

/** Characters of JSON (bytes of facts) that may wait for the disk at once. */
export const PENDING_BYTES_MAX = 32 * 1024 * 1024

/** How long SQLite waits for a lock that an outside program, a backup say, holds on the file. */
export const BUSY_TIMEOUT_MS = 2_000

/** How long a connection to PostgreSQL may take to come about. */
export const CONNECT_TIMEOUT_MS = 5_000

/** How long PostgreSQL may take for one statement, waiting for other servers' locks included; then it gives up. */
export const STATEMENT_TIMEOUT_MS = 10_000

/** When no answer has come by then, the line is dead and not the statement slow. */
export const ANSWER_TIMEOUT_MS = 12_000

/**
 * A server that stands still in the middle of a transaction, and so keeps others from its classes, loses it after so
 * long.
 */
export const IDLE_TRANSACTION_TIMEOUT_MS = 3_000

/**
 * Recordings, and then records, of a class that are deleted in one step: rounds that are played wait for the same disk,
 * and have 300 ms to spare.
 */
export const RECORDINGS_TRIMMED = 4
export const RECORDS_TRIMMED = 2_000

/** Records that are read in one step: some 30 KB as a rule, and 2 MB if each is as long as a message may be. */
export const RECORDS_READ = 250

/** What stands for "without end" where a class is kept, in ms since 1970: the last day that a date can name. */
export const WITHOUT_END_MS = 8_640_000_000_000_000
