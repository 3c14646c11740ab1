// The server process: reads its settings from the environment, starts the server, prints its URLs, and shuts down
// gracefully on SIGINT or SIGTERM.

import { LINK_SECRET_FRAGMENT } from '#shared/wire/public-link.ts'
import { reachableAddresses, hasContainerNetwork } from './infra/reachable-addresses.ts'
import { logger } from './infra/logger.ts'
import { describeStartError } from './start-errors.ts'
import { startServer } from './start.ts'
import type { RunningServer, StartOptions } from './start.ts'
import { describeLocalFolder, describeLocation, findVolatileStorage } from './store/location.ts'
import { readSettings, SettingsError } from './settings.ts'

const EXIT_SETTINGS = 2
/** Time limit for a graceful shutdown. */
const SHUTDOWN_TIMEOUT_MS = 10_000

function fail(sentence: string): never {
  process.stderr.write(`${sentence}\n`)
  process.exit(EXIT_SETTINGS)
}

/** Says which data the server uses, so that a start on the wrong folder or database is noticed at once. */
function describeData({ stored, isStoreNew }: RunningServer): string[] {
  const isDefaultFolder = location.databaseUrl === undefined && process.env['NETSPLIT_DATA'] === undefined
  const contents = isStoreNew
    ? 'It is new and empty.'
    : `It holds ${stored === 0 ? 'no' : stored} ${stored === 1 ? 'class' : 'classes'}.`
  return [
    `The data is in ${describeLocation(location)}. ${contents}`,
    isDefaultFolder ? describeLocalFolder(location.folder) : null,
    findVolatileStorage(location),
  ].filter(line => line !== null)
}

function describePublicLink({ publicLink: link, port }: RunningServer, path: string): string[] {
  if (link === null) return []
  return [
    '',
    `The tunnel from ${link.url.origin} must lead to 127.0.0.1:${link.port}.`,
    link.code === null ? 'The public link is closed.' : `The public link is open again for class ${link.code}.`,
    'To give it to a class, open this address, and do not share it:',
    `http://localhost:${port}${path}/instructor${LINK_SECRET_FRAGMENT}${link.secret}`,
  ]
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
  lines.push(...describePublicLink(running, path))
  process.stdout.write(`${lines.join('\n')}\n`)
}

function readSettingsOrExit(): StartOptions {
  try {
    return readSettings()
  } catch (error) {
    if (error instanceof SettingsError) fail(error.message)
    throw error
  }
}

const settings = readSettingsOrExit()
const { host, basePath } = settings
const location = { folder: settings.folder, databaseUrl: settings.databaseUrl }

try {
  const running = await startServer(settings)
  let stopping = false
  const stop = (): void => {
    // One Ctrl-C can arrive twice, because npm forwards it. The time limit ends a shutdown that hangs.
    if (stopping) return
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
  // This comes after the handlers, because a program that waits for the message may send a signal at once.
  printStartupMessage(running, await reachableAddresses(host), basePath)
} catch (error) {
  const sentence = describeStartError(error, settings)
  if (sentence === null) throw error
  fail(sentence)
}
