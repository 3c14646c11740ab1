// An adversary that sees the whole cluster and targets the leader. Random faults rarely hit the few seconds in which a
// subtly wrong rule does harm, so the adversary waits for them. Clients send requests at a high rate, because stale
// state is only observed if a client reads it.

import { faults } from '#shared/faults/index.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { botSettings } from '#shared/recording/play-headless.ts'
import type { Seed, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { createRandomInt } from '../../../sim/fuzz.ts'
import type { RandomInt } from '../../../sim/fuzz.ts'
import { inWords, nodesFor, missionOf } from '../rounds.ts'

const DURATION_MS = 300_000
/** How often the adversary inspects the cluster. */
const LOOK_MS = 500

type Aim = { type: string; params: Extract<Input, { kind: 'fault' }>['params']; durationMs: number }

/** Returns a random fault that involves the leader. */
function anyBlow(leader: NodeId, ids: readonly NodeId[], chance: RandomInt): Aim {
  const others = ids.filter(id => id !== leader)
  const some = (): NodeId[] => {
    const chosen = others.filter(() => chance(0, 1) === 1)
    return chosen.length === 0 ? others.slice(0, 1) : chosen
  }
  const durationMs = chance(3_000, 30_000)
  switch (chance(0, 6)) {
    case 0:
      return { type: 'partition', params: { side: [leader] }, durationMs }
    case 1:
      return { type: 'partition', params: { side: [leader, ...some().slice(0, 1)] }, durationMs }
    case 2:
      return { type: 'one-way', params: { from: [leader], to: some() }, durationMs }
    case 3:
      return { type: 'one-way', params: { from: some(), to: [leader] }, durationMs }
    case 4:
      return { type: 'pause', params: { nodes: [leader] }, durationMs }
    case 5:
      return {
        type: 'crash',
        params: { nodes: chance(0, 1) === 0 ? some() : [leader] },
        durationMs: chance(1_000, 8_000),
      }
    default:
      return {
        type: 'latency',
        params: {
          from: [leader],
          to: some(),
          extraMs: chance(3_000, 12_000),
          spreadMs: 0,
          share: 100,
          shape: 'constant',
          correlation: 0,
        },
        durationMs,
      }
  }
}

/**
 * A forced change of leader. One follower is disconnected from the leader until a node overtakes the leader, and then
 * the old leader is isolated.
 */
interface Coup {
  leader: NodeId
  sinceMs: SimMs
  strikesAtMs: SimMs | null
}
const COUP_MS = 60_000

/** Returns a node's persisted progress, such as its term. A challenger is ahead of the old leader. */
const rankOf = ({ replicationProgress }: Mission, sim: Simulation, id: NodeId): number => {
  const node = sim.world.nodes[sim.ids.indexOf(id)]
  return node === undefined ? 0 : (replicationProgress?.of(node.self.disk) ?? 0)
}

function beginCoup(leader: NodeId, ids: readonly NodeId[], chance: RandomInt): Aim[] {
  const others = ids.filter(id => id !== leader)
  const riser = others[chance(0, others.length - 1)] ?? leader
  return [
    { type: 'one-way', params: { from: [leader], to: [riser] }, durationMs: COUP_MS },
    { type: 'one-way', params: { from: [riser], to: [leader] }, durationMs: COUP_MS },
  ]
}

/** Returns a fault that pauses or partitions the old leader, which may not know that it was deposed. */
function silence(leader: NodeId, chance: RandomInt): Aim {
  const durationMs = chance(8_000, 40_000)
  return chance(0, 3) === 0
    ? { type: 'pause', params: { nodes: [leader] }, durationMs }
    : { type: 'partition', params: { side: [leader] }, durationMs }
}

/**
 * Plays correct rules against the adversary and returns the violations. Even seeds force takeovers, and odd seeds
 * inject random faults at the leader.
 */
export function hunt(mission: Mission, seed: Seed): FactOf<'breached'>[] {
  // A leaderless mission has no stale leader, so extra clients would only slow the run down.
  const crowded: Mission =
    mission.leaderTracker === undefined
      ? mission
      : {
          ...mission,
          workload: { ...mission.workload, clientCount: nodes => 2 * nodes, thinkTimeMs: () => [500, 2_000] },
        }
  const chance = createRandomInt(seed, 'hunt')
  const violations: FactOf<'breached'>[] = []
  const leaders = watchLeaders(mission)
  const sim = startSimulation(
    {
      mission: crowded,
      faults,
      sink: fact => {
        leaders.onFact(fact)
        if (fact.kind === 'breached') violations.push(fact)
      },
    },
    seed,
    botSettings(mission, {
      seed,
      nodes: nodesFor(mission, seed),
      durationMs: DURATION_MS,
      rules: 'good',
      chaos: 'none',
    }),
  )
  let coup: Coup | null = null
  let blows = 0
  const strikeWith = (aims: readonly Aim[]): void => {
    for (const aim of aims)
      if (Object.hasOwn(mission.randomFaultLimits, aim.type))
        sim.submit({ kind: 'fault', atMs: sim.world.nowMs, id: `h${blows++}`, ...aim })
  }
  let nextMs = 45_000
  for (let atMs = 0; atMs < DURATION_MS; atMs += LOOK_MS) {
    sim.runUntil(atMs)
    if (coup === null) {
      if (atMs < nextMs) continue
      const leader = leaders.current()[0] ?? sim.ids[0] ?? ''
      if (seed % 2 === 1) {
        strikeWith([anyBlow(leader, sim.ids, chance)])
        nextMs = atMs + chance(500, 12_000)
      } else {
        strikeWith(beginCoup(leader, sim.ids, chance))
        coup = { leader, sinceMs: atMs, strikesAtMs: null }
      }
      continue
    }
    const { leader }: Coup = coup
    const risers = sim.ids.filter(id => rankOf(mission, sim, id) > rankOf(mission, sim, leader))
    if (coup.strikesAtMs === null && risers.length > 0) {
      coup.strikesAtMs = atMs + chance(0, 6) * LOOK_MS
      const voters = sim.ids.filter(id => id !== leader && !risers.includes(id))
      // Restart the voters just before the vote request, so that they forget the leader. They must still wait before
      // voting.
      if (chance(0, 1) === 1 && voters.length > 0)
        strikeWith([{ type: 'crash', params: { nodes: voters }, durationMs: 300 }])
    }
    if (coup.strikesAtMs !== null && atMs >= coup.strikesAtMs) strikeWith([silence(leader, chance)])
    if ((coup.strikesAtMs !== null && atMs >= coup.strikesAtMs) || atMs >= coup.sinceMs + COUP_MS) {
      coup = null
      nextMs = atMs + chance(30_000, 60_000)
    }
  }
  sim.submit({ kind: 'end', atMs: DURATION_MS })
  return violations
}

/** Throws if the adversary causes a violation with any of the seeds. */
export function huntAll(id: string, seeds: readonly Seed[]): void {
  const mission = missionOf(id)
  for (const seed of seeds) {
    const violations = hunt(mission, seed)
    if (violations.length > 0)
      throw new Error(`mission ${id}, seed ${seed} of huntAll: ${violations.map(one => inWords(id, one)).join(' ')}`)
  }
}
