// The network and the clients that look for mistakes in `election`. Left alone, the first candidate wins unopposed and
// leads for ever. Here each leader soon loses its heartbeats, first those to two nodes that then compete for the next
// term: the successor gets a bare majority, and its rival is one wrong vote short of another. The old leader hears of
// all this last, and a client that one node has served goes straight to any other that believes that it leads.
// Otherwise the clients visit whichever student is idle, and avoid a leader whose lease is running out.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { majority } from '../kit/protocol.ts'
import { delayBy, observeNode, runningNodes, studentNodes } from '../kit/stages.ts'
import {
  electionDueAtMs,
  electionTimeoutMs,
  hasWonElection,
  holdsLease,
  isCandidate,
  isLeader,
  isVoteDelayed,
  knowsLeader,
  silenceNoticedAtMs,
} from './protocol.ts'
import type { ElectionTypes, Self } from './state.ts'
import { requestOf } from './workload.ts'

type Arrival = AdversaryContext<ElectionTypes>
type Cluster = Arrival['cluster']

/** A beginner decides within this time. */
const DECISION_MS = 12_000

const hasWonAndLeads = (node: Self): boolean => isLeader(node) && node.memory.votes.length >= majority(node)

// The network

/** Periods of a leader's tenure, in heartbeat intervals since its election. A lone student's round is short. */
const TENURE = {
  /** Until then, its rival does not hear it, and nor does a bot that it has replaced. */
  hidden: { student: 3, bot: 2, loneStudent: 1, fromLoneStudent: 3 },
  /** By then a student whom it has replaced hears it, even without having faced enough of its clients. */
  hiddenFromDeposed: { inClass: 8, alone: 5 },
  /** Its last heartbeat that reaches a majority. */
  last: { inClass: 10, firstInClass: 6, alone: 3, afterLoneStudent: 4 },
  /** If nobody has replaced it by then, its tenure starts again. */
  renewed: 20,
}
/** The delay of the vote that completes a majority, by voter. The candidate has time to lead too early. */
const DECIDING_VOTE_DELAY_MS = { bot: 4_000, student: 2_000 }
/** How long a student usually takes to notice a card and answer it. */
const NOTICE_MS = 8_000
/** Shorter than any election timeout, so that the first candidate wins even without a lone student's vote. */
const FIRST_VOTE_WAIT_MS = 15_000

function lastHeartbeatOf({ id, disk }: Self, students: readonly NodeId[]): number {
  if (students.length !== 1) return TENURE.last[disk.term === 1 ? 'firstInClass' : 'inClass']
  return TENURE.last[disk.term === 1 || students.includes(id) ? 'alone' : 'afterLoneStudent']
}

/** Returns the follower that stays with a lone student to the end. Its acknowledgements alone make no lease. */
function loyalFollowerOf({ cluster }: Arrival, leader: Self): NodeId | undefined {
  const students = studentNodes(cluster)
  const seats = cluster.nodes.map(({ self }) => self.id)
  if (students.length !== 1 || students[0] !== leader.id || seats.length < 5) return undefined
  return seats.at(seats.indexOf(leader.id) - 2)
}

/** Returns the nodes that should compete to replace `leader`. A cluster of fewer than five cannot afford a rival. */
function contendersAfter({ cluster, stage }: Arrival, leader: { id: NodeId; term: number }): NodeId[] {
  const seats = cluster.nodes.map(({ self }) => self.id)
  // The two rounds of a lesson go round the table in opposite directions, and so reach different seats.
  const ring = stage === 'guided' ? seats.toReversed() : seats
  const others = [...ring.slice(ring.indexOf(leader.id) + 1), ...ring.slice(0, ring.indexOf(leader.id))]
  const students = studentNodes(cluster)
  const bots = others.filter(id => !students.includes(id))
  const hasLed = (id: NodeId): boolean => {
    const { isUp, self } = observeNode(cluster, id)
    return !isUp || self.memory.leaderHistory.some(known => known.id === id && known.term < leader.term)
  }
  const inTurn = others.filter(id => students.includes(id)).toSorted((a, b) => Number(hasLed(a)) - Number(hasLed(b)))
  const isAlone = students.length === 1
  // A lone student who has led votes in the next contested elections.
  const order = isAlone && students.some(hasLed) ? bots : [...inTurn, ...bots]
  // A split vote would leave a deposed lone student with nothing to do.
  const hasRival = seats.length >= 5 && !(isAlone && students.includes(leader.id))
  return order.filter((_, rank) => rank === 0 || (rank === 2 && hasRival))
}

