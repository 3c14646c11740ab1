import { expect, test } from 'vitest'
import { watchReplayInSteps } from '#shared/analysis/watch-replay.ts'
import type { Recording } from '#shared/recording/format.ts'
import { createHeader, createSettings } from '#shared/recording/header.ts'
import { missionOf } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

test('a watcher sees the inputs up to and including endMs, and nothing later', () => {
  const mission = missionOf({ missionId: 'election' })
  const settings = createSettings(mission, 7, 3, 60_000, 'L0', ['student', 'student', 'student'])
  const recording: Recording = {
    header: createHeader(mission, 7, settings, 'Heron', 1),
    entries: [1_000, 2_000, 3_000].map((atMs, seat) => ({
      t: 'input',
      input: { kind: 'act', atMs, seat, action: { kind: 'start-election' } },
    })),
  }
  const facts: Fact[] = []
  runToCompletion(watchReplayInSteps(recording, mission, 2_000, () => ({ onFact: fact => void facts.push(fact) })))
  expect(facts.at(-1)?.atMs).toBe(2_000)
  expect(facts.filter(({ kind }) => kind === 'acted').map(({ atMs }) => atMs)).toEqual([1_000, 2_000])
})
