export const MB = 1_000_000

/** The limit on the total storage of all classes, unless STORAGE_MAX_MB sets another. */
export const DEFAULT_STORAGE_BYTES_MAX = 5_000 * MB

/** Storage overhead of a row: its small columns and its entries in indexes. */
export const ROW_BYTES = 100

/** Maximum number of pending store calls. Further calls reject with 'overloaded'. */
export const PENDING_CALLS_MAX = 4_096

/** Maximum total size of the pending calls, in characters of JSON or bytes of compressed facts. */
export const PENDING_BYTES_MAX = 32 * 1024 * 1024

/** How long SQLite waits for a file lock held by another program, such as a backup. */
export const BUSY_TIMEOUT_MS = 2_000

/**
 * Batch sizes for deleting a class: first its recordings, then its records. Running rounds share the disk and tolerate
 * a delay of about 300 ms.
 */
export const RECORDINGS_PER_DELETE = 4
export const RECORDS_PER_DELETE = 2_000

/** Batch size for reading records: typically 30 KB, or 2 MB if every record has the maximum message size. */
export const RECORDS_PER_READ = 250

/** The retention date that means "forever": the largest time that a `Date` can represent, in Unix ms. */
export const FOREVER_MS = 8_640_000_000_000_000