/** Returns whether a node has voted for `leader`, and has since refused a rival. */
const hasDeniedRival = ({ disk, inbox }: Self, leader: Self): boolean =>
  disk.votedFor === leader.id &&
  inbox.some(
    ({ from, body, handled }) =>
      handled && from !== leader.id && body.kind === 'request-vote' && body.term === leader.disk.term,
  )

/** Returns whether `receiver` should not yet learn that `leader` has been elected. */
function isHiddenFrom(arrival: Arrival, nodes: readonly Self[], leader: Self, receiver: Self, tenure: number): boolean {
  const { id, disk, timings } = leader
  const students = studentNodes(arrival.cluster)
  const isAlone = students.length === 1
  const deposed = nodes
    .filter(node => hasWonAndLeads(node) && students.includes(node.id) && node.disk.term === receiver.disk.term)
    .find(node => node.disk.term < disk.term && [node.id, loyalFollowerOf(arrival, node)].includes(receiver.id))
  if (deposed !== undefined) {
    const isDone = !awaitsProbe(arrival.cluster, deposed) && idleMsOf(deposed) >= NOTICE_MS
    return !isDone && tenure < TENURE.hiddenFromDeposed[isAlone ? 'alone' : 'inClass']
  }
  const mayBackRival = receiver.disk.term === disk.term && receiver.disk.votedFor === null && !knowsLeader(receiver)
  if (receiver.memory.role === 'follower' && !mayBackRival) return false
  // A rival that timed out would depose the leader before it has served.
  if (!isLeader(receiver) && electionDueAtMs(receiver) - receiver.clockMs < 2 * timings.heartbeatIntervalMs)
    return false
  if (isAlone && nodes.some(node => students.includes(node.id) && hasDeniedRival(node, leader))) return false
  const botKind = isAlone && disk.term > 1 ? 'fromLoneStudent' : 'bot'
  // The clients that wait at the predecessor should reach a lone student while their lease lasts.
  const studentKind = isAlone && hasWonAndLeads(leader) ? 'loneStudent' : 'student'
  return tenure < TENURE.hidden[students.includes(id) ? studentKind : botKind]
}

function routeHeartbeat(
  arrival: Arrival,
  nodes: readonly Self[],
  leader: Self,
  receiver: Self,
  seq: number,
): AdversaryVerdict {
  const { id, disk, memory, timings } = leader
  const sentAtMs = memory.recentHeartbeats.find(heartbeat => heartbeat.seq === seq)?.atMs
  if (sentAtMs === undefined || memory.electedAtMs === null) return 'deliver'
  const tenure = Math.round((sentAtMs - memory.electedAtMs) / timings.heartbeatIntervalMs)
  if (isHiddenFrom(arrival, nodes, leader, receiver, tenure)) return 'drop'
  // The answer would tell the leader that it has been replaced.
  if (receiver.disk.term > disk.term && nodes.some(node => isLeader(node) && node.disk.term > disk.term)) return 'drop'
  const isUnaffected = receiver.memory.role !== 'follower' || receiver.id === loyalFollowerOf(arrival, leader)
  if (isUnaffected && receiver.disk.term <= disk.term) return 'deliver'
  const students = studentNodes(arrival.cluster)
  const remainingMs = (lastHeartbeatOf(leader, students) - (tenure % TENURE.renewed)) * timings.heartbeatIntervalMs
  // If a lone student has a long timeout, one more heartbeat keeps their voters from standing first.
  const awaitsStudent =
    students.length === 1 &&
    nodes.some(
      node =>
        students.includes(node.id) &&
        knowsLeader(node) &&
        isSuccessor(arrival, node) &&
        electionDueAtMs(node) - node.clockMs > NOTICE_MS,
    )
  if (remainingMs < (awaitsStudent ? -timings.heartbeatIntervalMs : 0)) return 'drop'
  // The lease needs a majority, of which neither the contenders nor the nodes of earlier terms are part.
  const spareCount = nodes.filter(node => node.disk.term >= disk.term).length - majority(leader)
  const isContender = contendersAfter(arrival, { id, term: disk.term }).some(
    (contender, rank) => contender === receiver.id && rank < spareCount,
  )
  // A contender should time out just before the others may vote. A student needs time to notice.
  const noticeMs = students.includes(receiver.id) ? NOTICE_MS : 0
  const wouldBeLate = electionTimeoutMs(receiver) + noticeMs > remainingMs + timings.voteDelayMs
  return isContender && wouldBeLate && receiver.memory.leader?.term === disk.term ? 'drop' : 'deliver'
}

