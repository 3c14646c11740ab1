import { describe, expect, test } from 'vitest'
import { watchReplayInSteps } from '#shared/analysis/watch-replay.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

const mission = missions['heartbeat']!
const header = createHeader(mission, 1, createSettings(mission, 1, 3, 60_000, 'L2', ['bot', 'bot', 'bot']), 'Test', 1)

/** Replays a change of seat at each of the times, and returns the times that the watcher saw. */
function replay(timesMs: number[], endMs: number) {
  const entries: Recording['entries'] = timesMs.map((atMs, seat) => ({
    t: 'input',
    input: { kind: 'seat', atMs, seat, playedBy: 'student' },
  }))
  const facts: Fact[] = []
  const steps = [
    ...watchReplayInSteps({ header, entries }, mission, endMs, () => ({ onFact: fact => void facts.push(fact) })),
  ]
  return {
    stepCount: steps.length,
    seenMs: facts.filter(({ kind }) => kind === 'seat-changed').map(({ atMs }) => atMs),
  }
}

describe('watchReplayInSteps', () => {
  test('covers at most a second in each step', () => expect(replay([], 3_001).stepCount).toBe(4))

  test('ignores the inputs after its end', () => expect(replay([100, 101], 100).seenMs).toEqual([100]))

  test('replays a damaged recording up to the damage', () => expect(replay([100, 50, 200], 300).seenMs).toEqual([100]))
})
