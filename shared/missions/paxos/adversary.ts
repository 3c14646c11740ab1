// The network and the clients that look for mistakes in `paxos`. Each client asks several nodes about the same flight,
// and wants another gate each time, so only the adoption of reported values keeps their answers the same. Every other
// flight also gets a duel: the first proposal stalls one acceptance short of a majority while a rival prepares, and
// then arrives where a single broken promise would get it chosen. Latecomers go to the students who have had no client
// for a while.

import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { majority } from '../kit/protocol.ts'
import { delayBy, idleStudentNodes, leastBusyOf, observeNode } from '../kit/stages.ts'
import { acceptorState, highestReport, instanceOf, pendingAttempts, roundOf } from './protocol.ts'
import { GATES, parseGate } from './state.ts'
import type { Gate, PaxosTypes, Self } from './state.ts'

type Cluster = ObservedCluster<PaxosTypes>
type Arrival = AdversaryContext<PaxosTypes>
type Client = ScriptContext<PaxosTypes>

const hasDuel = (flight: number): boolean => flight % 2 === 0
/** In these duels the rival has not heard of the first ballot, so its own may be the lower one. */
const hasBlindDuel = (flight: number): boolean => flight % 4 === 0

const acceptorsOf = ({ nodes }: Cluster, flight: number) =>
  nodes.map(({ self }) => ({ id: self.id, ...acceptorState(self.disk, flight) }))

const requestAt = ({ requests }: Self, flight: number) => requests.find(({ operation }) => operation.flight === flight)

// The network

/** How long a message waits for a rival's ballot at most. */
const STALL_MS = 10_000
/** The delay of a report or an Accept that a majority needs. The proposer has time to act too early. */
const NEEDED_DELAY_MS = 3_000
/** The delay of a report that a majority of empty promises can overtake. */
const REPORT_DELAY_MS = 10_000
/** About how long a student needs for both phases. */
const BALLOT_MS = 21_000

function delayRequest(arrival: Arrival): AdversaryVerdict {
  const { from, to, body, cluster, rng } = arrival
  const { flight, ballot } = body
  const { self: proposer, isUp } = observeNode(cluster, from)
  const acceptors = acceptorsOf(cluster, flight)
  const { promisedBallot, accepted: held } = acceptorState(observeNode(cluster, to).self.disk, flight)
  if (!isUp || promisedBallot > ballot) return 'deliver'
  const isFirstOfDuel =
    hasDuel(flight) && requestAt(proposer, flight)?.operation.claim === 'first' && roundOf(ballot) === 1
  const outsider = proposer.peers[rng.between('outsider', String(flight), 0, proposer.peers.length - 1)]
  if (isFirstOfDuel && hasBlindDuel(flight) && to === outsider && promisedBallot === 0)
    return delayBy(arrival, 2 * STALL_MS)
  if (body.kind !== 'accept' || (held !== null && held.value !== body.value)) return 'deliver'
  // No more than a majority accepts a ballot, so the next proposer gets promises that differ.
  if (acceptors.filter(({ accepted }) => accepted?.ballot === ballot).length >= majority(proposer)) return 'drop'
  const holderCount = acceptors.filter(({ accepted }) => accepted !== null).length
  if (holderCount >= majority(proposer)) return 'deliver'
  // The proposer has no client any more, although nothing is chosen.
  if (requestAt(proposer, flight) === undefined) return 'drop'
  if (holderCount < majority(proposer) - 1) return 'deliver'
  return delayBy(arrival, isFirstOfDuel ? STALL_MS : NEEDED_DELAY_MS)
}

/** Keeps a proposal short of its majority, and hides it from the next proposer. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { body, to, cluster } = arrival
  if (body.kind === 'prepare' || body.kind === 'accept') return delayRequest(arrival)
  const { self, isUp } = observeNode(cluster, to)
  if (body.kind === 'promise' && body.accepted !== null) {
    const emptyCount = acceptorsOf(cluster, body.flight).filter(({ accepted }) => accepted === null).length
    return delayBy(arrival, emptyCount >= majority(self) ? REPORT_DELAY_MS : NEEDED_DELAY_MS)
  }
  if (body.kind !== 'chosen' || !isUp) return 'deliver'
  // The loser of a duel must find the winner's value by itself, if its client can wait for another ballot.
  const retryAtMs = instanceOf(self, body.flight).attempt?.retryAtMs ?? Infinity
  return retryAtMs + BALLOT_MS < (requestAt(self, body.flight)?.deadlineAtMs ?? 0) ? 'drop' : 'deliver'
}

// The clients

const LOOK_INTERVAL_MS = 1_000
/** Differs between clients. Two that decide at the same moment would choose the same idle node. */
const lookIntervalMs = ({ client }: Client): number => LOOK_INTERVAL_MS + 10 * client
/** How many nodes a passenger asks about one flight. */
const ASKS_PER_FLIGHT = 4

const drawGate = ({ rng, n }: Client, unlike?: Gate): Gate => {
  const gates = GATES.filter(gate => gate !== unlike)
  return parseGate(gates[rng.between('gate', String(n), 0, gates.length - 1)])
}

/** Returns a request to one of the candidates, if possible to one that has no other client or is only backing off. */
function askOneOf(context: Client, candidates: readonly NodeId[], operation: Omit<PaxosTypes['operation'], 'kind'>) {
  const free = candidates.filter(id => {
    const { self, isUp } = observeNode(context.cluster, id)
    return (
      isUp &&
      self.requests.length ===
        pendingAttempts(self).filter(({ attempt }) => Object.keys(attempt.rejections).length > 0).length
    )
  })
  const longestIdle = idleStudentNodes(context, 0).find(id => candidates.includes(id))
  const node = longestIdle ?? leastBusyOf(context, free.length > 0 ? free : candidates)
  return { atMs: context.nowMs, node, operation: { kind: 'assign-gate', ...operation } as const }
}

