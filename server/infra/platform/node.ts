// Everything that `server/class` and `server/round` need from Node. They import it as `#platform`, which a build for
// the browser resolves to `browser.ts`, so that the demo class can run the same code in a Web Worker.

import { buffer } from 'node:stream/consumers'
import { pipeline } from 'node:stream/promises'
import { setTimeout } from 'node:timers/promises'
import { getHeapStatistics } from 'node:v8'
import { createGzip } from 'node:zlib'

export { setImmediate as nextTurn } from 'node:timers/promises'
export { isDeepStrictEqual } from 'node:util'
export { missions } from '#shared/missions/index.ts'
export { logger } from '../logger.ts'
export { inputsCounter } from '../metrics.ts'
export { deriveKeys, hashSecret, matchesHash, newSeatToken, newSecret, newSeed, studentIdOf } from '../secrets.ts'

/** Makes sure that `missions` has a mission, if it exists. Node has them all from the start. */
export const loadMission = (_id: string): Promise<void> => Promise.resolve()

/** Resolves after `ms`, without keeping the process alive. */
export const sleep = (ms: number): Promise<void> => setTimeout(ms, undefined, { ref: false })

/** Lets the process exit although `timer` is pending, and returns it. */
export const unref = (timer: NodeJS.Timeout): NodeJS.Timeout => timer.unref()

/** Returns the length of a text in UTF-8. */
export const byteLength = (text: string): number => Buffer.byteLength(text)

export const heapBytesMax = (): number => getHeapStatistics().heap_size_limit

/** Joins the chunks of a text and compresses it with gzip. */
export const gzip = (chunks: AsyncIterable<string>): Promise<Uint8Array> => pipeline(chunks, createGzip(), buffer)
