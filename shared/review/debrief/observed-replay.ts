import { faultRegistry as faults } from '../../faults/index.ts'
import { startRecordedSimulation } from '../../recording/header.ts'
import { recordingEndMs, inputsOf } from '../../recording/format.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Recording } from '../../recording/format.ts'
import type { MissionModel } from '../../sim/model/mission-model.ts'
import type { SimMs } from '../../sim/model/types.ts'
import type { Simulation } from '../../sim/simulation.ts'

/** Maximum number of regular samples in a round. They are at least a second apart. */
const SAMPLES_MAX = 300

/** Observes a replay: each fact, the end of each instant, and the world between events at each sample time. */
export interface ReplayObserver {
  onFact?(fact: Fact, sim: Simulation): void
  onInstantEnd?(sim: Simulation): void
  onSample?(sim: Simulation): void
  extraSampleTimesMs?: readonly SimMs[]
}

/** Replays a recording made by this version, with a final sample at its end. Each `next()` runs to the next sample. */
export function* replayWithObservers(
  mission: MissionModel,
  recording: Recording,
  observers: readonly ReplayObserver[],
): Generator<void, void, void> {
  const inputs = inputsOf(recording)
  const endMs = recordingEndMs(recording)
  const intervalMs = Math.max(1_000, Math.ceil(endMs / SAMPLES_MAX))
  const times = new Set([
    ...Array.from({ length: Math.ceil(endMs / intervalMs) }, (_, n) => n * intervalMs),
    ...observers.flatMap(({ extraSampleTimesMs = [] }) => extraSampleTimesMs.filter(ms => ms >= 0 && ms < endMs)),
    endMs,
  ])
  const sink = (fact: Fact): void => {
    for (const observer of observers) observer.onFact?.(fact, sim)
  }
  const onInstantEnd = (): void => {
    for (const observer of observers) observer.onInstantEnd?.(sim)
  }
  const sim: Simulation = startRecordedSimulation(
    { mission, faults, sink, onInstantEnd, skipDigest: true },
    recording.header,
  )
  let next = 0
  for (const atMs of [...times].toSorted((a, b) => a - b)) {
    for (let input = inputs[next]; input !== undefined && input.atMs <= atMs; input = inputs[++next]) sim.submit(input)
    sim.runUntil(atMs)
    for (const observer of observers) observer.onSample?.(sim)
    yield
  }
}
