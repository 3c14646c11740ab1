// The server process: reads its settings from the environment, starts the server, prints its URLs, and shuts down
// gracefully on SIGINT or SIGTERM.

import { OPEN_CLASS_KEY_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { reachableAddresses, hasContainerNetwork } from './infra/reachable-addresses.ts'
import { commandToServeOn } from './infra/invocation.ts'
import { logger } from './infra/logger.ts'
import { parseTrustedProxies } from './infra/proxies.ts'
import { RETENTION_DAYS_MAX, DEFAULT_RETENTION_DAYS } from './ownership/retention.ts'
import { startServer } from './start.ts'
import type { RunningServer, StartOptions } from './start.ts'
import { describeLocalFolder } from './store/default-folder.ts'
import { describeLocation, findVolatileStorage, locationFromEnvironment } from './store/location.ts'
import { StoreError } from './store/types.ts'
import { isReservedPath } from './http/site/pages.ts'
import { isTimeoutScaleValid, TIMEOUT_SCALE_RANGE } from './infra/timeouts.ts'

const EXIT_SETTINGS = 2
const PORT_MAX = 65_535
/** Time limit for a graceful shutdown. */
const SHUTDOWN_TIMEOUT_MS = 10_000
const MISSING_CLASSES_HINT =
  'If you expected classes here, stop the server. Name their "data" folder with --data or NETSPLIT_DATA, or check DATABASE_URL.'

function fail(sentence: string): never {
  process.stderr.write(`${sentence}\n`)
  process.exit(EXIT_SETTINGS)
}

function parsePort(text: string): number {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : NaN
  if (!(port <= PORT_MAX)) fail(`PORT must be a whole number from 0 to ${PORT_MAX}, not "${text.slice(0, 40)}".`)
  return port
}

/** Parses REDIS_URL and SERVER_NAME. No error quotes the URL, because it may hold a password. */
function parseCluster(redisUrl = '', serverName = ''): StartOptions['cluster'] {
  if (redisUrl === '') return undefined
  if (!/^rediss?:$/.test(URL.parse(redisUrl)?.protocol ?? ''))
    fail('REDIS_URL must read redis://HOST:6379, or redis://:PASSWORD@HOST:6379. With TLS, it begins with rediss://.')
  if (location.databaseUrl === undefined)
    fail('REDIS_URL needs DATABASE_URL, because several servers share their classes through PostgreSQL.')
  if (!/^[a-z\d][a-z\d-]{0,29}$/.test(serverName))
    fail(
      `With REDIS_URL, SERVER_NAME must be up to 30 lowercase letters, digits and hyphens, such as "one", not "${serverName.slice(0, 40)}". The reverse proxy must route /servers/NAME/ to this server.`,
    )
  return { redisUrl, serverName }
}

function parseProxies(text = ''): string | undefined {
  if (text === '') return undefined
  try {
    parseTrustedProxies(text)
  } catch {
    fail(
      `TRUSTED_PROXIES must be addresses, networks such as 10.0.0.0/8, or the words loopback, linklocal and uniquelocal, with commas between them, not "${text.slice(0, 80)}".`,
    )
  }
  return text
}

/** Parses BASE_PATH. `netsplit`, `/netsplit` and `/netsplit/` are equivalent. */
function parseBasePath(text = ''): string | undefined {
  const path = `/${text.replace(/^\/|\/$/g, '')}`
  if (path === '/') return undefined
  if (!/^(?:\/[\w~][\w~.-]*)+$/.test(path))
    fail(`BASE_PATH must be a path of letters and digits, such as /netsplit, not "${text.slice(0, 80)}".`)
  if (isReservedPath(path))
    fail(`BASE_PATH cannot be ${path}: Netsplit has that path itself. Take another, such as /netsplit.`)
  return path
}

function parseRetentionDays(text: string): number {
  const days = /^\d{1,5}$/.test(text) ? Number(text) : NaN
  if (!(days >= 1 && days <= RETENTION_DAYS_MAX))
    fail(`KEEP_DAYS must be a whole number of days from 1 to ${RETENTION_DAYS_MAX}, not "${text.slice(0, 40)}".`)
  return days
}

/** Parses OPEN_CLASS_KEY. The error does not quote it, because it is a secret. */
function parseOpenClassKey(text = ''): string | undefined {
  if (text === '') return undefined
  if (text.trim() === '' || text.length > OPEN_CLASS_KEY_LENGTH_MAX)
    fail(`OPEN_CLASS_KEY must have 1 to ${OPEN_CLASS_KEY_LENGTH_MAX} characters, and not only spaces.`)
  return text.trim()
}

/** Says which data the server uses, so that a start on the wrong folder or database is noticed at once. */
function describeData({ stored, isStoreNew }: RunningServer): string[] {
  const isDefaultFolder = location.databaseUrl === undefined && process.env['NETSPLIT_DATA'] === undefined
  const contents = isStoreNew
    ? 'It is new and empty.'
    : `It holds ${stored === 0 ? 'no' : stored} ${stored === 1 ? 'class' : 'classes'}.`
  return [
    `The data is in ${describeLocation(location)}. ${contents}`,
    stored === 0 ? MISSING_CLASSES_HINT : null,
    isDefaultFolder ? describeLocalFolder(location.folder) : null,
    findVolatileStorage(location),
  ].filter(line => line !== null)
}

function describeStartError(error: unknown, port: number, host: string): string | null {
  // The class of a `RedisError` is loaded only in a cluster.
  if (error instanceof StoreError || (error instanceof Error && error.name === 'RedisError')) return error.message
  const code = error instanceof Error && 'code' in error ? error.code : null
  switch (code) {
    case 'EADDRINUSE':
      return `Port ${port} is in use. Stop the other program, or choose another port: ${commandToServeOn(port + 1)}`
    case 'EACCES':
      return `Port ${port} may not be used by this account. Choose one above 1023: ${commandToServeOn(2567)}`
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return `This machine has no address "${host}". HOST=0.0.0.0 listens on all of them.`
    default:
      return null
  }
}

function printStartupMessage(running: RunningServer, addresses: readonly string[], path = ''): void {
  const lines = [`Netsplit is ready on this machine:   http://localhost:${running.port}${path}/`]
  if (hasContainerNetwork())
    lines.push('This is a container. Students open the address of its host machine, at the port that you published.')
  else
    for (const reachable of addresses)
      lines.push(`Students on the same network open:   http://${reachable}:${running.port}${path}/`)
  lines.push(...describeData(running))
  if (running.restored > 0)
    lines.push(running.restored === 1 ? 'One class was restored.' : `${running.restored} classes were restored.`)
  if (running.clockWarning !== null) lines.push(running.clockWarning)
  process.stdout.write(`${lines.join('\n')}\n`)
}

const port = parsePort(process.env['PORT'] ?? '2567')
const host = process.env['HOST'] ?? '0.0.0.0'
// An empty value means unset, because Compose files cannot omit a variable conditionally.
const trustedProxies = parseProxies(process.env['TRUSTED_PROXIES'])
const retentionDays = parseRetentionDays(process.env['KEEP_DAYS'] || String(DEFAULT_RETENTION_DAYS))
const basePath = parseBasePath(process.env['BASE_PATH'])
const openClassKey = parseOpenClassKey(process.env['OPEN_CLASS_KEY'])
const location = locationFromEnvironment()
const cluster = parseCluster(process.env['REDIS_URL'], process.env['SERVER_NAME'])
if (!isTimeoutScaleValid)
  fail(`TIMEOUT_SCALE must be a number from ${TIMEOUT_SCALE_RANGE.min} to ${TIMEOUT_SCALE_RANGE.max}.`)

try {
  const running = await startServer({
    port,
    host,
    ...location,
    openClassKey,
    cluster,
    trustedProxies,
    retentionDays,
    basePath,
  })
  printStartupMessage(running, await reachableAddresses(host), basePath)
  let stopping = false
  const stop = (): void => {
    // A second signal exits immediately.
    if (stopping) process.exit(1)
    stopping = true
    setTimeout(() => process.exit(1), SHUTDOWN_TIMEOUT_MS).unref()
    running.close().then(
      () => process.exit(0),
      (error: unknown) => {
        logger.error({ err: error }, 'Netsplit did not shut down cleanly.')
        process.exit(1)
      },
    )
  }
  process.on('SIGINT', stop)
  process.on('SIGTERM', stop)
} catch (error) {
  const sentence = describeStartError(error, port, host)
  if (sentence === null) throw error
  fail(sentence)
}
