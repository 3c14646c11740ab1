// Finds the messages and requests that an incident involves, and the fault that did most to them. A root cause and a
// story both use this, so the fault that a cause names is one whose effect the story draws.

import { blocksLink, linkEffectOf } from '../faults/effects.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Blame } from '../sim/model/results.ts'
import type { NodeId } from '../sim/model/types.ts'
import type { Incident } from '../sim/model/view/story.ts'
import type { Disturbance, RoundTrace, TracedFault, TracedMessage, TracedRequest } from './round-trace.ts'

/** How long before an event a message can have been sent and still count as part of it. */
const LOOK_BACK_MS = 45_000
/** How long after a decision in a safe round its exchange is followed. */
const SEQUEL_MS = 6_000

/** Messages and requests, the most important first. */
export interface Involvement {
  messages: readonly TracedMessage[]
  requests: readonly TracedRequest[]
}

/** A fault, or null for the instructor, with what it did to the messages of an incident. */
export interface Exposure {
  fault: TracedFault | null
  /** The most important first. Empty if the fault only hit a node. */
  disturbances: readonly Disturbance[]
}

/** Returns the incident of a violation. */
export function incidentOf(facts: readonly Fact[], blame: Blame, violation: FactOf<'violated'>): Incident {
  const witness = violation.because.toSorted((a, b) => a - b).flatMap(n => facts[n] ?? [])
  if (!('node' in blame)) return { facts, violation, witness, node: null, decision: violation, mistake: null }
  const decision = blame.kind === 'late' ? blame.trigger : blame.move
  return { facts, violation, witness, node: blame.node, decision, mistake: blame.mistake }
}

/** Returns the messages and requests that some facts are about, without repetitions. */
export const subjectsOf = (trace: RoundTrace, facts: readonly Fact[]): Involvement => ({
  messages: [...new Set(facts.flatMap(fact => trace.messageOf(fact) ?? []))],
  requests: [...new Set(facts.flatMap(fact => trace.requestOf(fact) ?? []))],
})

/** Returns the sending of each message in the exchanges of some facts, up to the end of the incident. */
function exchangesOf(trace: RoundTrace, { decision, violation }: Incident, facts: readonly Fact[]): Fact[] {
  const endMs = violation?.atMs ?? decision.atMs + SEQUEL_MS
  return facts.flatMap(fact => {
    const fromMs = trace.requestOf(fact)?.start.atMs ?? fact.atMs - LOOK_BACK_MS
    return trace.exchangeOf(fact).flatMap(({ sent }) => (sent.atMs >= fromMs && sent.atMs <= endMs ? sent : []))
  })
}

/** Returns the last message that each peer sent to the node before its decision, whether or not it arrived. */
function lastSentTo({ facts, node, decision }: Incident): Fact[] {
  const bySender = new Map<NodeId, Fact>()
  for (let n = decision.n; (facts[n]?.atMs ?? -Infinity) >= decision.atMs - LOOK_BACK_MS; n--) {
    const fact = facts[n]
    if (fact?.kind === 'sent' && fact.to === node && !bySender.has(fact.node)) bySender.set(fact.node, fact)
  }
  return [...bySender.values()]
}

/**
 * Returns what an incident involves: the decision, the witness and their exchanges and, if the decision followed no
 * message of its own exchange, the latest news that was sent to the node. `Scoring.involvedFacts` can amend that.
 */
export function involvementOf({ scoring }: Mission, trace: RoundTrace, incident: Incident): Involvement {
  const { decision, witness } = incident
  const own = exchangesOf(trace, incident, [decision])
  const news = own.some(({ n }) => n < decision.n) ? [] : lastSentTo(incident)
  const latestFirst = witness.toReversed()
  const facts = [decision, ...latestFirst, ...own, ...news, ...exchangesOf(trace, incident, latestFirst)]
  return subjectsOf(trace, scoring.involvedFacts(incident, facts))
}

/** Returns whether a fault blocks a link completely. */
export const blocksAnyLink = ({ start }: Pick<TracedFault, 'start'>, ids: readonly NodeId[]): boolean =>
  start.links.some(([from, to]) => blocksLink(linkEffectOf(start, from, to, { ids, phase: 0 })))

/** Returns whether a fault acts on nodes or their clocks, and not on links. */
export const actsOnNodes = ({ start }: TracedFault): boolean => start.links.length === 0

/** Returns whether a fault hits a node or blocks a link, or is null for something that the instructor did by hand. */
export const isSevereFault = (fault: TracedFault | null, ids: readonly NodeId[]): boolean =>
  fault === null || actsOnNodes(fault) || blocksAnyLink(fault, ids)

/** How much a disturbed message, and a node that was hit, count towards a fault's part in an incident. */
export const FAULT_WEIGHTS = { lost: 3, delayed: 1, duplicated: 1, node: 4 }
/** What the deciding node itself suffered counts this many times. */
const OWN_FACTOR = 2
/** A severe fault counts this many times, because a plan may add a little latency or loss throughout a round. */
const SEVERE_FACTOR = 3

