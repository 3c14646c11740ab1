// Confirms a contribution by the nodes' memory and disks in a replay. Only the times of its witness are taken from the
// finder. Each check returns the sentence that the replayed state supports.

import { expect } from 'vitest'
import type { Stint } from '#shared/analysis/decisions/decision-quality.ts'
import { stateBefore } from '#shared/analysis/decisions/events.ts'
import { judgeUnprompted } from '#shared/analysis/decisions/judge-move.ts'
import type { ElectionTypes } from '#shared/missions/election/state.ts'
import { runningAt } from '#shared/missions/heartbeat/jobs.ts'
import { isConfirmed } from '#shared/missions/heartbeat/quorum.ts'
import type { HeartbeatTypes } from '#shared/missions/heartbeat/state.ts'
import { dependsOn, hasApplied, isDeliverable, missingCount } from '#shared/missions/logical-clocks/protocol.ts'
import type { LogicalClocksTypes } from '#shared/missions/logical-clocks/state.ts'
import { findCoordination, knownHolders } from '#shared/missions/quorum-store/protocol.ts'
import { isNewerVersion, UNWRITTEN } from '#shared/missions/quorum-store/state.ts'
import type { QuorumStoreTypes } from '#shared/missions/quorum-store/state.ts'
import type { ReplicatedLogTypes } from '#shared/missions/replicated-log/state.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { ReplaySeeker } from '#shared/recording/seek.ts'
import { formatList } from '#shared/i18n/format.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { majorityOf } from '#shared/sim/model/types.ts'
import type { MissionTypes, NodeId, Self } from '#shared/sim/model/types.ts'
import type { Contribution } from '#shared/sim/model/view/contribution.ts'

/** The states of a replayed round, with a mission's types. */
class States<S extends MissionTypes> {
  readonly facts: readonly Fact<S>[]
  readonly #seeker: ReplaySeeker

  constructor(replayed: ReplayResult) {
    this.facts = replayed.facts as Fact<S>[]
    this.#seeker = new ReplaySeeker(replayed)
  }

  /** Returns a node's state before the step that a fact begins. */
  before(fact: Fact, node = fact.node!): Self<S> {
    return this.#seeker.readAt(fact, sim => structuredClone(sim.self(sim.ids.indexOf(node)))) as Self<S>
  }

  /** Returns a node's state after an action, and the sends that are part of it. */
  after(action: Fact): Self<S> {
    const next = this.facts.find(({ n, kind }) => n > action.n && !['sent', 'lost', 'held'].includes(kind))!
    return this.before(next, action.node!)
  }

  syncedDisk(fact: Fact, node: NodeId): S['disk'] {
    return this.#seeker.readAt(fact, sim => structuredClone(sim.world.nodes[sim.ids.indexOf(node)]!.syncedDisk))
  }

  /** Returns the facts of a witness that have a kind, and happened at a node. */
  find<K extends FactKind>({ witness }: Contribution, kind: K, node: NodeId): FactOf<K, S>[] {
    return witness.map(({ n }) => this.facts[n]!).filter(fact => fact.kind === kind && fact.node === node) as never
  }
}

type Check<S extends MissionTypes> = (states: States<S>, contribution: Contribution, node: NodeId) => string

const wasPressed = ({ rule, isAutomatic }: FactOf<'acted'>): boolean => rule === null && isAutomatic !== true
const your = (action: FactOf<'acted'>): string => (wasPressed(action) ? 'Your' : 'Your node’s')

