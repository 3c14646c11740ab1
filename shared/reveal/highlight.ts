import type { Played } from '../analysis/worst-first.ts'
import { endOf } from '../recording/format.ts'
import type { Fact, FactKind, FactOf } from '../sim/model/facts.ts'
import type { NodeId, MissionTypes, SimMs } from '../sim/model/types.ts'
import type { Recording } from '../recording/format.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { Sight } from './sight.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { TrueMap } from './truth.ts'
import { assert, fail } from '../sim/model/assert.ts'
import { mapOf } from './truth.ts'
import { playAgain } from './play-again.ts'
import { watchLeaderless } from '../chaos/leaderless.ts'
import { watchSight } from './sight.ts'
import { worthShowing } from '../analysis/worst-first.ts'

/** Selects the one moment of a round that the whole class discusses. It identifies no cluster or student. */

/** A message involved in the moment, and the time at which it mattered. */
interface Arrow {
  from: NodeId
  to: NodeId
  body: MissionTypes['message']
  atMs: SimMs
}
const ARROWS_MAX = 6

export type Highlight = { map: TrueMap } & (
  | { why: 'breach'; violation: FactOf<'breached'>; arrows: readonly Arrow[]; witness: readonly Fact[] }
  | { why: 'leaderless'; fromMs: SimMs; forMs: number; sent: number; unserved: number }
  /** No violation and no leaderless period: the node whose beliefs were furthest from the truth. */
  | { why: 'blind'; node: NodeId; sight: Sight }
)

function* mapAt(mission: Mission, recording: Recording, atMs: SimMs): Generator<void, TrueMap, void> {
  const maps: TrueMap[] = []
  const look = (sim: Simulation): void => {
    if (sim.world.nowMs === atMs) maps.push(mapOf(mission, sim))
  }
  yield* playAgain(mission, recording, [{ alsoAtMs: [atMs], look }])
  return maps[0] ?? fail(`the round has no moment ${atMs}`)
}

function* factsOf(mission: Mission, recording: Recording): Generator<void, Fact[], void> {
  const facts: Fact[] = []
  yield* playAgain(mission, recording, [{ onFact: fact => facts.push(fact) }])
  return facts
}

/** Returns arrows for the messages that a witness refers to, with only the last for each pair of nodes. */
function arrowsOf(witness: readonly Fact[], facts: readonly Fact[]): Arrow[] {
  const timesMs = new Map(witness.flatMap(fact => ('message' in fact ? [[fact.message, fact.atMs]] : [])))
  const arrows = facts.flatMap(fact =>
    fact.kind === 'sent' && timesMs.has(fact.message)
      ? [{ from: fact.node, to: fact.to, body: fact.body, atMs: timesMs.get(fact.message) ?? fact.atMs }]
      : [],
  )
  return [...new Map(arrows.map(one => [[one.from, one.to].toSorted().join(), one])).values()].slice(-ARROWS_MAX)
}

function* blindest(mission: Mission, recording: Recording): Generator<void, Highlight | null, void> {
  const watches = recording.header.nodes.map((node, seat) => ({
    node,
    ...watchSight(mission, seat, endOf(recording)),
  }))
  yield* playAgain(mission, recording, watches)
  const [first] = watches
    .map(({ node, result }) => ({ node, sight: result().worst ?? result().last }))
    .toSorted((a, b) => (b.sight.error?.weight ?? 0) - (a.sight.error?.weight ?? 0))
  return first === undefined ? null : { why: 'blind', map: first.sight, ...first }
}

/**
 * Finds the highlight in the recordings of all clusters: the worst violation, else the longest period without a leader,
 * else the greatest belief error in the first cluster. Returns null if there are no recordings.
 */
export function* highlightSteps(
  mission: Mission,
  recordings: readonly Recording[],
): Generator<void, Highlight | null, void> {
  const played: Played[] = []
  for (const [cluster, recording] of recordings.entries()) {
    const facts = yield* factsOf(mission, recording)
    const leaderless = watchLeaderless(mission)
    for (const fact of facts) leaderless.take(fact)
    played.push({
      cluster,
      violations: facts.filter(fact => fact.kind === 'breached'),
      leaderless: leaderless.longest(endOf(recording)),
      overPar: null,
    })
  }
  const worth = worthShowing(played)
  const recording = recordings[worth?.cluster ?? 0]
  if (recording === undefined) return null
  if (worth === null || worth.why === 'par') return yield* blindest(mission, recording)
  const facts = yield* factsOf(mission, recording)
  if (worth.why === 'leaderless') {
    const { atMs: fromMs, forMs } = worth
    const count = (kind: FactKind): number =>
      facts.filter(fact => fact.kind === kind && fact.atMs >= fromMs && fact.atMs < fromMs + forMs).length
    return {
      why: 'leaderless',
      fromMs,
      forMs,
      sent: count('sent'),
      unserved: count('expired') + count('unreached'),
      map: yield* mapAt(mission, recording, fromMs + Math.floor(forMs / 2)),
    }
  }
  const violation = facts[worth.n]
  assert(violation?.kind === 'breached', 'facts are numbered by their place')
  const witness = violation.because.flatMap(n => facts[n] ?? [])
  return {
    why: 'breach',
    violation,
    arrows: arrowsOf(witness, facts),
    witness,
    map: yield* mapAt(mission, recording, violation.atMs),
  }
}
