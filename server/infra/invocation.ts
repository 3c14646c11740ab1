/** A clone runs the TypeScript sources, and the npm package runs compiled files. */
const isClone = import.meta.url.endsWith('.ts')

/** How the user starts this program's command line, for messages that suggest a command. */
export const COMMAND = isClone ? 'npm run -s netsplit --' : 'netsplit'

/** Returns the command that starts the server on a port. */
export const commandToServeOn = (port: number): string =>
  isClone ? `PORT=${port} npm start` : `${COMMAND} serve --port ${port}`
