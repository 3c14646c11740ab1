import { resolveUserPath } from '../files.ts'
import { parseOptions, parseInteger } from '../usage.ts'

const serveHelp = `netsplit serve [options]

Serves everything on one port, and prints the addresses to open.

  --port N        the port (PORT, or 2567)
  --host NAME     the address to listen on (HOST, or 0.0.0.0: all of them)
  --data FOLDER   where classes and recordings are stored (NETSPLIT_DATA, or ./data)

DATABASE_URL, such as postgres://USER:PASSWORD@HOST:5432/DATABASE, stores them in PostgreSQL instead, unless --data is given.
LOG_LEVEL (debug, info, warn, error, silent) is the lowest level logged to stderr.
/metrics serves Prometheus metrics, only to requests that carry the token in METRICS_TOKEN.
OPEN_CLASS_KEY, if set, is the key that an instructor needs to open a class.
KEEP_DAYS says how many days after its last use a class is deleted (30), unless its instructor keeps it.

Exit status: 0 stopped by a signal, 2 bad arguments, a port in use, or a folder or database that cannot be used.`

/** Starts the server, which runs until a signal stops it. Options override environment variables. */
export async function runServe(args: readonly string[]): Promise<{ lines: string[]; status: 0 } | null> {
  const { values } = parseOptions(
    args,
    {
      port: { type: 'string' },
      host: { type: 'string' },
      data: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    },
    0,
  )
  if (values.help === true) return { lines: [serveHelp], status: 0 }
  if (values.port !== undefined) process.env['PORT'] = String(parseInteger('port', values.port, 0, 65_535))
  if (values.host !== undefined) process.env['HOST'] = values.host
  if (values.data !== undefined) {
    process.env['NETSPLIT_DATA'] = resolveUserPath(values.data)
    delete process.env['DATABASE_URL']
  }
  // Importing the entry point starts the server. It reads its settings from the environment and handles its own exit.
  await import('../../main.ts')
  return null
}
