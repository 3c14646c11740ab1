// The network and the clients that look for mistakes in `election`. Left alone, the first candidate wins unopposed and
// leads for ever. Here each leader soon loses its heartbeats, first those to two nodes that then compete for the next
// term: the successor gets a bare majority, and its rival is one wrong vote short of another. The old leader hears of
// all this last, and a client that one node has served goes straight to any other that believes that it leads.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { majority } from '../kit/protocol.ts'
import { delayBy, leastBusyOf, observeNode, runningNodes, sinceLastRequestMs, studentNodes } from '../kit/stages.ts'
import {
  electionDueAtMs,
  electionTimeoutMs,
  holdsLease,
  isCandidate,
  isLeader,
  isVoteDelayed,
  knowsLeader,
  leaseExpiresAtMs,
} from './protocol.ts'
import type { ElectionTypes, Self } from './state.ts'
import { requestOf } from './workload.ts'

type Arrival = AdversaryContext<ElectionTypes>

const hasWonAndLeads = (node: Self): boolean => isLeader(node) && node.memory.votes.length >= majority(node)

// The network

/** Periods of a leader's tenure, in heartbeat intervals since its election. */
const TENURE = {
  /** Until then, its predecessor and its rival do not hear it. */
  hidden: { student: 3, bot: 2, loneStudent: 1, fromLoneStudent: 3 },
  /** Its last heartbeat that arrives. A lone student's round is short, and so is every tenure in it. */
  last: { inClass: 6, alone: 3, beforeLoneStudent: 4 },
  /** If nobody has replaced it by then, its tenure starts again. */
  renewed: 16,
}
/** The delay of the vote that completes a majority, by voter. The candidate has time to lead too early. */
const DECIDING_VOTE_DELAY_MS = { bot: 4_000, student: 2_000 }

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
  // In the guided stage, a lone student has led the first term, and votes in the next two contested elections.
  const order = isAlone && stage === 'guided' && leader.term <= 3 ? bots : [...inTurn, ...bots]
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

function routeHeartbeat(arrival: Arrival, leader: Self, receiver: Self, seq: number): AdversaryVerdict {
  const { id, disk, memory, timings } = leader
  const sentAtMs = memory.recentHeartbeats.find(heartbeat => heartbeat.seq === seq)?.atMs
  if (sentAtMs === undefined || memory.electedAtMs === null) return 'deliver'
  const tenure = Math.round((sentAtMs - memory.electedAtMs) / timings.heartbeatIntervalMs)
  const isFollower = receiver.memory.role === 'follower'
  const mayBackRival = receiver.disk.term === disk.term && receiver.disk.votedFor === null && !knowsLeader(receiver)
  const students = studentNodes(arrival.cluster)
  const isAlone = students.length === 1
  const botKind = isAlone && disk.term > 1 ? 'fromLoneStudent' : 'bot'
  // The clients that wait at the predecessor should reach a lone student while their lease lasts.
  const studentKind = isAlone && hasWonAndLeads(leader) ? 'loneStudent' : 'student'
  const isHidden = tenure < TENURE.hidden[students.includes(id) ? studentKind : botKind]
  const isSettled =
    isAlone && students.some(student => hasDeniedRival(observeNode(arrival.cluster, student).self, leader))
  if (isHidden && !isSettled && (!isFollower || mayBackRival)) return 'drop'
  if (!isFollower && receiver.disk.term <= disk.term) return 'deliver'
  const contenders = contendersAfter(arrival, { id, term: disk.term })
  const kindIfAlone = contenders.some(contender => students.includes(contender)) ? 'beforeLoneStudent' : 'alone'
  const last = TENURE.last[isAlone ? kindIfAlone : 'inClass']
  const remainingMs = (last - (tenure % TENURE.renewed)) * timings.heartbeatIntervalMs
  if (remainingMs < 0) return 'drop'
  // A contender should time out just before the others may vote. A student needs time to notice.
  const noticeMs = students.includes(receiver.id) ? (isAlone ? 2 : 1) * timings.heartbeatIntervalMs : 0
  const isContender = contenders.includes(receiver.id)
  const wouldBeLate = electionTimeoutMs(receiver) + noticeMs > remainingMs + timings.voteDelayMs
  return isContender && wouldBeLate && receiver.memory.leader?.term === disk.term ? 'drop' : 'deliver'
}

