// Each mission's test plan: five minutes of faults that exercise all its invariants, which no single plan of a stage
// does. Transcripts and pinned seeds depend on these steps and on their order.

import { SMALL_SIDE } from '#shared/missions/crdt/workload.ts'
import { onceLeaderExists } from '#shared/missions/kit/defaults.ts'
import { adversaryBetween, faultBetween, partitionBetween } from '#shared/missions/kit/stages.ts'
import { opposedDrifts, outageStep } from '#shared/missions/truetime/positions.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { TURN_MS } from '#shared/sim/model/plan.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'

/** The traitor is the fault. Duplicates are the only other one that leaves the algorithm's assumptions intact. */
const byzantine: readonly MissionStep[] = [80_000, 130_000, 180_000, 230_000].map(atMs => ({
  do: 'fault',
  atMs,
  jitterMs: 10_000,
  type: 'duplicate',
  params: { from: ['any'], to: ['all'], share: 100 },
  durationMs: 30_000,
}))

/**
 * The cluster is partitioned in halves, and then left alone for long enough that its replicas must converge. Then one
 * node is isolated, and finally the cluster is partitioned in halves again.
 */
const cap: readonly MissionStep[] = [
  { do: 'fault', atMs: 12_000, jitterMs: 8_000, type: 'partition', params: { side: ['half'] }, durationMs: 60_000 },
  { do: 'fault', atMs: 145_000, jitterMs: 10_000, type: 'partition', params: { side: ['any'] }, durationMs: 45_000 },
  { do: 'fault', atMs: 220_000, jitterMs: 10_000, type: 'partition', params: { side: ['half'] }, durationMs: 50_000 },
]

const partitionAt = (atMs: SimMs): MissionStep => ({
  do: 'fault',
  atMs,
  jitterMs: 3_000,
  type: 'partition',
  params: { side: SMALL_SIDE },
  durationMs: 42_000,
})

/** Whatever the jitter, the partitions cover 0:12 to 0:51, 1:55 to 2:34 and 3:32 to 4:11. The updates rely on that. */
const crdt: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 0,
    jitterMs: 8_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 5 },
    durationMs: 280_000,
  },
  partitionAt(9_000),
  {
    do: 'fault',
    atMs: 70_000,
    jitterMs: 10_000,
    type: 'duplicate',
    params: { from: ['any'], to: ['all'], share: 50 },
    durationMs: 30_000,
  },
  partitionAt(112_000),
  partitionAt(209_000),
]

/**
 * A leader is partitioned with a minority, all nodes lose power, and a later leader is paused. Students need 40 to 60 s
 * to replace a leader, so the partition lasts long enough for two leaders to coexist, and each new leader has time to
 * serve before the next fault. Only a power failure exposes a vote that was not persisted.
 */
const election: readonly MissionStep[] = [
  onceLeaderExists(
    { atMs: 40_000, jitterMs: 10_000, type: 'partition', params: { side: ['leaders-minority'] }, durationMs: 70_000 },
    15_000,
  ),
  onceLeaderExists(
    { atMs: 145_000, jitterMs: 10_000, type: 'power-cut', params: { nodes: ['all'] }, durationMs: 5_000 },
    10_000,
  ),
  onceLeaderExists(
    { atMs: 215_000, jitterMs: 10_000, type: 'pause', params: { nodes: ['leader'] }, durationMs: 30_000 },
    10_000,
  ),
]

