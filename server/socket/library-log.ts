/** Rate limit for library log messages, so that a flood of malformed frames cannot fill the disk with stack traces. */
const LINES_PER_MINUTE = 20
const LINE_LENGTH_MAX = 300
/** Unless NODE_ENV is `production`, Colyseus warns of every request that a room refuses, which is a normal outcome. */
const REFUSAL = /^ServerError \d+: /

type ColyseusLogger = Pick<Console, 'debug' | 'trace' | 'info' | 'warn' | 'error'>

/**
 * Returns a logger for Colyseus that forwards only warnings and errors to `write`, rate-limited and truncated to one
 * line each. `now` returns the wall time in ms.
 */
export function createColyseusLogger(write: (sentence: string) => void, now: () => number): ColyseusLogger {
  let fromMs = -Infinity
  let lines = 0
  const log = (...parts: unknown[]): void => {
    const first = parts.map(String).join(' ').split('\n')[0] ?? ''
    if (REFUSAL.test(first)) return
    if (now() - fromMs >= 60_000) {
      if (lines > LINES_PER_MINUTE) write(`... and ${lines - LINES_PER_MINUTE} more like it.`)
      fromMs = now()
      lines = 0
    }
    lines++
    if (lines > LINES_PER_MINUTE) return
    write(first.slice(0, LINE_LENGTH_MAX))
  }
  const ignore = (): void => {}
  return { debug: ignore, trace: ignore, info: ignore, warn: log, error: log }
}
