// The server's entry point. Enables Node's compile cache before loading the program, which halves the time of a
// restart. The server also starts if the cache is not writable. The cache is flushed as soon as the server is up,
// because a killed process cannot flush it on exit.

import { enableCompileCache, flushCompileCache } from 'node:module'
import { fileURLToPath } from 'node:url'

enableCompileCache(fileURLToPath(new URL('../node_modules/.cache/netsplit', import.meta.url)))
await import('./program.ts')
flushCompileCache()