/** The faults produce, one after another, each reason for which a till can time out. */
const exactlyOnce: readonly MissionStep[] = [
  // Some first charges are duplicated, and the first responses are lost, so nearly every till soon has a timeout.
  {
    do: 'fault',
    atMs: 1_000,
    jitterMs: 2_000,
    type: 'duplicate',
    params: { from: ['all'], to: ['bank'], share: 40 },
    durationMs: 14_000,
  },
  {
    do: 'fault',
    atMs: 8_000,
    jitterMs: 2_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 14_000,
  },
  // Both charges and responses are lost.
  {
    do: 'fault',
    atMs: 24_000,
    jitterMs: 2_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 30 },
    durationMs: 42_000,
  },
  // Charges are held back, and then reach the bank all at once.
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    type: 'hold',
    params: { from: ['all'], to: ['bank'] },
    durationMs: 28_000,
  },
  // Responses are lost, and the bank crashes before the tills retry.
  {
    do: 'fault',
    atMs: 185_000,
    jitterMs: 5_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 15_000,
  },
  { do: 'fault', atMs: 196_000, jitterMs: 4_000, type: 'crash', params: { nodes: ['bank'] }, durationMs: 10_000 },
  // One till cannot reach the bank.
  {
    do: 'fault',
    atMs: 245_000,
    jitterMs: 10_000,
    type: 'one-way',
    params: { from: ['any-till'], to: ['bank'] },
    durationMs: 35_000,
  },
]

/**
 * Returns the faults of one turn. One node stops for 30 s, and is then partitioned for about 15 s: its peers should
 * suspect it. Twice, the network holds the messages of some nodes for 14 s: their peers should wait.
 */
function faultsOfTurn(stop: 'crash' | 'pause', turn: number): MissionStep[] {
  const startMs = turn * TURN_MS
  const hold = (afterMs: number, from: string): MissionStep => ({
    do: 'fault',
    atMs: startMs + afterMs,
    jitterMs: 2_000,
    type: 'hold',
    params: { from: [from], to: ['all'] },
    durationMs: 14_000,
  })
  return [
    {
      do: 'fault',
      atMs: startMs + 1_000,
      jitterMs: 3_000,
      type: stop,
      params: { nodes: ['in-turn'] },
      durationMs: 30_000,
    },
    hold(4_000, 'any'),
    hold(33_000, 'majority'),
    { do: 'fault', atMs: startMs + 31_000, type: 'partition', params: { side: ['in-turn'] }, durationMs: 16_000 },
  ]
}

/**
 * Throughout the round, one heartbeat in five is delayed by one to four seconds, and B's links to A and C are much
 * slower than the others. Six turns of faults follow. Until a silence ends, a node cannot tell what causes it.
 */
const heartbeat: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 0,
    type: 'latency',
    params: {
      from: ['all'],
      to: ['all'],
      extraMs: 2_500,
      spreadMs: 1_500,
      share: 20,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 290_000,
  },
  {
    do: 'fault',
    atMs: 5_000,
    type: 'latency',
    params: {
      from: ['B'],
      to: ['A', 'C'],
      extraMs: 8_000,
      spreadMs: 7_500,
      share: 60,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 285_000,
  },
  ...(['crash', 'crash', 'pause', 'crash', 'crash'] as const).flatMap(faultsOfTurn),
  // The second half of the sixth turn would begin too close to the end of a five-minute round.
  ...faultsOfTurn('crash', 5).slice(0, 2),
]

/**
 * In addition to the periodic stalls, one node is slow, then 2% of the messages are very late, and then 2% are lost. No
 * node crashes, to show that a long tail needs no outage.
 */
const latencyBudget: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 10_000,
    jitterMs: 8_000,
    type: 'slow-node',
    params: { nodes: ['any'], workMs: 500 },
    durationMs: 50_000,
  },
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    type: 'latency',
    params: {
      from: ['all'],
      to: ['all'],
      extraMs: 25_000,
      spreadMs: 5_000,
      share: 2,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 60_000,
  },
  {
    do: 'fault',
    atMs: 200_000,
    jitterMs: 10_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 2 },
    durationMs: 60_000,
  },
]

