import type { HeadlessOptions } from '#shared/recording/play-headless.ts'

/** A regression case: a round that once failed or that comes close to failing. Never remove one. */
export interface PinnedRound {
  mission: string
  plan: HeadlessOptions
  reason: string
}

const correctPlan = (seed: number, nodes: number, overrides: Partial<HeadlessOptions> = {}): HeadlessOptions => ({
  seed,
  nodes,
  durationMs: 600_000,
  rules: 'good',
  chaos: 'random',
  ...overrides,
})

/** The seeds depend on the random fault generator. If it changes, they produce different rounds. */
export const pinnedRounds: readonly PinnedRound[] = [
  {
    mission: 'election',
    plan: correctPlan(6300, 3, { level: 'L0' }),
    reason: 'of 10,000 rounds the longest way back to a leader under lease at the slow pace of L0: 90 s',
  },
  {
    mission: 'election',
    plan: correctPlan(8946, 4),
    reason: 'the longest way back at the usual pace: 128 s of split votes',
  },
  {
    mission: 'election',
    plan: correctPlan(3594, 7),
    reason: 'the closest handover of service: the new leader answers 7.0 s after the old one',
  },
]