/** Returns the candidate that should win `term`: the intended successor, or else the first to stand. */
function favouriteOf(arrival: Arrival, nodes: readonly Self[], term: number): NodeId | undefined {
  // A candidate that has also voted for its rival still stands.
  const candidates = nodes.filter(
    ({ id, disk, memory }) => disk.term === term && (disk.votedFor === id || memory.role !== 'follower'),
  )
  const ageOf = ({ clockMs, memory }: Self): number => clockMs - memory.electionTimerStartedAtMs
  const isSuccessor = ({ id, memory: { leader } }: Self): boolean =>
    leader !== null && contendersAfter(arrival, leader)[0] === id
  return (candidates.find(isSuccessor) ?? candidates.toSorted((a, b) => ageOf(b) - ageOf(a))[0])?.id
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
  if (body.kind === 'heartbeat') return routeHeartbeat(arrival, sender, receiver, body.seq)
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
/** A lease that has been expired for this long is unlikely to be renewed. */
const LAPSE_MS = 3_000
/** The shortest time between two ordinary requests. */
const REQUEST_GAP_MS = { alone: 18_000, inClass: 1_000, atLeader: 9_000, atLoneLeader: 7_000 }
/** No client sends an ordinary request while more than this are pending, so the load follows the students' pace. */
const PENDING_MAX = 3
/** A lease with this much left outlasts a student's decision. */
const FRESH_LEASE_MS = 6_500
/** A lone student whose lease expired this long ago gets a client even if there is no successor yet. */
const SUCCESSION_MS_MAX = 32_000

/** Returns whether a request would give a node a decision, without ending up at a leader that is cut off. */
function isWorthAsking(node: Self, nodes: readonly Self[]): boolean {
  if (node.requests.length > (knowsLeader(node) ? 0 : 1) || isLeader(node)) return false
  const actualLeader = nodes.find(other => isLeader(other) && other.disk.term === node.disk.term)
  if (isCandidate(node))
    return (
      node.memory.votes.length === 1 &&
      nodes.some(({ memory, disk }) => disk.term === node.disk.term && memory.votes.length > 1)
    )
  const { leader } = node.memory
  if (!knowsLeader(node) || leader === null) return node.disk.term > (leader?.term ?? 0)
  const hasJustHeard = node.clockMs - leader.atMs < node.timings.heartbeatIntervalMs / 2
  return hasJustHeard && actualLeader !== undefined
}

const isAboutToLead = (node: Self): boolean =>
  isCandidate(node) || (!isLeader(node) && Math.abs(electionDueAtMs(node) - node.clockMs) < REQUEST_GAP_MS.atLeader)

/** Returns a leader whose reply would contradict the one that the node `server` gave in `term`. */
function findPretender(nodes: readonly Self[], server: NodeId, term: number): Self | undefined {
  const leaders = nodes.filter(isLeader)
  const others = leaders.filter(({ id }) => id !== server)
  const stale = others.find(({ disk, requests }) => disk.term < term && requests.length <= PENDING_MAX)
  return others.find(({ disk }) => disk.term === term) ?? (leaders.some(({ id }) => id === server) ? stale : undefined)
}

/**
 * Returns the node to contact while a lone student leads. Once their lease runs out, a client comes to them only from
 * the successor, because no other could tell that their reply is stale.
 */
function chooseAroundLeader(student: Self, nodes: readonly Self[], quietMs: number): NodeId | undefined {
  const successor = nodes.find(node => isLeader(node) && node.disk.term > student.disk.term)
  if (successor !== undefined)
    return successor.requests.length === 0 && (!holdsLease(successor) || student.requests.length === 0)
      ? successor.id
      : undefined
  if (quietMs < REQUEST_GAP_MS.atLoneLeader) return undefined
  const leftMs = (leaseExpiresAtMs(student) ?? student.clockMs) - student.clockMs
  return (leftMs >= FRESH_LEASE_MS || leftMs <= -SUCCESSION_MS_MAX) && student.requests.length === 0
    ? student.id
    : undefined
}

/** Returns the node that a client should contact now, if any. */
function chooseNode(context: ScriptContext<ElectionTypes>): NodeId | undefined {
  const { previous, cluster } = context
  const nodes = runningNodes(context)
  const students = studentNodes(cluster)
  if (previous?.reply && !previous.isHarmed) {
    const { term } = previous.reply
    const pretender = findPretender(nodes, previous.node, term)
    if (pretender !== undefined) return pretender.id
    // A client that was served in a term without a leader waits to see who wins it.
    const inTerm = nodes.filter(({ disk }) => disk.term === term)
    if (inTerm.some(isCandidate) && !inTerm.some(isLeader)) return undefined
  }
  const loneStudent = students.length === 1 ? nodes.find(({ id }) => id === students[0]) : undefined
  if (loneStudent !== undefined && hasWonAndLeads(loneStudent))
    return chooseAroundLeader(loneStudent, nodes, sinceLastRequestMs(context))
  const withoutLease = nodes.find(
    node =>
      students.includes(node.id) &&
      isLeader(node) &&
      node.clockMs > (leaseExpiresAtMs(node) ?? -Infinity) + LAPSE_MS &&
      node.requests.length === 0,
  )
  if (withoutLease !== undefined) return withoutLease.id
  // The client with the newest reply is the likeliest to notice a contradiction.
  const termOf = (request?: typeof previous): number => request?.reply?.term ?? 0
  if (cluster.clients.some(({ pending, history }) => pending === null && termOf(history.at(-1)) > termOf(previous)))
    return undefined
  if (sinceLastRequestMs(context) < REQUEST_GAP_MS[students.length > 1 ? 'inClass' : 'alone']) return undefined
  // A request that waited for the student's election would reach them before their first lease.
  if (loneStudent !== undefined && isAboutToLead(loneStudent)) return undefined
  if (loneStudent?.memory.role === 'follower' && loneStudent.requests.length === 0) return loneStudent.id
  const newestTerm = Math.max(...nodes.map(({ disk }) => disk.term))
  const current = nodes.filter(({ disk }) => disk.term === newestTerm)
  if (current.flatMap(({ requests }) => requests).length > PENDING_MAX) return undefined
  const candidates = current.filter(node => isWorthAsking(node, nodes)).map(({ id }) => id)
  if (candidates.length > 0) return leastBusyOf(context, candidates)
  return sinceLastRequestMs(context) < REQUEST_GAP_MS.atLeader ? undefined : current.find(holdsLease)?.id
}

/** Each client asks whichever node could give it a reply that contradicts its last one. */
export const probingClients: StageClients<ElectionTypes> = {
  clientCount: (nodes, level) => (handlesMessagesManually(level) ? 3 : nodes + 2),
  // A request may wait at a deposed leader until it hears of the next.
  deadlineMs: 100_000,
  script(context) {
    const { client, n, nowMs } = context
    // The clients look at different moments, so that each sees the requests of the others.
    if (nowMs === 0) return { decideAtMs: 3_500 + 100 * client }
    const node = chooseNode(context)
    if (node === undefined) return { decideAtMs: nowMs + POLL_MS + 10 * client }
    return { atMs: nowMs, node, operation: requestOf(client, n) }
  },
}