/** How soon after a pause a message of the paused node must be handled to count as held up by it. */
const AFTER_PAUSE_MS = 12_000

/** Returns whether a pause of its sender held up the message to which a decision responds. */
function heldUpSender(trace: RoundTrace, { start, endMs }: TracedFault, decision: Fact): boolean {
  const sent = trace.messageOf(decision)?.sent
  if (sent === undefined || start.type !== 'pause' || !start.nodes.includes(sent.node)) return false
  return endMs <= sent.atMs && decision.atMs <= endMs + AFTER_PAUSE_MS
}

/** Returns whether a disturbance had begun before `end`. Holding a duplicate has no effect until that arrives. */
function hadEffectBy({ fact, message: { endings } }: Disturbance, end: Fact): boolean {
  if (fact.kind !== 'held' || fact.copy === 0) return fact.n < end.n
  return endings.some(({ copy, n }) => copy === fact.copy && n < end.n)
}

/** Returns the faults that the witness cites. */
function citedFaults(trace: RoundTrace, { facts, node, decision, violation, witness }: Incident): TracedFault[] {
  // A minimal witness omits the power failure that made a node forget what it had done in the first step.
  const lostWrites = facts
    .slice(Math.min(decision.n, witness[0]?.n ?? Infinity), (violation ?? decision).n)
    .filter(fact => fact.kind === 'crashed' && fact.lostWrite && fact.node === node)
  return [...witness, ...lostWrites]
    .flatMap(({ n, because }) => [n, ...because])
    .flatMap(n => trace.faultBehind(n) ?? [])
}

/**
 * Returns the faults that had a part in an incident, the greatest part first. A fault has a part if it disturbed one of
 * `messages`, however long ago it ended, or if it hit a node of the incident while the incident lasted.
 */
export function exposuresOf(trace: RoundTrace, incident: Incident, messages: readonly TracedMessage[]): Exposure[] {
  const { node, decision, violation, witness } = incident
  const end = violation ?? decision
  const nodes = new Set([node, ...witness.map(fact => fact.node)])
  const fromMs = Math.min(trace.requestOf(decision)?.start.atMs ?? decision.atMs, witness[0]?.atMs ?? Infinity)
  const cited = citedFaults(trace, incident)
  const all = messages.flatMap(({ disturbances }) => disturbances.filter(other => hadEffectBy(other, end)))
  const weigh = ({ kind, message: { sent } }: Disturbance): number =>
    FAULT_WEIGHTS[kind] * (sent.node === node || sent.to === node ? OWN_FACTOR : 1)
  function weighNodes(fault: TracedFault): number {
    if (heldUpSender(trace, fault, decision)) return FAULT_WEIGHTS.node
    if (!actsOnNodes(fault) || (fault.endMs < fromMs && !cited.includes(fault))) return 0
    const hit = fault.start.nodes.filter(id => nodes.has(id))
    if (hit.length === 0) return 0
    return FAULT_WEIGHTS.node * (hit.some(id => id === node) ? OWN_FACTOR : 1)
  }
  return [null, ...trace.faults.filter(({ start }) => start.n < end.n).toReversed()]
    .map(fault => {
      const disturbances = all.filter(other => other.fault === fault).toSorted((a, b) => weigh(b) - weigh(a))
      const sum = disturbances.reduce((total, other) => total + weigh(other), fault === null ? 0 : weighNodes(fault))
      const isSevere = sum > 0 && isSevereFault(fault, trace.nodes)
      const isFirst = fault === null || cited.includes(fault)
      return { fault, disturbances, isFirst, weight: sum * (isSevere ? SEVERE_FACTOR : 1) }
    })
    .filter(({ weight }) => weight > 0)
    .toSorted((a, b) => Number(b.isFirst) - Number(a.isFirst) || b.weight - a.weight)
}

/**
 * Returns the fault that did most to expose a decision, preferring those that `Scoring.couldExpose` allows. It returns
 * null only if no fault lost or delayed a message of the incident, or any other message of its clients' requests.
 */
export function findExposure(mission: Mission, trace: RoundTrace, incident: Incident): Exposure | null {
  const { decision, violation, witness } = incident
  const { messages, requests } = involvementOf(mission, trace, incident)
  const move = decision.kind === 'acted' ? decision : undefined
  const couldExpose = ({ fault }: Exposure): boolean =>
    fault === null ||
    violation === null ||
    (mission.scoring.couldExpose?.(fault.start, violation, move, trace.facts) ?? true)
  const preferred = exposuresOf(trace, incident, messages).find(couldExpose)
  if (preferred !== undefined) return preferred
  const proven = subjectsOf(trace, [decision, ...witness])
  const operations = [...requests, ...proven.requests].flatMap(({ start }) => trace.exchangeOf(start))
  const others = exposuresOf(trace, incident, [...new Set([...messages, ...proven.messages, ...operations])])
  return others.find(({ disturbances }) => disturbances.some(({ kind }) => kind !== 'duplicated')) ?? null
}
