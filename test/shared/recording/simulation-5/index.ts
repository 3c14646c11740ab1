import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

/**
 * Recordings from simulation version 5, which stored refusals as text. In `eager`, bots violated invariants. In
 * `refused-in-spanish`, two actions of a student who played in Spanish were refused; its cached facts are included.
 */
const readGzipped = (name: string): string => gunzipSync(readFileSync(new URL(name, import.meta.url))).toString('utf8')

export const eager = readGzipped('eager.jsonl.gz')
export const refusedInSpanish = readGzipped('refused-in-spanish.jsonl.gz')
export const cachedFactsInSpanish = readGzipped('refused-in-spanish.facts.json.gz')
