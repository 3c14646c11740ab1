import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'

/** The directory of the transcripts. */
export const folder = fileURLToPath(new URL('.', import.meta.url))

/** Returns the file name of the transcript in which a misconception violates an invariant or misses an objective. */
export const nameOf = (mission: string, rules: string, failure: string): string => `${mission}-${rules}-${failure}.txt`

const PLAN = /^plan: seed (\d+), (\d+) nodes, chaos (default|random|none), (\d+) ms(?:, from ([\w-]+))?$/m

/** Parses the options of the round that a transcript describes. */
export function planIn(text: string, rules: string): HeadlessOptions {
  const found = PLAN.exec(text)
  if (found === null) throw new Error('the transcript has no line that starts with "plan:"')
  const chaos = found[3] === 'default' || found[3] === 'none' ? found[3] : 'random'
  return {
    rules,
    seed: Number(found[1]),
    nodes: Number(found[2]),
    chaos,
    durationMs: Number(found[4]),
    ...(found[5] === undefined ? {} : { position: found[5] }),
  }
}

/** Reads the options of the stored round in which a misconception violates an invariant. */
export const planKept = (mission: string, rules: string, invariant: string): HeadlessOptions =>
  planIn(readFileSync(`${folder}${nameOf(mission, rules, invariant)}`, 'utf8'), rules)
