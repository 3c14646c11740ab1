import { expect, test } from 'vitest'
import { watchReplayInSteps } from '#shared/analysis/watch-replay.ts'
import { REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { missionOf } from '#shared/missions/index.ts'

/** Returns the facts that a watcher sees until `endMs`, if the nodes take turns to start elections at `timesMs`. */
function watchElections(timesMs: number[], endMs: number): Fact[] {
  const mission = missionOf({ missionId: 'election' })
  const settings = createSettings(mission, 7, 3, 60_000, 'L0', ['student', 'student', 'student'])
  const recording: Recording = {
    header: createHeader(mission, 7, settings, 'Heron', 1),
    entries: timesMs.map((atMs, index) => ({
      t: 'input',
      input: { kind: 'act', atMs, seat: index % 3, action: { kind: 'start-election' } },
    })),
  }
  const facts: Fact[] = []
  runToCompletion(watchReplayInSteps(recording, mission, endMs, () => ({ onFact: fact => void facts.push(fact) })))
  return facts
}

test('a watcher sees the inputs up to and including endMs, and nothing later', () => {
  const facts = watchElections([1_000, 2_000, 3_000], 2_000)
  expect(facts.at(-1)?.atMs).toBe(2_000)
  expect(facts.filter(({ kind }) => kind === 'acted').map(({ atMs }) => atMs)).toEqual([1_000, 2_000])
})

test('a watcher sees no more facts than a replay holds, even if all inputs have the same time', () => {
  const timesMs = Array.from({ length: REPLAY_FACTS_MAX + 1 }, () => 1_000)
  expect(watchElections(timesMs, 1_000).length).toBe(REPLAY_FACTS_MAX)
})
