import type { CallName, Calls } from '../calls.ts'

/**
 * What the store's calls do, once for SQLite and PostgreSQL. A call is a generator: it yields a statement and is handed
 * the rows, at once by SQLite's worker and later by a connection to PostgreSQL. The statements are of the SQL that both
 * understand, with `?` for each value and `now_ms()`, which each has to know: the wall clock of the store, in ms since
 * 1970. Leases go by that clock alone, whatever the servers' own say.
 */
export type Value = string | number | Uint8Array | null
/** One statement, to be run once for each list of values. */
interface Statement {
  readonly text: string
  readonly runs: readonly (readonly Value[])[]
}
/** Goes on with the rows that each run gave. */
export type Steps<T> = Generator<Statement, T, readonly (readonly unknown[])[]>
/** Some of the store's calls, as steps. */
export type SqlCallsOf<K extends CallName> = {
  readonly [N in K]: (...args: Parameters<Calls[N]>) => Steps<ReturnType<Calls[N]>>
}

// The columns are named by the queries and typed by the tables, so these rows are what they are said to be.
export function* all<T>(text: string, ...values: Value[]): Steps<T[]> {
  const [rows = []] = yield { text, runs: [values] }
  return rows as T[]
}
export function* one<T>(text: string, ...values: Value[]): Steps<T | null> {
  return (yield* all<T>(text, ...values))[0] ?? null
}
/** For a statement that returns the rows it changed: whether there were any. */
export function* changes(text: string, ...values: Value[]): Steps<boolean> {
  return (yield* all(text, ...values)).length > 0
}
