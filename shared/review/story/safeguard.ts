// Finds what the story of a correct decision is about: the round's worst fault, and a rule that a node followed during
// it.

import { findDuplication, findFaultBehind, findObstacle } from '../../analysis/incidents/exposure.ts'
import {
  actsOnNodes,
  contextAt,
  evidenceOf,
  fitToDiagram,
  intervalAround,
  involvementOf,
  isSevereFault,
  subjectOf,
} from '../../analysis/incidents/involvement.ts'
import type { Evidence } from '../../analysis/incidents/involvement.ts'
import type { RoundTrace, TracedFault } from '../../analysis/round-trace.ts'
import { watchReplayInSteps } from '../../analysis/watch-replay.ts'
import { isChosenFault, isPlannedAdversary } from '../../chaos/manual-faults.ts'
import { recordingEndMs } from '../../recording/format.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { isAdversary } from '../../sim/model/secret-roles.ts'
import type { NodeId, Self } from '../../sim/model/types.ts'
import type { Safeguard } from '../../sim/model/view/story.ts'
import { subjectsOverlap } from '../../sim/model/incident.ts'
import type { Exposure, IncidentContext } from '../../sim/model/incident.ts'
import { isCardNote } from '../../sim/model/wait.ts'
import type { Simulation } from '../../sim/simulation.ts'
import type { Steps, TracedRun } from './diagram.ts'

/** How many moments are examined for each fault. */
const CANDIDATES_MAX = 40
/** How long after its end a fault can still provoke a rule, as a partition does the merges that follow it. */
const AFTERMATH_MS = 30_000
/** How long before a card appeared its diagram starts. */
const CARD_LEAD_IN_MS = 6_000
/** How much a disturbed message, and a node that was hit, count towards the rank of a fault. */
const FAULT_WEIGHTS = { lost: 3, delayed: 1, duplicated: 1, node: 4 }

interface Candidate {
  incident: IncidentContext & { node: NodeId }
  safeguard: Safeguard
}

/**
 * Returns the faults that had any effect, the worst first. Partitions and faults of nodes come before those that only
 * degrade links, and then the one that disturbed more messages. Null stands for what the instructor did by hand.
 */
export function rankFaults({ faults, messages, nodes }: RoundTrace): (TracedFault | null)[] {
  const weights = new Map<TracedFault | null, number>(
    faults.filter(actsOnNodes).map(fault => [fault, FAULT_WEIGHTS.node]),
  )
  for (const { fault, kind } of messages.flatMap(({ disturbances }) => disturbances))
    weights.set(fault, (weights.get(fault) ?? 0) + FAULT_WEIGHTS[kind])
  return [...weights]
    .toSorted(
      ([a, weightOfA], [b, weightOfB]) =>
        Number(isSevereFault(b, nodes)) - Number(isSevereFault(a, nodes)) || weightOfB - weightOfA,
    )
    .map(([fault]) => fault)
}

/** Returns those of `rankFaults` that the instructor chose. */
export const rankChosenFaults = (trace: RoundTrace): (TracedFault | null)[] =>
  rankFaults(trace).filter(fault => {
    if (fault === null) return true
    const { fault: id, type } = fault.start
    return isChosenFault(id) && !isPlannedAdversary({ id, type })
  })

/** Returns a node's state from the sink of a decision's fact. An expired request is put back, as it was just before. */
export function stateAtDecision(sim: Simulation, trace: RoundTrace, node: NodeId, fact: Fact): Self {
  const self = sim.self(trace.nodes.indexOf(node))
  const start = trace.requestOf(fact)?.start
  if (fact.kind !== 'expired' || fact.local === null || start === undefined) return self
  const atMs = self.clockMs - (fact.atMs - start.atMs)
  const request = { n: fact.local, operation: start.operation, atMs, deadlineAtMs: self.clockMs }
  return { ...self, requests: [request, ...self.requests] }
}

/**
 * Returns what the diagram of a right answer to a card shows. If the mission selects no message, as for many a Wait,
 * those are the node's own since just before the card appeared.
 */
export function evidenceOfCard({ mission, trace }: TracedRun, context: IncidentContext, openForMs: number): Evidence {
  const { node, decision, subject } = context
  const evidence = evidenceOf(mission, trace, context, null)
  const messages = trace.messages
    .filter(({ sent }) => sent.n < decision.n && sent.atMs >= decision.atMs - openForMs - CARD_LEAD_IN_MS)
    .filter(
      ({ sent }) =>
        (sent.node === node || sent.to === node) && subjectsOverlap(subject, subjectOf(mission, trace, sent)),
    )
  const drawn =
    evidence.messages.length > 0
      ? evidence
      : fitToDiagram(mission, trace, evidence, { messages: messages.toReversed(), requests: [] })
  // The request may end minutes later, for which the diagram does not wait.
  return { ...evidence, ...drawn, ...intervalAround(drawn, [decision.atMs]) }
}

function* listCandidates(
  { mission, recording, trace }: TracedRun,
  isEligible: (decision: Fact) => boolean,
): Steps<Candidate[]> {
  const { facts } = trace
  const candidates: Candidate[] = []
  yield* watchReplayInSteps(recording, mission, recordingEndMs(recording), getSim => ({
    onFact({ n }: Fact) {
      const decision = facts[n]
      if ((decision?.kind !== 'acted' && decision?.kind !== 'expired') || decision.node === null) return
      if (!isEligible(decision) || (decision.kind === 'acted' && isCardNote(decision.action))) return
      const self = stateAtDecision(getSim(), trace, decision.node, decision)
      const safeguard = isAdversary(mission, self) ? null : mission.story.safeguardOf(self, decision, facts)
      if (safeguard === null) return
      candidates.push({
        safeguard,
        incident: { ...contextAt(mission, trace, decision), node: self.id },
      })
    },
  }))
  return candidates
}

/**
 * Returns the message that a fault kept from arriving before a decision or duplicated, or else the fact of a node that
 * the mission finds behind the decision.
 */
function findEffect(
  { mission, trace }: TracedRun,
  { incident }: Candidate,
  fault: TracedFault | null,
): Exposure | null {
  const { decision } = incident
  const { messages } = involvementOf(mission, trace, incident)
  const search = { trace, incident, harm: decision }
  const effects = [
    ...messages.map(message => findObstacle(search, message, decision)),
    findDuplication(search),
    findFaultBehind(search, mission.story.findProvocation?.(incident)),
  ]
  return effects.find(other => other?.start === (fault?.start ?? null)) ?? null
}

/**
 * Returns a rule that the first of `faults` provoked, or else one that the next did, or else any. Returns null if no
 * node had occasion to follow one. Only eligible decisions count.
 */
export function* findSafeguardInSteps(
  run: TracedRun,
  faults: readonly (TracedFault | null)[],
  isEligible: (decision: Fact) => boolean,
): Steps<(Candidate & { exposure: Exposure | null }) | null> {
  const candidates = (yield* listCandidates(run, isEligible)).toSorted(
    (a, b) => b.safeguard.priority - a.safeguard.priority,
  )
  for (const fault of faults) {
    const isInTime = ({ incident: { decision } }: Candidate): boolean =>
      fault === null || (decision.n > fault.start.n && decision.atMs <= fault.endMs + AFTERMATH_MS)
    for (const candidate of candidates.filter(isInTime).slice(0, CANDIDATES_MAX)) {
      yield
      const exposure = findEffect(run, candidate, fault)
      if (exposure !== null) return { ...candidate, exposure }
    }
  }
  const [first] = candidates
  return first === undefined ? null : { ...first, exposure: null }
}
