// Lets each store call be written once for both SQLite and PostgreSQL. A call is a generator that yields statements and
// receives their rows: synchronously in the SQLite worker, asynchronously from PostgreSQL. Statements use the SQL that
// both accept, with `?` placeholders. Each backend also provides `now_ms()`, the store's wall clock in Unix ms.

import type { StoreCallName, StoreCalls } from '../calls.ts'
import { storeErrors } from '../errors.ts'

/**
 * Ends a SELECT that locks its rows and omits those that another transaction has locked. PostgreSQL's backend turns it
 * into the clause. SQLite, which has one writer, reads it as a comment.
 */
export const SKIP_LOCKED = '/* FOR UPDATE SKIP LOCKED */'

/** A value bound to a placeholder. */
export type SqlValue = string | number | Uint8Array | null
/** A statement that is executed once for each parameter list in `runs`. */
interface Statement {
  readonly text: string
  readonly runs: readonly (readonly SqlValue[])[]
}
/**
 * The SQL implementation of one store call: a generator that yields a statement and resumes with the rows of each
 * execution.
 */
export type SqlProgram<T> = Generator<Statement, T, readonly (readonly unknown[])[]>
/** The generator implementations of the calls named by `K`. */
export type SqlCallsOf<K extends StoreCallName> = {
  readonly [N in K]: (...args: Parameters<StoreCalls[N]>) => SqlProgram<ReturnType<StoreCalls[N]>>
}

// Returns all rows of a query. The cast is unchecked: the query names the columns and the schema fixes their types.
export function* queryAll<T>(text: string, ...values: SqlValue[]): SqlProgram<T[]> {
  const [rows = []] = yield { text, runs: [values] }
  return rows as T[]
}
export function* queryOne<T>(text: string, ...values: SqlValue[]): SqlProgram<T | null> {
  return (yield* queryAll<T>(text, ...values))[0] ?? null
}
/** Runs an INSERT, UPDATE or DELETE with a RETURNING clause, and returns whether it changed any row. */
export function* executeWrite(text: string, ...values: SqlValue[]): SqlProgram<boolean> {
  return (yield* queryAll(text, ...values)).length > 0
}

/** Returns false for text with NUL, which PostgreSQL rejects, or with a lone surrogate, which UTF-8 cannot encode. */
export const isStorable = (value: SqlValue): boolean =>
  typeof value !== 'string' || (!value.includes('\0') && !/\p{Surrogate}/u.test(value))

/**
 * Makes both databases treat text that cannot be stored alike, instead of altering it. A lookup of such text, which may
 * be an id from a request, finds nothing. A write throws 'storage-refused'. JSON escapes these characters.
 */
export function* withStorableText<T>(steps: SqlProgram<T>): SqlProgram<T> {
  let step = steps.next()
  while (step.done !== true) {
    const { text, runs } = step.value
    if (runs.every(values => values.every(isStorable))) step = steps.next(yield step.value)
    else if (/^(?:SELECT|DELETE)\b/.test(text))
      step = steps.next(
        yield { text, runs: runs.map(values => values.map(value => (isStorable(value) ? value : null))) },
      )
    else throw storeErrors.storageRefused('its text contains NUL or a lone surrogate')
  }
  return step.value
}