/** Returns the acceptors that are up and have not been proposers for a flight. */
const newcomersTo = (cluster: Cluster, flight: number) =>
  acceptorsOf(cluster, flight).filter(({ id }) => {
    const { self, isUp } = observeNode(cluster, id)
    return isUp && instanceOf(self, flight).attempt === null
  })

function nextForPassenger(context: Client, passengerCount: number) {
  const { client, nowMs, previous, history, cluster, nodes } = context
  const decideAtMs = previous === null ? 1_000 + 3_000 * client : previous.endedMs + lookIntervalMs(context)
  if (nowMs < decideAtMs) return { decideAtMs }
  if (cluster.nodes.every(({ isUp }) => !isUp)) return { decideAtMs: nowMs + lookIntervalMs(context) }
  if (previous !== null) {
    const { flight } = previous.operation
    const newcomers = newcomersTo(cluster, flight)
    const unaware = newcomers.filter(({ accepted }) => accepted === null)
    const candidates = (unaware.length > nodes.length / 2 ? unaware : newcomers).map(({ id }) => id)
    const askCount = history.filter(({ operation }) => operation.flight === flight).length
    if (askCount < ASKS_PER_FLIGHT && candidates.length > 0)
      return askOneOf(context, candidates, { flight, requestedValue: drawGate(context, previous.reply?.value) })
  }
  const flight = previous === null ? client + 1 : previous.operation.flight + passengerCount
  return askOneOf(context, nodes, {
    flight,
    requestedValue: drawGate(context),
    claim: hasDuel(flight) ? 'first' : 'only',
  })
}

/** A rival asks about a passenger's flight as soon as its first value is proposed. */
function nextForRival(context: Client, passenger: number) {
  const { nowMs, previous, cluster } = context
  const later = { decideAtMs: nowMs + lookIntervalMs(context) }
  const operation = cluster.clients[passenger]?.pending?.operation
  if (operation?.claim !== 'first' || operation.flight === previous?.operation.flight) return later
  const { flight, requestedValue } = operation
  const newcomers = newcomersTo(cluster, flight)
  if (newcomers.length === 0 || acceptorsOf(cluster, flight).every(({ accepted }) => accepted === null)) return later
  const outsiders = newcomers.filter(({ promisedBallot }) => promisedBallot === 0)
  const candidates = (outsiders.length > 0 ? outsiders : newcomers).map(({ id }) => id)
  return askOneOf(context, candidates, { flight, requestedValue: drawGate(context, requestedValue) })
}

const LATECOMER_COUNT = 2
/** How long a student's node has had no client when a latecomer asks it. */
const IDLE_MS = 28_000

/** Returns the latest flight that `node` has not proposed for, if possible one that no other client is asking about. */
function flightForLatecomer(cluster: Cluster, node: NodeId): number | undefined {
  const pending = cluster.clients.flatMap(client => client.pending?.operation ?? [])
  const finished = cluster.clients.flatMap(({ history }) => history.map(({ operation }) => operation))
  const flights = [...finished, ...pending.filter(({ claim }) => claim !== 'only')]
    .map(({ flight }) => flight)
    .filter(flight => newcomersTo(cluster, flight).some(({ id }) => id === node))
    .toSorted((a, b) => b - a)
  return flights.find(flight => pending.every(other => other.flight !== flight)) ?? flights[0]
}

/** A latecomer asks an idle student about an earlier flight. */
function nextForLatecomer(context: Client) {
  const { nowMs, cluster } = context
  for (const node of idleStudentNodes(context, IDLE_MS)) {
    const flight = flightForLatecomer(cluster, node)
    if (flight === undefined) continue
    const highest = highestReport(acceptorsOf(cluster, flight).map(({ accepted }) => accepted))
    return askOneOf(context, [node], { flight, requestedValue: drawGate(context, highest?.value) })
  }
  return { decideAtMs: nowMs + lookIntervalMs(context) }
}

/** Returns a request to a node that has learned another gate than the only one that the client was told, if any has. */
function secondOpinion(context: Client) {
  const { previous, history, cluster } = context
  if (!previous?.reply) return undefined
  const { flight, value } = previous.reply
  if (history.some(({ reply }) => reply?.flight === flight && reply.value !== value)) return undefined
  const dissenters = cluster.nodes
    .filter(({ self, isUp }) => isUp && (instanceOf(self, flight).chosen?.value ?? value) !== value)
    .map(({ self }) => self.id)
  return dissenters.length > 0 ? askOneOf(context, dissenters, { flight, requestedValue: value }) : undefined
}

/** The passengers, a rival for each, and the latecomers. */
export const probingClients: StageClients<PaxosTypes> = {
  clientCount: (nodes, level) => 2 * (handlesMessagesManually(level) ? 2 : Math.max(2, nodes - 2)) + LATECOMER_COUNT,
  script(context) {
    const { client, cluster } = context
    const count = (cluster.clients.length - LATECOMER_COUNT) / 2
    const request = secondOpinion(context)
    if (request !== undefined) return request
    if (client < count) return nextForPassenger(context, count)
    return client < 2 * count ? nextForRival(context, client - count) : nextForLatecomer(context)
  },
}
