// Selects the one moment of a round that the whole class discusses. It identifies no cluster or student.

import type { ClusterOutcome } from '../analysis/pick-replay.ts'
import type { RootCause } from '../sim/model/results.ts'
import { computeResultInSteps } from '../analysis/stars.ts'
import { recordingEndMs } from '../recording/format.ts'
import type { Fact, FactKind } from '../sim/model/facts.ts'
import type { NodeId, MissionTypes, SimMs } from '../sim/model/types.ts'
import type { Recording } from '../recording/format.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { BeliefSnapshot } from './belief-snapshot.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { ClusterMap } from './truth.ts'
import { fail } from '../sim/model/assert.ts'
import { clusterMapOf } from './truth.ts'
import { replayWithObservers } from './observed-replay.ts'
import { watchLeaderless } from '../chaos/leaderless.ts'
import { watchBeliefs } from './belief-snapshot.ts'
import { pickReplay } from '../analysis/pick-replay.ts'

/** A message involved in the moment, and the time at which it mattered. */
interface Arrow {
  from: NodeId
  to: NodeId
  body: MissionTypes['message']
  atMs: SimMs
}
const ARROWS_MAX = 6

export type Highlight = { map: ClusterMap } & (
  | { why: 'violation'; cause: RootCause; arrows: readonly Arrow[]; witness: readonly Fact[] }
  | { why: 'leaderless'; fromMs: SimMs; forMs: number; sent: number; unserved: number }
  /** No violation and no leaderless period: the node whose beliefs were furthest from the truth. */
  | { why: 'blind'; node: NodeId; snapshot: BeliefSnapshot }
)

function* mapAt(mission: Mission, recording: Recording, atMs: SimMs): Generator<void, ClusterMap, void> {
  const maps: ClusterMap[] = []
  const sample = (sim: Simulation): void => {
    if (sim.world.nowMs === atMs) maps.push(clusterMapOf(mission, sim))
  }
  yield* replayWithObservers(mission, recording, [{ extraSampleTimesMs: [atMs], onSample: sample }])
  return maps[0] ?? fail(`the round has no moment ${atMs}`)
}

function* factsOf(mission: Mission, recording: Recording): Generator<void, Fact[], void> {
  const facts: Fact[] = []
  yield* replayWithObservers(mission, recording, [{ onFact: fact => facts.push(fact) }])
  return facts
}

/**
 * Returns arrows for the messages in a witness (the facts that prove a violation), with only the last for each pair of
 * nodes.
 */
function arrowsOf(witness: readonly Fact[], facts: readonly Fact[]): Arrow[] {
  const timesMs = new Map(witness.flatMap(fact => ('message' in fact ? [[fact.message, fact.atMs]] : [])))
  const arrows = facts.flatMap(fact =>
    fact.kind === 'sent' && timesMs.has(fact.message)
      ? [{ from: fact.node, to: fact.to, body: fact.body, atMs: timesMs.get(fact.message) ?? fact.atMs }]
      : [],
  )
  return [...new Map(arrows.map(arrow => [[arrow.from, arrow.to].toSorted().join(), arrow])).values()].slice(
    -ARROWS_MAX,
  )
}

function* findWorstBelief(mission: Mission, recording: Recording): Generator<void, Highlight | null, void> {
  const watchers = recording.header.nodes.map((node, seat) => ({
    node,
    ...watchBeliefs(mission, seat, recordingEndMs(recording)),
  }))
  yield* replayWithObservers(mission, recording, watchers)
  const [first] = watchers
    .map(({ node, result }) => ({ node, snapshot: result().worst ?? result().last }))
    .toSorted((a, b) => (b.snapshot.error?.weight ?? 0) - (a.snapshot.error?.weight ?? 0))
  return first === undefined ? null : { why: 'blind', map: first.snapshot, ...first }
}

/**
 * Finds the highlight in the recordings of all clusters: the earliest root cause, else the longest period without a
 * leader, else the greatest belief error in the first cluster. Returns null if there are no recordings.
 */
export function* findHighlightInSteps(
  mission: Mission,
  recordings: readonly Recording[],
): Generator<void, Highlight | null, void> {
  const outcomes: ClusterOutcome[] = []
  for (const [cluster, recording] of recordings.entries()) {
    const facts = yield* factsOf(mission, recording)
    const leaderless = watchLeaderless(mission)
    for (const fact of facts) leaderless.observe(fact)
    outcomes.push({
      cluster,
      // Tracing needs a slower replay, which most clusters can skip.
      causes: facts.some(({ kind }) => kind === 'violated')
        ? (yield* computeResultInSteps(recording, mission)).causes()
        : [],
      leaderless: leaderless.longest(recordingEndMs(recording)),
    })
  }
  const pick = pickReplay(outcomes)
  const recording = recordings[pick?.cluster ?? 0]
  if (recording === undefined) return null
  if (pick === null) return yield* findWorstBelief(mission, recording)
  const facts = yield* factsOf(mission, recording)
  if (pick.why === 'leaderless') {
    const { atMs: fromMs, forMs } = pick
    const count = (kind: FactKind): number =>
      facts.filter(fact => fact.kind === kind && fact.atMs >= fromMs && fact.atMs < fromMs + forMs).length
    return {
      why: 'leaderless',
      fromMs,
      forMs,
      sent: count('sent'),
      unserved: count('expired') + count('unreachable'),
      map: yield* mapAt(mission, recording, fromMs + Math.floor(forMs / 2)),
    }
  }
  const { cause } = pick
  const witness = cause.effect.because.flatMap(n => facts[n] ?? [])
  return {
    why: 'violation',
    cause,
    arrows: arrowsOf(witness, facts),
    witness,
    map: yield* mapAt(mission, recording, cause.effect.atMs),
  }
}
