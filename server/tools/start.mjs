// Runs the server for `npm start`. It loads the server's modules while Vite builds the pages in another process.
import { ensureBuilt } from './build.mjs'

await Promise.all([ensureBuilt(), import('../start.ts')])
await import('../main.ts')
