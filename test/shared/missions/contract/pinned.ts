import type { HeadlessOptions } from '#shared/recording/play-headless.ts'

/** A regression case: a round that once failed or that comes close to failing. Never remove one. */
export interface Pinned {
  mission: string
  plan: HeadlessOptions
  why: string
}

const good = (seed: number, nodes: number, change: Partial<HeadlessOptions> = {}): HeadlessOptions => ({
  seed,
  nodes,
  durationMs: 600_000,
  rules: 'good',
  chaos: 'random',
  ...change,
})

/** The seeds depend on the random fault generator. If it changes, they produce different rounds. */
export const pinned: readonly Pinned[] = [
  {
    mission: 'election',
    plan: good(6300, 3, { level: 'L0' }),
    why: 'of 10,000 rounds the longest way back to a leader under lease at the slow pace of L0: 90 s',
  },
  { mission: 'election', plan: good(8946, 4), why: 'the longest way back at the usual pace: 128 s of split votes' },
  {
    mission: 'election',
    plan: good(3594, 7),
    why: 'the closest handover of service: the new leader answers 7.0 s after the old one',
  },
]
