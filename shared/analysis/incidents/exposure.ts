// Finds the fault that exposed a mistake, by the rule that the mission declares for it. `ExposedBy` states the rules.
// Each follows a message's fate or a node's fact to the fault that it cites.

import { nodeEffectOf } from '../../faults/effects.ts'
import { unreachable } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { harmOf } from '../../sim/model/incident.ts'
import type { ExposedBy, Exposure, IncidentContext } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { brokenAssumptionOf } from '../../sim/model/results.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { withoutAttempt } from '../round-trace.ts'
import type { Disturbance, RoundTrace, TracedFault, TracedMessage } from '../round-trace.ts'
import { actsOnNodes, separatedBy } from './involvement.ts'
import type { Evidence } from './involvement.ts'

/** Returns what a fault had done to a node by the time of `end`. Faults that overlap last until the node runs again. */
export function exposureAtNode(trace: RoundTrace, fault: TracedFault, node: NodeId, end: Fact): Exposure {
  const { start } = fault
  const effectOf = (other: TracedFault) =>
    nodeEffectOf(other.start, node, { ids: trace.nodes, phase: 0 })?.power ?? 'other'
  const effect = effectOf(fault)
  if (effect === 'crash' || effect === 'power-cut') {
    const restart = trace.facts.slice(start.n, end.n).find(fact => fact.kind === 'restarted' && fact.node === node)
    return { effect, start, node, atMs: start.atMs, endMs: restart?.atMs ?? null }
  }
  const endMs = trace.faults
    .filter(other => effect === 'pause' && effectOf(other) === effect)
    .reduce((untilMs, other) => (other.start.atMs < untilMs ? Math.max(untilMs, other.endMs) : untilMs), fault.endMs)
  return { effect, start, node, atMs: start.atMs, endMs: endMs <= end.atMs ? endMs : null }
}

/** Returns what a fault did to a message, or to the receiver at which the message got stuck. */
export function exposureOfMessage(trace: RoundTrace, disturbance: Disturbance, end: Fact): Exposure {
  const { kind, fault, message, fact } = disturbance
  const { sent } = message
  if (fault !== null && actsOnNodes(fault)) return exposureAtNode(trace, fault, sent.to, end)
  const start = fault?.start ?? null
  const isPartition = fault !== null && separatedBy(fault, trace.nodes, sent.node).includes(sent.to)
  return { effect: kind, start, isPartition, message: sent, atMs: fact.atMs }
}

interface Search {
  trace: RoundTrace
  incident: IncidentContext
  evidence: Evidence
  harm: Fact
}

/** Returns the fault because of which neither a message nor any retransmission of it had arrived by `deadline`. */
export function findObstacle(
  { trace, harm }: Pick<Search, 'trace' | 'harm'>,
  message: TracedMessage | undefined,
  deadline: Fact,
): Exposure | null {
  if (message === undefined) return null
  const id = withoutAttempt(message.sent.message)
  const body = JSON.stringify(message.sent.body)
  // A late card has the number of its event, but a later time.
  const isInTime = ({ n, atMs }: Fact): boolean => n < deadline.n || atMs < deadline.atMs
  const hasArrived = trace.messages.some(
    ({ sent, endings }) =>
      withoutAttempt(sent.message) === id &&
      JSON.stringify(sent.body) === body &&
      endings.some(ending => ending.kind === 'delivered' && isInTime(ending)),
  )
  const obstacles = message.disturbances
    .filter(({ kind, fact }) => kind !== 'duplicated' && fact.n < harm.n)
    // A pause dates its delay from the sending, even if it began much later.
    .filter(({ fault }) => fault === null || isInTime(fault.start))
  const last = obstacles.at(-1)
  if (hasArrived || last === undefined || message.dueMs > deadline.atMs) return null
  return obstacles.some(({ fact }) => isInTime(fact)) ? exposureOfMessage(trace, last, harm) : null
}

