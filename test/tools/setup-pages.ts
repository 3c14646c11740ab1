import { ensureBuilt } from '#server/tools/build.mjs'

/** Vitest global setup: builds the pages once, so that two workers never build into the same directory. */
export default ensureBuilt