const isSuccessor = (arrival: Arrival, { id, memory: { leader } }: Self): boolean =>
  leader !== null && contendersAfter(arrival, leader)[0] === id

const isAboutToStand = (arrival: Arrival, node: Self): boolean =>
  isSuccessor(arrival, node) && Math.abs(node.clockMs - electionDueAtMs(node)) <= DECISION_MS

const candidacyAgeMs = ({ clockMs, memory }: Self): number => clockMs - memory.electionTimerStartedAtMs

/** Returns the candidate that should win `term`: the intended successor, or else the first to stand. */
function favouriteOf(arrival: Arrival, nodes: readonly Self[], term: number): NodeId | undefined {
  // A candidate that has also voted for its rival still stands.
  const candidates = nodes.filter(
    ({ id, disk, memory }) => disk.term === term && (disk.votedFor === id || memory.role !== 'follower'),
  )
  const successor = candidates.find(node => isSuccessor(arrival, node))
  return (successor ?? candidates.toSorted((a, b) => candidacyAgeMs(b) - candidacyAgeMs(a))[0])?.id
}

function routeVoteRequest(arrival: Arrival, nodes: readonly Self[], candidate: Self, voter: Self): AdversaryVerdict {
  const { body, heldMs } = arrival
  const students = studentNodes(arrival.cluster)
  const isAlone = students.length === 1
  const isSuperseded = !isCandidate(candidate) || heldMs >= candidate.timings.voteRetryMs
  const isRepeated = voter.inbox.some(
    ({ from, body: { term }, handled }) =>
      from === candidate.id && term === body.term && (!handled || voter.disk.term >= term),
  )
  if (isSuperseded || isRepeated) return 'drop'
  const isFavourite = favouriteOf(arrival, nodes, body.term) === candidate.id
  if (voter.disk.term >= body.term) {
    // In a class, the candidates have enough to do, and a vote after the winner's first heartbeat comes too late.
    const isFutile = voter.memory.role !== 'follower' || knowsLeader(voter)
    if (isFutile && !isAlone) return 'drop'
    return voter.disk.votedFor === null ? 'hold' : 'deliver'
  }
  // Nobody votes until all may, unless a lone student is waiting to be replaced.
  const awaited = isAlone && nodes.some(node => isLeader(node) && students.includes(node.id)) ? [voter] : nodes
  if (awaited.some(node => node.memory.role === 'follower' && node.disk.term < body.term && isVoteDelayed(node)))
    return 'hold'
  const followers = nodes.filter(({ memory }) => memory.role === 'follower')
  if (isAlone && followers.some(node => students.includes(node.id) && isAboutToStand(arrival, node))) return 'hold'
  // The first election of a lone student's round waits a while for their vote.
  const awaitsStudent =
    isAlone &&
    body.term === 1 &&
    candidacyAgeMs(candidate) < FIRST_VOTE_WAIT_MS &&
    followers.some(({ id }) => students.includes(id))
  const spareBots = followers.filter(({ id }) => !students.includes(id)).slice(majority(candidate) - 2)
  if (awaitsStudent && spareBots.includes(voter)) return 'hold'
  // After a power failure there is no old leader, so a bot that the favourite can spare backs the rival.
  const hasSpareVote =
    !nodes.some(node => isLeader(node) && node.disk.term < body.term) &&
    body.term > 1 &&
    followers.length >= majority(candidate)
  if (isAlone && hasSpareVote && voter === followers.findLast(({ id }) => !students.includes(id)))
    return isFavourite ? delayBy(arrival, candidate.timings.heartbeatIntervalMs) : 'deliver'
  const needsOldLeader = followers.length + 1 < majority(candidate)
  if (!isLeader(voter) || needsOldLeader) return isFavourite ? 'deliver' : 'hold'
  // The old leader's vote is kept for the rival. A lone student faces a client of the new leader instead.
  if (isAlone && students.includes(voter.id)) return 'hold'
  const isDeciding = candidate.memory.votes.length === majority(candidate) - 1
  return !isFavourite && isDeciding ? 'deliver' : 'hold'
}

