import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

/**
 * Recordings from simulation version 5, which stored refusals as text. In `eager`, bots violated invariants. In
 * `refused-in-spanish`, two actions of a student who played in Spanish were refused; its cached facts are included.
 */
const textOf = (name: string): string => gunzipSync(readFileSync(new URL(name, import.meta.url))).toString('utf8')

export const eager = textOf('eager.jsonl.gz')
export const refusedInSpanish = textOf('refused-in-spanish.jsonl.gz')
export const cachedFactsInSpanish = textOf('refused-in-spanish.facts.json.gz')
