import type { RoundResult } from '#shared/sim/model/results.ts'
import { FaultEffects } from '#shared/analysis/fault-effects.ts'
import type { ExposedCounts } from '#shared/analysis/fault-effects.ts'
import { testBlameInSteps } from '#shared/analysis/incidents/blame-test.ts'
import { isHarmful } from '#shared/analysis/incidents/ranking.ts'
import { watchResult } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { watchReplayInSteps } from '#shared/analysis/watch-replay.ts'
import { LaneRecorder } from '#shared/review/lanes.ts'
import type { NodeLane } from '#shared/review/lanes.ts'
import { RoundMoments } from '#shared/review/moments/moments.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import type { ReplayCursor } from '#shared/recording/cursor.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { createClusterObserver } from '../cluster/observer.ts'
import type { ClusterObserver } from '../cluster/observer.ts'

/** A replayed round that can be inspected at any time. */
export interface ReplayRound {
  replayed: ReplayResult
  mission: Mission
  observer: ClusterObserver
  cursor: ReplayCursor
  /** These four are null for an earlier round, which has only its facts. */
  result: RoundResult | null
  evaluation: ResultWatcher | null
  moments: RoundMoments | null
  lanes: readonly NodeLane[] | null
  faultEffects: FaultEffects
  /** Empty for an earlier round. */
  exposed: ExposedCounts
  endMs: SimMs
}

/** Facts processed between two yields, so that the page stays responsive. */
const FACTS_PER_SLICE = 2_000

/** Computes a round's result and reads its lanes, in one pass. */
const evaluateInSteps = ({ recording, mission, endMs }: ReplayResult) =>
  watchReplayInSteps(recording, mission, endMs, getSim => {
    const results = watchResult(mission, recording.header, getSim, { retainsCards: true })
    const recorder = new LaneRecorder(mission, getSim)
    function onFact(fact: Fact): void {
      results.onFact(fact)
      recorder.onFact(fact)
    }
    return { results, recorder, onFact, onInstantEnd: () => recorder.onInstantEnd() }
  })

/** Builds a round from a replayed recording, yielding after every slice of facts. */
export function* buildReplayRound(replayed: ReplayResult): Generator<void, ReplayRound, void> {
  const { header } = replayed.recording
  const { mission } = replayed
  const observer = createClusterObserver(header.nodes, mission, Infinity, header.settings.clockOffsetsMs)
  const faultEffects = new FaultEffects(mission, header.nodes, header.seed)
  for (let offset = 0; offset < replayed.facts.length; offset += FACTS_PER_SLICE) {
    const facts = replayed.facts.slice(offset, offset + FACTS_PER_SLICE)
    observer.add(facts)
    for (const fact of facts) faultEffects.onFact(fact)
    yield
  }
  const watcher = replayed.version === 'other' ? null : yield* evaluateInSteps(replayed)
  const results = watcher?.results ?? null
  if (results !== null) yield* testBlameInSteps({ ...replayed, results })
  const exposed =
    results === null ? {} : yield* results.incidents.countExposedInSteps(outline => isHarmful(mission, outline))
  return {
    replayed,
    faultEffects,
    exposed,
    result: results?.result() ?? null,
    evaluation: results,
    mission,
    observer,
    moments: results && new RoundMoments(replayed, results),
    cursor: createReplayCursor(replayed),
    endMs: replayed.endMs,
    lanes: watcher?.recorder.lanes() ?? null,
  }
}

/** Returns the index of the last fact at or before `ms`, or -1, by binary search. */
export function factIndexAt(facts: readonly Fact[], ms: SimMs): number {
  let low = 0
  let high = facts.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((facts[middle]?.atMs ?? Infinity) <= ms) low = middle + 1
    else high = middle
  }
  return low - 1
}