const confirmQuorum: Check<QuorumStoreTypes> = (states, contribution, node) => {
  const peer = contribution.peers[0]!
  const ack = states.find(contribution, 'acted', node)[0]!
  const completion = states.find(contribution, 'acted', peer).at(-1)!
  const replied = states.find(contribution, 'replied', peer)[0]!
  const operationId = `${peer}${replied.local}`
  const coordinator = states.before(completion)
  const { key, writeQuorum } = coordinator.requests.find(({ n }) => n === replied.local)!.operation
  const coordination = findCoordination(coordinator, operationId)!
  const holdersBefore = knownHolders(coordination)
  const holdersAfter = knownHolders(findCoordination(states.after(completion), operationId)!)
  expect([holdersBefore.length, holdersAfter.length]).toEqual([writeQuorum - 1, writeQuorum])
  expect(holdersAfter).toContain(node)
  const counted = states.find(contribution, 'acted', peer)[0]!
  expect(knownHolders(findCoordination(states.before(counted), operationId)!)).not.toContain(node)
  expect(findCoordination(states.after(counted), operationId)!.acks).toContain(node)

  const { value, version } = coordination.valueToStore!
  expect(replied.reply).toMatchObject({ key, version })
  const held = states.syncedDisk(replied, node).registers[key] ?? UNWRITTEN
  expect(isNewerVersion(version, held.version), 'the node no longer holds the value').toBe(false)
  const start = states.facts.find(fact => fact.kind === 'requested' && fact.request === replied.request)!
  const supersedes = (fact: Fact<QuorumStoreTypes>): boolean =>
    fact.kind === 'replied' &&
    'key' in fact.reply &&
    fact.reply.key === key &&
    isNewerVersion(fact.reply.version, version)
  expect(states.facts.slice(0, start.n).some(supersedes), 'the write was lost').toBe(false)
  expect(states.facts.filter(fact => fact.kind === 'violated' && fact.because.includes(replied.n))).toEqual([])

  const subject = wasPressed(ack) && !holdersBefore.includes(node) ? 'Your ack completed' : 'Your node was in'
  return `Node ${peer} needed enough replicas to hold ${key} = ${value}. ${subject} that quorum.`
}

const confirmElection: Check<ElectionTypes | ReplicatedLogTypes> = (states, contribution, node) => {
  const elected = contribution.witness.at(-1)!
  const { id: leader, peers, disk, memory } = states.before(elected)
  const { votes } = memory
  const voters = Array.isArray(votes) ? votes : Object.keys(votes).filter(voter => votes[voter])
  expect([memory.role, states.after(elected).memory.role]).toEqual(['candidate', 'leader'])
  expect(voters.length).toBeGreaterThanOrEqual(majorityOf(peers.length + 1))
  expect(voters).toContain(node)

  const vote = states.find(contribution, 'acted', node)[0]!
  const before = states.before(vote).disk
  expect(before.term < disk.term || before.votedFor === null, 'the node had already voted').toBe(true)
  expect(states.after(vote).disk).toMatchObject({ term: disk.term, votedFor: leader })
  if (leader !== node) return `${your(vote)} vote helped elect node ${leader} leader of term ${disk.term}.`
  return `${formatList(voters.filter(voter => voter !== node).toSorted())} elected you leader of term ${disk.term}.`
}

const confirmSecondOpinion: Check<HeartbeatTypes> = (states, contribution, node) => {
  const peer = contribution.peers[0]!
  const suspicion = states.find(contribution, 'acted', node)[0]!
  const confirmation = states.find(contribution, 'acted', peer)[0]!
  const [before, after] = [states.before(confirmation), states.after(confirmation)]
  const suspect = before.peers.find(other => !isConfirmed(before, other) && isConfirmed(after, other))!
  expect(after.memory.peers[suspect]?.confirmation?.by).toContain(node)
  const beliefOf = ({ memory }: Self<HeartbeatTypes>) => memory.peers[suspect]?.belief
  expect([states.before(suspicion), states.after(suspicion)].map(beliefOf)).toEqual(['alive', 'suspected'])
  const heartbeat = states.find(contribution, 'delivered', peer)[0]!
  expect(before.memory.peers[node]?.opinion?.atMs).toBe(states.before(heartbeat).clockMs)
  const sent = states.facts.find(fact => fact.kind === 'sent' && fact.message === heartbeat.message)!
  expect(states.before(sent).memory.startedAtMs, 'the node restarted').toBe(states.before(suspicion).memory.startedAtMs)

  const jobs = new Set(runningAt(before, suspect).map(({ job }) => job))
  const { length } = after.memory.assignments.filter(({ job, worker }) => jobs.has(job) && worker !== suspect)
  expect(length).toBeGreaterThan(0)
  const moved = length === 1 ? 'a job' : `${length} jobs`
  return `${your(suspicion)} suspicion helped node ${peer} move ${moved} away from node ${suspect}.`
}