function findUnheard(search: Search): Exposure | null {
  const { node, decision, subject, witness } = search.incident
  const senders = new Set([subject, ...witness.map(fact => fact.node)])
  const latest = search.evidence.messages.findLast(
    ({ sent, dueMs }) => sent.to === node && dueMs <= decision.atMs && senders.has(sent.node),
  )
  return findObstacle(search, latest, decision)
}

function findUndelivered(search: Search, kind: string): Exposure | null {
  const { trace, incident, evidence, harm } = search
  const attempts = trace
    .exchangeOf(incident.decision)
    .filter(({ sent }) => sent.body.kind === kind && sent.to === evidence.harmedNode)
  return findObstacle(search, attempts.find(attempt => evidence.messages.includes(attempt)) ?? attempts[0], harm)
}

function findMissed(search: Search, sendings: readonly Fact[]): Exposure | null {
  const { trace, incident, harm } = search
  for (const message of sendings.map(sent => trace.messageOf(sent))) {
    const obstacle = findObstacle(search, message, message?.sent.to === incident.node ? incident.decision : harm)
    if (obstacle !== null) return obstacle
  }
  return null
}

/** Returns the fault because of which the decision's message had arrived twice. */
export function findDuplication({ trace, incident: { decision }, harm }: Omit<Search, 'evidence'>): Exposure | null {
  const { endings = [], disturbances = [] } = trace.messageOf(decision) ?? {}
  const arrivals = endings.filter(({ kind, n }) => kind === 'delivered' && n < decision.n)
  const duplication = disturbances.find(({ kind }) => kind === 'duplicated')
  return duplication !== undefined && arrivals.length > 1 ? exposureOfMessage(trace, duplication, harm) : null
}

function findPowerFailure({ trace, incident: { node, decision }, harm }: Search): Fact | undefined {
  return trace.facts
    .slice(decision.n, harm.n)
    .find(fact => fact.kind === 'crashed' && fact.node === node && fact.lostWrite)
}

/** Returns the fault behind a fact that a mission has found. An adversary keeps within the protocol's deadlines. */
export function findFaultBehind(search: Omit<Search, 'evidence'>, fact: Fact | undefined): Exposure | null {
  const { trace, harm } = search
  if (fact === undefined || fact.node === null) return null
  if (fact.kind === 'delivered') return findDuplication(search)
  if (fact.kind !== 'sent') {
    const fault = trace.faultBehind(fact.because[0])
    return fault === undefined ? null : exposureAtNode(trace, fault, fact.node, harm)
  }
  const obstacle = trace
    .messageOf(fact)
    ?.disturbances.findLast(
      other => other.kind !== 'duplicated' && other.fault?.start.type !== 'adversary' && other.fact.n < harm.n,
    )
  return obstacle === undefined ? null : exposureOfMessage(trace, obstacle, harm)
}

function applyRule(search: Search, rule: ExposedBy): Exposure | null {
  if (typeof rule === 'object' && 'missed' in rule) return findMissed(search, rule.missed(search.incident))
  if (typeof rule === 'object' && 'find' in rule) return findFaultBehind(search, rule.find(search.incident))
  if (typeof rule === 'object') return findUndelivered(search, rule.undelivered)
  switch (rule) {
    case 'unheard':
      return findUnheard(search)
    case 'duplicated':
      return findDuplication(search)
    case 'forgotten':
      return findFaultBehind(search, findPowerFailure(search))
    default:
      return unreachable(rule)
  }
}

/** Returns the fault that exposed an incident, or null if it did no harm or no rule finds one. */
export function findExposingFault(
  { scoring }: Mission,
  trace: RoundTrace,
  incident: IncidentContext,
  evidence: Evidence,
): Exposure | null {
  const harm = harmOf(incident)
  const code = incident.mistake?.code ?? (incident.violation && brokenAssumptionOf(incident.violation))
  if (harm === null) return null
  const rules = scoring.exposedBy?.[code ?? ''] ?? []
  return rules.map(rule => applyRule({ trace, incident, evidence, harm }, rule)).find(Boolean) ?? null
}
