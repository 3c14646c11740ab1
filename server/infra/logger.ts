// The server's logger. It writes one JSON object per line to stderr, or readable text if stderr is a terminal.
// `LOG_LEVEL` sets the minimum level: debug, info, warn, error or silent. Secrets are redacted from every line.

import pino from 'pino'

/** The structured fields of a log line. Never add a field for a name, a secret or any text that a student wrote. */
export interface LogFields {
  /** The class code. It is not secret: the projector view shows it. */
  class?: string
  /** Zero-based, as in a recording. */
  cluster?: number
  /** Zero-based, as in a recording. */
  seat?: number
  round?: number
  /** The address that the request came from. A whole school may share one. */
  network?: string
  err?: unknown
}

type LogMethod = (fields: LogFields, sentence: string) => void
export interface Logger {
  readonly debug: LogMethod
  readonly info: LogMethod
  readonly warn: LogMethod
  readonly error: LogMethod
}

const LEVELS: readonly string[] = ['debug', 'info', 'warn', 'error', 'silent']
const REDACTED = '[hidden]'
/** Fields that are redacted if they are logged by mistake, at the top level or one level down. */
const SECRET_FIELDS = [
  'secret',
  'token',
  'key',
  'keys',
  'name',
  'names',
  'password',
  'authorization',
  'cookie',
  'body',
].flatMap(field => [field, `*.${field}`])
/** Matches a secret key, a student's token or a recording id. Each is, or ends with, 24 base64url characters. */
const SECRET_PATTERN = /(?<![\w-])[\w-]{24}(?![\w-])/g
/** Matches the credentials in a URL, such as the database's. */
const CREDENTIALS_PATTERN = /:\/\/[^/@\s"]*@/g
const STACK_LENGTH_MAX = 4_000

/**
 * A JSON reviver that redacts secrets in strings. It works on decoded strings, because in JSON text the `n` of an
 * escaped line break would merge with a key that follows it and prevent the match.
 */
const redactSecrets = (_field: string, value: unknown): unknown =>
  typeof value === 'string'
    ? value.replace(SECRET_PATTERN, REDACTED).replace(CREDENTIALS_PATTERN, `://${REDACTED}@`)
    : value

/** Creates a logger with the given minimum level. `write` receives complete lines of JSON. */
export function createLogger(write: (line: string) => void, level: string): Logger {
  return pino(
    {
      level,
      base: null,
      timestamp: pino.stdTimeFunctions.isoTime,
      redact: { paths: SECRET_FIELDS, censor: REDACTED },
      formatters: { level: label => ({ level: label }) },
      // Log only an error's stack or message. Its other properties may hold data such as a request body.
      serializers: {
        err: (error: unknown) =>
          error instanceof Error ? (error.stack ?? error.message).slice(0, STACK_LENGTH_MAX) : String(error),
      },
    },
    { write: line => write(`${JSON.stringify(JSON.parse(line, redactSecrets))}\n`) },
  )
}

/** Formats a JSON log line for a terminal: time, level, fields, message. */
export function formatForTerminal(line: string): string {
  const { level, time, msg, err, ...fields } = JSON.parse(line) as {
    level: string
    time: string
    msg: string
    err?: string
  } & LogFields
  const fieldsText = Object.entries(fields)
    .map(([field, value]) => `${field} ${String(value)}`)
    .join(', ')
  return `${time.slice(11, 19)} ${level.padEnd(5)} ${fieldsText === '' ? '' : `${fieldsText}: `}${msg}${err === undefined ? '' : `\n${err}`}\n`
}

const isTerminal = process.stderr.isTTY
const requestedLevel = process.env['LOG_LEVEL'] ?? ''

/** The process's logger. On a terminal the default level is warn, so that joins and leaves do not flood it. */
export const logger = createLogger(
  line => {
    process.stderr.write(isTerminal ? formatForTerminal(line) : line)
  },
  LEVELS.includes(requestedLevel) ? requestedLevel : isTerminal ? 'warn' : 'info',
)