const confirmDependency: Check<LogicalClocksTypes> = (states, contribution, node) => {
  const peer = contribution.peers[0]!
  const creation = states.find(contribution, 'acted', node)[0]!
  const arrival = states.find(contribution, 'delivered', peer)[0]!
  const applied = states.find(contribution, 'acted', peer)[0]!
  const [before, after] = [states.before(applied), states.after(applied)]
  const own = after.disk.log.find(({ id }) => !hasApplied(before, id))!
  expect(own.origin).toBe(node)
  expect([states.before(creation), states.after(creation)].map(self => hasApplied(self, own.id))).toEqual([false, true])

  const copiesIn = ({ inbox }: Self<LogicalClocksTypes>, id: string) =>
    inbox.filter(({ body }) => body.kind === 'operation' && body.entry.id === id)
  expect(copiesIn(before, own.id)[0]?.atMs, 'it had arrived earlier').toBe(before.clockMs)
  const onArrival = states.before(arrival)
  const { body } = onArrival.inbox.at(-1)!
  if (body.kind !== 'operation') throw new Error('no operation arrived')
  const { entry } = body
  expect(entry.origin).not.toBe(node)
  expect(copiesIn(onArrival, entry.id)).toHaveLength(1)
  expect(copiesIn(before, entry.id)).not.toEqual([])
  expect([hasApplied(before, entry.id), dependsOn(entry, own), missingCount(before, entry)]).toEqual([false, true, 1])
  expect(isDeliverable(after, entry)).toBe(true)
  const seconds = Math.round((applied.atMs - arrival.atMs) / 1_000)
  expect(seconds).toBeGreaterThan(0)
  return `Node ${peer} needed your operation: one from node ${entry.origin} had waited ${seconds} s for it.`
}

const CHECKS: { readonly [mission: string]: Check<never> } = {
  'quorum-store': confirmQuorum,
  election: confirmElection,
  'replicated-log': confirmElection,
  heartbeat: confirmSecondOpinion,
  'logical-clocks': confirmDependency,
}

/** Returns who had a seat when its node acted or, for a press, when that was submitted: a paused node acts later. */
function playerAt({ recording }: ReplayResult, seat: number, fact: FactOf<'acted'>) {
  const inputs = inputsOf(recording).filter(input => 'seat' in input && input.seat === seat && input.atMs <= fact.atMs)
  const isItsPress = (input: Input): boolean =>
    input.kind === 'act' && input.action.kind === fact.action.kind && (input.action.message ?? null) === fact.message
  const changes = inputs
    .slice(0, fact.rule === null ? inputs.findLastIndex(isItsPress) : undefined)
    .filter(input => input.kind === 'seat')
  return {
    playedBy: changes.at(-1)?.playedBy ?? recording.header.settings.playedBy[seat],
    handover: changes.findLast(change => 'handover' in change)?.handover ?? null,
  }
}

/** Returns a function that asserts that a contribution is true, is the student's own, and rests on no mistake. */
export function createConfirmer(replayed: ReplayResult): (contribution: Contribution, stint: Stint) => void {
  const { mission } = replayed
  const states = new States<MissionTypes>(replayed)
  return (contribution, { node, seat, handover }) => {
    const sentence = CHECKS[mission.id]!(states as States<never>, contribution, node)
    expect(contribution.describe().replaceAll('\u00A0', ' ')).toBe(sentence)
    for (const fact of states.find(contribution, 'acted', node)) {
      expect(playerAt(replayed, seat, fact)).toEqual({ playedBy: 'student', handover })
      expect(judgeUnprompted(mission, stateBefore(states.before(fact), fact.action), fact.action).mistake).toBeNull()
    }
  }
}
