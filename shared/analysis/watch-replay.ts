import { faults } from '../faults/index.ts'
import { REPLAY_FACTS_MAX } from '../recording/format.ts'
import type { Recording } from '../recording/format.ts'
import { assert, AssertionFailed } from '../sim/model/assert.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { SimMs } from '../sim/model/types.ts'
import { startRecordedSimulation } from '../recording/header.ts'
import type { Simulation } from '../sim/simulation.ts'

/** Simulated time between yields. */
const SLICE_MS = 1_000

/**
 * Replays a recording up to `endMs` for a watcher that reads the simulation's state as well as its facts, and returns
 * the watcher. Each `next()` covers at most one simulated second. A damaged recording is replayed up to the damage.
 * Inputs after `endMs` are ignored. Like `replay()`, it stops after `REPLAY_FACTS_MAX` facts.
 */
export function* watchReplayInSteps<W extends { onFact(fact: Fact): void; onInstantEnd?(): void }>(
  { header, entries }: Recording,
  mission: MissionModel,
  endMs: SimMs,
  createWatcher: (getSim: () => Simulation) => W,
): Generator<void, W, void> {
  const watcher = createWatcher(() => sim)
  const sink = (fact: Fact): void => {
    assert(fact.n < REPLAY_FACTS_MAX, 'the recording has too many facts')
    watcher.onFact(fact)
  }
  const onInstantEnd = (): void => watcher.onInstantEnd?.()
  const sim: Simulation = startRecordedSimulation({ mission, faults, sink, onInstantEnd, skipDigest: true }, header)
  function* runTo(atMs: SimMs): Generator<void, void, void> {
    while (sim.world.nowMs < atMs && !sim.world.ended) {
      sim.runUntil(Math.min(atMs, sim.world.nowMs + SLICE_MS))
      yield
    }
  }
  try {
    for (const entry of entries)
      if (entry.t === 'input' && entry.input.atMs <= endMs) {
        yield* runTo(entry.input.atMs)
        sim.submit(entry.input)
      }
    yield* runTo(endMs)
  } catch (error) {
    if (!(error instanceof AssertionFailed)) throw error
  }
  return watcher
}
