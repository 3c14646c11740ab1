// An adversary that sees the whole cluster and targets the leader. Random faults rarely hit the few seconds in which a
// subtly wrong rule does harm, so the adversary waits for them. Clients send requests at a high rate, because stale
// state is only observed if a client reads it.

import { faults } from '#shared/faults/index.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { headlessRoundSettings } from '#shared/recording/play-headless.ts'
import type { Seed, NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { sampleSize, seedsUpTo } from '../../../../helpers/sample-sizes.ts'
import { createRandomInt } from '../../../sim/fuzz.ts'
import type { RandomInt } from '../../../sim/fuzz.ts'
import { formatViolation, nodeCountForSeed, missionOf } from '../rounds.ts'
import { randomWorkloadOf } from '../../../sim/probe.ts'

/** The listed seeds expose the planted bugs of adversary.test.ts, which few seeds do. */
export const ADVERSARY_SEEDS = seedsUpTo(sampleSize({ test: 10, soak: 40 }), [20, 30, 12, 15])
const DURATION_MS = 300_000
/** How often the adversary inspects the cluster. */
const POLL_INTERVAL_MS = 500

type FaultSpec = { type: string; params: Extract<Input, { kind: 'fault' }>['params']; durationMs: number }

/** Returns a random fault that involves the leader. */
function randomLeaderFault(leader: NodeId, ids: readonly NodeId[], randomInt: RandomInt): FaultSpec {
  const others = ids.filter(id => id !== leader)
  const randomFollowers = (): NodeId[] => {
    const chosen = others.filter(() => randomInt(0, 1) === 1)
    return chosen.length === 0 ? others.slice(0, 1) : chosen
  }
  const durationMs = randomInt(3_000, 30_000)
  switch (randomInt(0, 6)) {
    case 0:
      return { type: 'partition', params: { side: [leader] }, durationMs }
    case 1:
      return { type: 'partition', params: { side: [leader, ...randomFollowers().slice(0, 1)] }, durationMs }
    case 2:
      return { type: 'one-way', params: { from: [leader], to: randomFollowers() }, durationMs }
    case 3:
      return { type: 'one-way', params: { from: randomFollowers(), to: [leader] }, durationMs }
    case 4:
      return { type: 'pause', params: { nodes: [leader] }, durationMs }
    case 5:
      return {
        type: 'crash',
        params: { nodes: randomInt(0, 1) === 0 ? randomFollowers() : [leader] },
        durationMs: randomInt(1_000, 8_000),
      }
    default:
      return {
        type: 'latency',
        params: {
          from: [leader],
          to: randomFollowers(),
          extraMs: randomInt(3_000, 12_000),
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
interface Takeover {
  leader: NodeId
  startedAtMs: SimMs
  isolateAtMs: SimMs | null
}
const TAKEOVER_TIMEOUT_MS = 60_000

/** Returns a node's persisted progress, such as its term. A challenger is ahead of the old leader. */
const progressOf = ({ scoring: { replicationProgress } }: Mission, sim: Simulation, id: NodeId): number => {
  const node = sim.world.nodes[sim.ids.indexOf(id)]
  return node === undefined ? 0 : (replicationProgress?.of(node.self.disk) ?? 0)
}

function startTakeover(leader: NodeId, ids: readonly NodeId[], randomInt: RandomInt): FaultSpec[] {
  const others = ids.filter(id => id !== leader)
  const challenger = others[randomInt(0, others.length - 1)] ?? leader
  return [
    { type: 'one-way', params: { from: [leader], to: [challenger] }, durationMs: TAKEOVER_TIMEOUT_MS },
    { type: 'one-way', params: { from: [challenger], to: [leader] }, durationMs: TAKEOVER_TIMEOUT_MS },
  ]
}

/** Returns a fault that pauses or partitions the old leader, which may not know that it was deposed. */
function isolateLeader(leader: NodeId, randomInt: RandomInt): FaultSpec {
  const durationMs = randomInt(8_000, 40_000)
  return randomInt(0, 3) === 0
    ? { type: 'pause', params: { nodes: [leader] }, durationMs }
    : { type: 'partition', params: { side: [leader] }, durationMs }
}

/**
 * Plays correct rules against the adversary and returns the violations. Even seeds force takeovers, and odd seeds
 * inject random faults at the leader.
 */
export function runAdversary(mission: Mission, seed: Seed): FactOf<'violated'>[] {
  // A leaderless mission has no stale leader, so extra clients would only slow the run down.
  const loadedMission: Mission =
    mission.faults.leaderTracker === undefined
      ? mission
      : {
          ...mission,
          workload: {
            ...randomWorkloadOf(mission),
            clientCount: nodes => 2 * nodes,
            homeSeat: () => null,
            schedule: () => null,
            thinkTimeMs: () => [500, 2_000],
          },
        }
  const randomInt = createRandomInt(seed, 'hunt')
  const violations: FactOf<'violated'>[] = []
  const leaders = watchLeaders(mission)
  const sim = startSimulation(
    {
      mission: loadedMission,
      faults,
      skipDigest: true,
      sink: fact => {
        leaders.onFact(fact)
        if (fact.kind === 'violated') violations.push(fact)
      },
    },
    seed,
    headlessRoundSettings(mission, {
      seed,
      nodes: nodeCountForSeed(mission, seed),
      durationMs: DURATION_MS,
      rules: 'good',
      chaos: 'none',
    }),
  )
  let takeover: Takeover | null = null
  let faultCount = 0
  const injectFaults = (specs: readonly FaultSpec[]): void => {
    for (const spec of specs)
      if (Object.hasOwn(mission.faults.randomLimits, spec.type))
        sim.submit({ kind: 'fault', atMs: sim.world.nowMs, id: `h${faultCount++}`, ...spec })
  }
  let nextAttackAtMs = 45_000
  for (let atMs = 0; atMs < DURATION_MS; atMs += POLL_INTERVAL_MS) {
    sim.runUntil(atMs)
    if (takeover === null) {
      if (atMs < nextAttackAtMs) continue
      const leader = leaders.current()[0] ?? sim.ids[0] ?? ''
      if (seed % 2 === 1) {
        injectFaults([randomLeaderFault(leader, sim.ids, randomInt)])
        nextAttackAtMs = atMs + randomInt(500, 12_000)
      } else {
        injectFaults(startTakeover(leader, sim.ids, randomInt))
        takeover = { leader, startedAtMs: atMs, isolateAtMs: null }
      }
      continue
    }
    const { leader }: Takeover = takeover
    const challengers = sim.ids.filter(id => progressOf(mission, sim, id) > progressOf(mission, sim, leader))
    if (takeover.isolateAtMs === null && challengers.length > 0) {
      takeover.isolateAtMs = atMs + randomInt(0, 6) * POLL_INTERVAL_MS
      const voters = sim.ids.filter(id => id !== leader && !challengers.includes(id))
      // Restart the voters just before the vote request, so that they forget the leader. They must still wait before
      // voting.
      if (randomInt(0, 1) === 1 && voters.length > 0)
        injectFaults([{ type: 'crash', params: { nodes: voters }, durationMs: 300 }])
    }
    if (takeover.isolateAtMs !== null && atMs >= takeover.isolateAtMs) injectFaults([isolateLeader(leader, randomInt)])
    if (
      (takeover.isolateAtMs !== null && atMs >= takeover.isolateAtMs) ||
      atMs >= takeover.startedAtMs + TAKEOVER_TIMEOUT_MS
    ) {
      takeover = null
      nextAttackAtMs = atMs + randomInt(30_000, 60_000)
    }
  }
  sim.submit({ kind: 'end', atMs: DURATION_MS })
  return violations
}

/** Throws if the adversary causes a violation with any of the seeds. */
export function expectSafeAgainstAdversary(id: string, seeds: readonly Seed[]): void {
  const mission = missionOf(id)
  for (const seed of seeds) {
    const violations = runAdversary(mission, seed)
    if (violations.length > 0)
      throw new Error(
        `mission ${id}, seed ${seed} of huntAll: ${violations.map(violation => formatViolation(id, violation)).join(' ')}`,
      )
  }
}