/** Deposes each leader without telling it, and makes the next election close. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { from, to, body, cluster } = arrival
  if (body.kind === 'heartbeat-ack') return 'deliver'
  const nodes = runningNodes(arrival)
  const [sender, receiver] = [from, to].map(id => nodes.find(node => node.id === id))
  if (sender === undefined || receiver === undefined) return 'deliver'
  if (body.kind === 'heartbeat') return routeHeartbeat(arrival, nodes, sender, receiver, body.seq)
  if (body.kind === 'request-vote') return routeVoteRequest(arrival, nodes, sender, receiver)
  const students = studentNodes(cluster)
  const isDeciding = receiver.memory.votes.length === majority(receiver) - 1
  return delayBy(
    arrival,
    isDeciding && students.includes(to) ? DECIDING_VOTE_DELAY_MS[observeNode(cluster, from).playedBy] : 0,
  )
}

// The clients

const POLL_MS = 1_000
/** Most clients are needed only when requests pile up without a leader. Until then they seldom look. */
const SPARE_POLL_MS = 10 * POLL_MS
/** How long a node has had nothing to decide when a client comes to it. */
const IDLE_MS = { opening: 3_500, leader: 10_000, deposed: 11_000, follower: 22_000, lastCall: 4_000 }
/** After this long, a client comes even if it will be stranded. Bots replace a lone student sooner. */
const IDLE_MS_MAX = { inClass: 28_000, alone: 40_000 }
/** How many of its successor's clients a deposed leader faces. */
const PROBES_MAX = { inClass: 3, alone: 2, bot: 1 }

/** Returns how long ago a node last got something to decide, or was seen to decide it. */
function idleMsOf(node: Self): number {
  const { clockMs, memory, requests, inbox } = node
  const voteRequests = inbox.filter(({ body }) => body.kind === 'request-vote')
  const hasWork =
    (requests.length > 0 && (holdsLease(node) || knowsLeader(node))) ||
    voteRequests.some(({ handled }) => !handled) ||
    hasWonElection(node) ||
    (!isLeader(node) && clockMs >= (knowsLeader(node) ? silenceNoticedAtMs : electionDueAtMs)(node))
  if (hasWork) return 0
  const wasTimerStartedByHeartbeat = memory.electionTimerStartedAtMs - (memory.leader?.atMs ?? -Infinity) < POLL_MS
  const votes = inbox.filter(({ body }) => isCandidate(node) && body.kind === 'vote' && body.granted)
  const timesMs = [
    ...[...requests, ...voteRequests, ...votes].map(({ atMs }) => atMs),
    memory.answeredAtMs,
    memory.electedAtMs,
    wasTimerStartedByHeartbeat ? null : memory.electionTimerStartedAtMs,
  ]
  return clockMs - Math.max(...timesMs.map(atMs => atMs ?? -Infinity))
}

/** Returns how long a leader can still serve before the network lets its lease expire. */
function serviceLeftMs(leader: Self, students: readonly NodeId[]): number {
  const { clockMs, memory, timings } = leader
  const tenureMs = (clockMs - (memory.electedAtMs ?? clockMs)) % (TENURE.renewed * timings.heartbeatIntervalMs)
  const plannedMs = lastHeartbeatOf(leader, students) * timings.heartbeatIntervalMs + timings.leaseMs - tenureMs
  return holdsLease(leader) ? plannedMs : 0
}