const holderIsWorking = { kind: 'holder-at-work' } as const
const uniformDelay = { shape: 'uniform', correlation: 0 } as const
const duplicateToFileServer = {
  do: 'fault',
  type: 'duplicate',
  params: { from: ['all'], to: ['file'], share: 100 },
  durationMs: 280_000,
} as const
/** Lasts until the next holder has read the file. */
const pauseHolder = {
  do: 'fault',
  jitterMs: 10_000,
  when: holderIsWorking,
  type: 'pause',
  params: { nodes: ['holder'] },
  durationMs: 40_000,
} as const

/**
 * Throughout the round, each message to the file server arrives three times, and some of the duplicates are slow. They
 * bring it stale tokens without making anyone wait. One holder is paused during its work, until its lease has expired.
 * A later one writes in time, but its write is delayed by 40 s. A third is paused between the check of its lease and
 * the sending of its write. The rest of the round lets the cluster work off its backlog.
 */
const lease: readonly MissionStep[] = [
  { ...duplicateToFileServer, atMs: 0 },
  { ...duplicateToFileServer, atMs: 500 },
  {
    do: 'fault',
    atMs: 1_000,
    jitterMs: 10_000,
    type: 'latency',
    params: { from: ['all'], to: ['file'], ...uniformDelay, extraMs: 34_000, spreadMs: 6_000, share: 40 },
    durationMs: 269_000,
  },
  { ...pauseHolder, atMs: 20_000 },
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    when: holderIsWorking,
    type: 'latency',
    params: { from: ['holder'], to: ['file'], ...uniformDelay, extraMs: 40_000, spreadMs: 0, share: 100 },
    durationMs: 30_000,
  },
  { ...pauseHolder, atMs: 170_000, durationMs: 36_000 },
]

/** Messages are reordered for most of the round, and lost for part of it. A partition and a crash follow. */
const logicalClocks: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 5_000,
    jitterMs: 5_000,
    type: 'reorder',
    params: { from: ['all'], to: ['all'], share: 40, gap: 2 },
    durationMs: 215_000,
  },
  {
    do: 'fault',
    atMs: 55_000,
    jitterMs: 10_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 20 },
    durationMs: 60_000,
  },
  { do: 'fault', atMs: 135_000, jitterMs: 10_000, type: 'partition', params: { side: ['half'] }, durationMs: 50_000 },
  { do: 'fault', atMs: 225_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 15_000 },
]

const delayOneSender = {
  do: 'fault',
  type: 'latency',
  params: { from: ['any'], to: ['all'], extraMs: 8_000, spreadMs: 4_000, share: 100, shape: 'uniform', correlation: 0 },
} as const

/**
 * One node's messages are delayed, so that they arrive after higher ballots have been promised. A minority is then
 * partitioned, and returns with outdated ballots. A power failure tests whether promises were persisted. Finally, one
 * node's messages are delayed again.
 */
const paxos: readonly MissionStep[] = [
  { ...delayOneSender, atMs: 25_000, jitterMs: 10_000, durationMs: 60_000 },
  { do: 'fault', atMs: 110_000, jitterMs: 8_000, type: 'partition', params: { side: ['half'] }, durationMs: 25_000 },
  { do: 'fault', atMs: 175_000, jitterMs: 10_000, type: 'power-cut', params: { nodes: ['half'] }, durationMs: 6_000 },
  { ...delayOneSender, atMs: 210_000, jitterMs: 10_000, durationMs: 60_000 },
]

/**
 * One clock jumps ahead, the cluster is partitioned in two, one node's messages are delayed, all nodes lose power, and
 * finally one node is isolated.
 */
const quorumStore: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 10_000,
    jitterMs: 8_000,
    type: 'clock-bump',
    params: { nodes: ['any'], byMs: 15_000 },
    durationMs: 10_000,
  },
  { do: 'fault', atMs: 55_000, jitterMs: 10_000, type: 'partition', params: { side: ['half'] }, durationMs: 40_000 },
  {
    do: 'fault',
    atMs: 120_000,
    jitterMs: 10_000,
    type: 'latency',
    params: {
      from: ['any'],
      to: ['all'],
      extraMs: 12_000,
      spreadMs: 4_000,
      share: 100,
      shape: 'uniform',
      correlation: 0,
    },
    durationMs: 40_000,
  },
  { do: 'fault', atMs: 195_000, jitterMs: 10_000, type: 'power-cut', params: { nodes: ['all'] }, durationMs: 4_000 },
  { do: 'fault', atMs: 225_000, jitterMs: 10_000, type: 'partition', params: { side: ['any'] }, durationMs: 35_000 },
]

