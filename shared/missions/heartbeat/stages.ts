// The stages of `heartbeat`. The adversary silences live peers, and the plans add crashes, pauses and partitions, which
// look the same. The timeouts do not adapt: they are fixed in the card stages, and the student sets them in the
// challenge.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import type { NodeId, Rng, Stage } from '../../sim/model/types.ts'
import { adversaryBetween, cued, cuedPartition, faultBetween } from '../kit/stages.ts'
import { busyClients as clients, hasLongStalls, usualStallMs } from './adversary.ts'
import { overdueAfterMs, peerState } from './protocol.ts'
import type { HeartbeatTypes, Self } from './state.ts'

/**
 * Each plan's partition outlasts every timeout, and heals before a round of this length ends. An earlier one would hide
 * the harm of the mistakes just before it, because it delays the same jobs.
 */
const CLASS_MINUTES = 3
const STOP_MS = 30_000
const HEALING_MS = 6_000
const TIMEOUT_MARGIN_MS = 2_000
const FIRST_CARD_MS = 2_000
const OPENING_MS = 8_000
const PAST_HEARTBEATS = 7

/** Jobs are short, so that the client of a restarted one comes back while the student remembers the suspicion. */
const timings = { jobMs: 8_000 }

/** Gives the adversary old heartbeats with which to tempt a node: some for certain in the first outage, then a few. */
const duplicates = [
  faultBetween(0, OPENING_MS, 'duplicate', { from: ['all'], to: ['all'], share: 100 }),
  faultBetween(OPENING_MS, LAP_MS, 'duplicate', { from: ['all'], to: ['all'], share: 15 }),
]

/** Stops a peer of a student at each of the given seconds. */
const stopsAt = (type: 'crash' | 'pause', ...seconds: number[]): MissionStep[] =>
  seconds.map(second => ({
    ...cued(faultBetween(1_000 * second, 1_000 * second + STOP_MS, type, { nodes: ['students-peer'] }), {
      start: type,
    }),
    jitterMs: 3_000,
  }))

/** Returns a timeout in whole seconds that outlasts a peer's usual stall, and is at least a normal gap. */
const fittingTimeoutMs = (self: Self, peer: NodeId, stage: Stage): number =>
  Math.max(self.timings.normalGapMs, 1_000 * Math.floor((usualStallMs(self, peer, stage) + TIMEOUT_MARGIN_MS) / 1_000))

/** Gives a node fitting timeouts and a past of regular heartbeats, after which one peer has fallen silent. */
const openOnSilence =
  (stage: Stage) =>
  (self: Self, rng: Rng): void => {
    const { peers, clockMs } = self
    const { heartbeatIntervalMs } = self.timings
    const stalling = peers.filter(peer => hasLongStalls(self, peer, stage))
    const silent = stalling[rng.between('silent peer', '', 0, stalling.length - 1)]
    self.memory.heartbeatSeq = PAST_HEARTBEATS
    for (const peer of peers) {
      self.disk.manualTimeoutsMs[peer] = fittingTimeoutMs(self, peer, stage)
      const state = peerState(self, peer)
      const silentMs =
        peer === silent ? overdueAfterMs(self, peer) - FIRST_CARD_MS : rng.between('heard', peer, 2_000, 4_000)
      state.lastHeardAtMs = clockMs - silentMs
      state.newest = { seq: PAST_HEARTBEATS }
      state.gapsMs = Array.from({ length: PAST_HEARTBEATS - 1 }, () => heartbeatIntervalMs)
    }
  }

/** The adversary rests during a partition, and until the first heartbeats have crossed the healed links. */
const aroundPartition = (fromMs: number, toMs: number, side: string): MissionStep[] => [
  adversaryBetween(0, fromMs),
  cuedPartition(fromMs, toMs, side),
  adversaryBetween(toMs + HEALING_MS, LAP_MS),
]

export const stages: StagesDefinition<HeartbeatTypes> = {
  guided: {
    clients,
    timings,
    classMinutes: CLASS_MINUTES,
    prepareNode: openOnSilence('guided'),
    plans: [
      [...aroundPartition(135_000, 165_000, 'students-majority'), ...stopsAt('crash', 20), ...stopsAt('pause', 78)],
      [...aroundPartition(138_000, 168_000, 'students-peer'), ...stopsAt('crash', 28), ...stopsAt('pause', 82)],
    ],
  },
  // A slow peer returns, a fast one times out, one crashes, and in the end a student's own node is cut off.
  unguided: {
    clients,
    timings,
    classMinutes: CLASS_MINUTES,
    // Of three nodes, only one could give a second opinion, and every idle student would leave the others waiting.
    cooperative: { nodesMin: 4, timings: { suspicionQuorum: 2 } },
    seat: 2,
    prepareNode: openOnSilence('unguided'),
    plans: [
      [...stopsAt('crash', 70), cuedPartition(136_000, 170_000, 'student')],
      [...stopsAt('crash', 74), cuedPartition(138_000, 172_000, 'student')],
    ].map(plan => [...duplicates, adversaryBetween(0, LAP_MS), ...plan]),
  },
  // One timeout for all peers either suspects the far peer in every stall, or is slow to detect the others' crashes.
  challenge: {
    clients,
    timings,
    prepareNode(self) {
      for (const peer of self.peers) self.disk.manualTimeoutsMs[peer] = self.timings.initialTimeoutMs
    },
    // The run lasts two laps, and has one of these plans in each.
    plans: [
      [adversaryBetween(0, LAP_MS), ...stopsAt('crash', 15, 55, 95, 135, 175, 215, 255)],
      [adversaryBetween(0, LAP_MS), ...stopsAt('crash', 25, 62, 105, 142, 185, 222, 262)],
    ],
  },
}
