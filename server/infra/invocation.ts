import { existsSync } from 'node:fs'

/** Whether this is a clone of the repository, where the sources are beside `lib`, and not the installed package. */
export const isClone = import.meta.url.endsWith('.ts') || existsSync(new URL('../server', import.meta.url))

/** How the user starts this program's command line, for messages that suggest a command. */
export const COMMAND = isClone ? 'npm run -s netsplit --' : 'netsplit'

/** Returns the command that starts the server on a port. */
export const commandToServeOn = (port: number): string =>
  `${isClone ? 'npm start --' : 'netsplit serve'} --port ${port}`