const replicatedLog: readonly MissionStep[] = [
  // Followers miss entries, so later messages fail the consistency check.
  onceLeaderExists(
    {
      atMs: 28_000,
      jitterMs: 4_000,
      type: 'loss',
      params: { from: ['leader'], to: ['all'], share: 25 },
      durationMs: 24_000,
    },
    10_000,
  ),
  // The old leader keeps appending entries, which are truncated after the heal.
  onceLeaderExists(
    { atMs: 64_000, jitterMs: 6_000, type: 'partition', params: { side: ['leaders-minority'] }, durationMs: 45_000 },
    10_000,
  ),
  // A delayed AppendEntries tempts a follower to truncate entries that it has already acknowledged.
  {
    do: 'fault',
    atMs: 140_000,
    jitterMs: 5_000,
    type: 'reorder',
    params: { from: ['all'], to: ['all'], share: 30, gap: 1 },
    durationMs: 35_000,
  },
  // An isolated follower returns as a candidate with a high term and a short log.
  onceLeaderExists(
    { atMs: 175_000, jitterMs: 4_000, type: 'partition', params: { side: ['any-other'] }, durationMs: 40_000 },
    10_000,
  ),
  // An election takes students about a minute, so the power fails before the election caused by the previous fault has
  // ended. One election then recovers from both faults.
  { do: 'fault', atMs: 234_000, jitterMs: 4_000, type: 'power-cut', params: { nodes: ['all'] }, durationMs: 4_000 },
]

const messageLoss = { do: 'fault', type: 'loss', params: { from: ['all'], to: ['all'], share: 20 } } as const

/**
 * Messages are lost while the first shards move. Then a node crashes, which makes its shards unavailable but does not
 * lose them. Finally, messages are lost again.
 */
const sharding: readonly MissionStep[] = [
  { ...messageLoss, atMs: 10_000, jitterMs: 8_000, durationMs: 80_000 },
  { do: 'fault', atMs: 140_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 30_000 },
  { ...messageLoss, atMs: 200_000, jitterMs: 10_000, durationMs: 60_000 },
]

/**
 * Every clock is fast for half of the round and slow for the other, because each exposes other mistakes. First A loses
 * the time masters, then B, and then every node. At the end, one node's messages are duplicated.
 */
const truetime: readonly MissionStep[] = [
  adversaryBetween(0, 215_000),
  ...opposedDrifts(140_000),
  { ...outageStep(['A'], 35_000, 50_000), jitterMs: 15_000 },
  { ...outageStep(['B'], 115_000, 50_000), jitterMs: 15_000 },
  { ...partitionBetween(215_000, 260_000, 'bot-only'), jitterMs: 8_000 },
  faultBetween(270_000, 290_000, 'duplicate', { from: ['any'], to: ['all'], share: 100 }),
].toSorted((a, b) => a.atMs - b.atMs)

const plans: { readonly [mission: string]: readonly MissionStep[] } = {
  byzantine,
  cap,
  crdt,
  election,
  'exactly-once': exactlyOnce,
  heartbeat,
  'latency-budget': latencyBudget,
  lease,
  'logical-clocks': logicalClocks,
  paxos,
  'quorum-store': quorumStore,
  'replicated-log': replicatedLog,
  sharding,
  truetime,
}

/** Returns a mission's test plan. Throws if it has none. */
export const testPlanOf = ({ id }: { id: string }): readonly MissionStep[] =>
  plans[id] ?? fail(`${id} has no test plan`)