/** Returns whether a node is due a client that will not be stranded at a leader whose lease runs out meanwhile. */
function isWorthAsking(node: Self, nodes: readonly Self[], students: readonly NodeId[]): boolean {
  const { clockMs, disk, memory, requests } = node
  const idleMs = idleMsOf(node)
  if (requests.length > 0) return false
  if (isLeader(node)) {
    const isNew = (memory.answeredAtMs ?? -Infinity) <= (memory.electedAtMs ?? clockMs)
    const spareMs = serviceLeftMs(node, students) - DECISION_MS
    return spareMs >= 0 && (isNew || spareMs < POLL_MS || idleMs >= IDLE_MS.leader)
  }
  const inTerm = nodes.filter(other => other.disk.term === disk.term)
  // A client at the winner would be there before its first lease.
  if (isCandidate(node)) return memory.votes.length === 1 && inTerm.some(other => other.memory.votes.length > 1)
  if (!knowsLeader(node)) {
    const isElectionUnderWay = disk.term > (memory.leader?.term ?? 0)
    const isOpening = disk.term === 0 && memory.firstTimeoutMs === null && idleMs >= IDLE_MS.opening
    return (isElectionUnderWay || isOpening) && idleMs > 0
  }
  const leader = inTerm.find(isLeader)
  // A client would have to wait while the node decides about an election.
  if (leader === undefined || silenceNoticedAtMs(node) - clockMs < IDLE_MS.lastCall) return false
  // The last clients of a term come as late as they can, because the followers then have none until the election.
  const spareMs = serviceLeftMs(leader, students) - 2 * DECISION_MS
  return spareMs >= 0 && idleMs >= IDLE_MS[spareMs < POLL_MS && students.length > 1 ? 'lastCall' : 'follower']
}

/** Counts the probes that wait at a node: clients that have been served in a later term than the node's. */
const probeCountOf = ({ clients }: Cluster, { id, disk }: Self): number =>
  clients.filter(({ pending, history }) => pending?.contacted === id && (history.at(-1)?.reply?.term ?? 0) > disk.term)
    .length

function awaitsProbe(cluster: Cluster, deposed: Self): boolean {
  const students = studentNodes(cluster)
  const kind = students.includes(deposed.id) ? (students.length === 1 ? 'alone' : 'inClass') : 'bot'
  return probeCountOf(cluster, deposed) < PROBES_MAX[kind]
}

/** Returns the node that a client should contact now, if any. */
function chooseNode(context: ScriptContext<ElectionTypes>): Self | undefined {
  const { previous, cluster } = context
  const nodes = runningNodes(context)
  const students = studentNodes(cluster)
  const term = previous?.reply?.term
  if (previous !== null && !previous.isHarmed) {
    const inTerm = nodes.filter(({ disk }) => disk.term === term)
    const otherLeader = inTerm.find(node => isLeader(node) && node.id !== previous.node)
    if (otherLeader !== undefined) return otherLeader
    // A client that was served in a term without a leader waits to see who wins it.
    if (inTerm.some(isCandidate) && !inTerm.some(isLeader)) return undefined
  }
  const seats = nodes.filter(({ id }) => students.length === 0 || students.includes(id))
  const overdue = seats.find(node => idleMsOf(node) >= IDLE_MS_MAX[students.length === 1 ? 'alone' : 'inClass'])
  const leader = nodes.find(holdsLease)
  const deposed = nodes.filter(
    node => isLeader(node) && node.disk.term < (leader?.disk.term ?? 0) && awaitsProbe(cluster, node),
  )
  if (leader !== undefined && deposed.length > 0) {
    // Only a client of the successor can tell that a deposed leader's reply is stale.
    if (term === leader.disk.term)
      return deposed.find(node => probeCountOf(cluster, node) === 0 || idleMsOf(node) >= IDLE_MS.deposed) ?? overdue
    const hasProbe = cluster.clients.some(({ pending, history }) =>
      pending === null ? history.at(-1)?.reply?.term === leader.disk.term : pending.contacted === leader.id,
    )
    if (!hasProbe) return leader
  }
  return overdue ?? seats.find(node => isWorthAsking(node, nodes, students))
}

/** Each client asks whichever node could give it a reply that contradicts its last one. */
export const probingClients: StageClients<ElectionTypes> = {
  clientCount: (nodes, level) => (handlesMessagesManually(level) ? 3 : 4 * nodes),
  // A request may wait at a deposed leader until it hears of the next.
  deadlineMs: 100_000,
  script(context) {
    const { client, n, nowMs, cluster } = context
    // The clients look at different moments, so that each sees the requests of the others.
    const sinceLookMs = (nowMs + POLL_MS - 10 * client) % POLL_MS
    const node = sinceLookMs === 0 ? chooseNode(context) : undefined
    const isSpare = n === 1 && client > cluster.nodes.length + cluster.clients.filter(({ pending }) => pending).length
    if (node === undefined) return { decideAtMs: nowMs - sinceLookMs + (isSpare ? SPARE_POLL_MS : POLL_MS) }
    return { atMs: nowMs, node: node.id, operation: requestOf(client, n) }
  },
}
