// Puts an incident into words. Every screen that mentions one takes its sentences from here.

import { texts as t } from '#text/incident'
import { isUntested, outcomeOf, unsafeMistakesBefore } from '../sim/model/incident.ts'
import type { Exposure, Incident, IncidentOutline, RelatedMistake } from '../sim/model/incident.ts'
import { unreachable } from '../sim/model/assert.ts'
import type { Mission } from '../sim/model/mission.ts'
import { DELAY } from '../sim/model/mistake.ts'
import { brokenAssumptionOf } from '../sim/model/results.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import { isWait } from '../sim/model/wait.ts'
import { describeFact, describeViolation, messageName } from './facts.ts'
import { assumptionName, invariantName } from './invariant-name.ts'

export interface TimedSentence {
  atMs: SimMs
  sentence: string
}

/** The account of an incident, in sentences that can be read aloud. */
export interface IncidentAccount {
  /** It gives the answer away, as in "Node A read from too few replicas". */
  title: string
  /** The mistake or the broken assumption. Null if the cause is unknown. */
  decision: TimedSentence | null
  /** Null unless a fact of the incident cites a fault. */
  fault: TimedSentence | null
  /** The complaint, or else the violation. Null if no harm was traced to the mistake. */
  harm: TimedSentence | null
  /** Takes the place of `harm` until a fork has tested it. */
  after?: TimedSentence
  /** The name of the violated invariant, if any. */
  invariant: string | null
}

/** Returns whether an incident's only mistake is that its student pressed Wait. */
const isWaitPress = ({ mistake, decision }: IncidentOutline): boolean =>
  mistake?.code === DELAY.code && decision.kind === 'acted' && isWait(decision.action)

/** Returns the title of an incident. Unlike the rest of its account, that needs only the outline. */
export function incidentTitle(outline: IncidentOutline, mission: Mission): string {
  const { node, mistake, violation, isOverdue, answeredAtMs } = outline
  if (node === null || mistake === null)
    return t.titles.violated({ name: invariantName(mission, violation?.invariant ?? '') })
  if (answeredAtMs !== undefined) return t.titles.late({ node })
  const { headline } = mission.view.describeMistake(node, mistake)
  if (headline === undefined && isWaitPress(outline)) return t.titles.waited({ node })
  return headline ?? t.titles[isOverdue || mistake.code === DELAY.code ? 'unanswered' : 'wasteful']({ node })
}

function describeDecision(incident: Incident, mission: Mission): string | null {
  const { node, mistake, violation, answeredAtMs } = incident
  if (node === null || mistake === null) {
    const code = violation === null ? undefined : brokenAssumptionOf(violation)
    if (violation === null || code === undefined) return null
    const name = assumptionName(mission, code)
    const [rival] = unsafeMistakesBefore(incident, violation)
    return rival === undefined ? t.assumption({ name }) : t.assumptionAndMistake({ ...rival, name })
  }
  if (answeredAtMs !== undefined) return t.answeredLate({ node, atMs: answeredAtMs })
  if (isWaitPress(incident)) return t.waited({ node })
  return mission.view.describeMistake(node, mistake).sentence
}

/** Names a related mistake. Its values may not be drawn, so its headline is preferred. */
export function describeRelated({ node, mistake }: RelatedMistake, mission: Mission): string {
  const { headline, sentence } = mission.view.describeMistake(node, mistake)
  return headline === undefined ? sentence : `${headline}.`
}

/**
 * Names the nearest other suspect of an incident's violation. Null if it has no culprit, or this repeats its own. It
 * leaves out the `privateNodes`, whose answers the reader may not see.
 */
export function describeContributingMistake(
  incident: Incident,
  mission: Mission,
  privateNodes: readonly NodeId[] = [],
): TimedSentence | null {
  const nearest = incident.related.find(({ isSuspect, node }) => isSuspect && !privateNodes.includes(node))
  if (nearest === undefined || incident.node === null) return null
  const isRepetition = nearest.node === incident.node && nearest.mistake.code === incident.mistake?.code
  return isRepetition ? null : { atMs: nearest.atMs, sentence: describeRelated(nearest, mission) }
}

/** Says what a fault did to a message or to a node. */
export function describeExposure(fault: Exposure, mission: Mission): string {
  if ('message' in fault) {
    const { node: from, to, body } = fault.message
    const agent = fault.start === null ? 'instructor' : fault.isPartition ? 'partition' : 'network'
    return t.faults[fault.effect]({ agent, name: messageName(mission, body), from, to })
  }
  const { effect, start, node, atMs, endMs } = fault
  if (effect === 'other') return describeFact(start, mission)
  if (endMs === null) return t.faults[effect]({ node })
  return effect === 'pause'
    ? t.faults.pausedFor({ node, ms: endMs - atMs })
    : t.faults.restarted({ node, isCrash: effect === 'crash', endMs })
}

/** Says what an incident's violation consisted of. Returns null if it has none. */
export const describeIncidentViolation = (
  { violation, harmDetail }: Incident,
  mission: Mission,
): TimedSentence | null =>
  violation && {
    atMs: violation.atMs,
    sentence: harmDetail === null ? describeViolation(violation, mission) : mission.view.describeHarm(harmDetail),
  }

/** Prints an incident's complaint, or else its violation. Returns null if it has neither. */
function describeHarm(incident: Incident, mission: Mission): TimedSentence | null {
  const { complaint } = incident
  if (complaint === null) return describeIncidentViolation(incident, mission)
  const text = mission.view.describeComplaint(complaint.complaint)
  return { atMs: complaint.atMs, sentence: t.complaint({ client: complaint.client + 1, text }) }
}

/** Says what came of a mistake or of a broken assumption. A mistake that a warning stopped has no incident. */
export function describeOutcome(incident: Incident | null, mission: Mission): string {
  if (incident === null) return t.noKnownHarm
  const outcome = outcomeOf(incident)
  const sentence = describeHarm(incident, mission)?.sentence ?? ''
  switch (outcome.kind) {
    case 'traced':
      return sentence
    case 'untested':
      return incident.node === null ? sentence : `${t.parts.after}: ${sentence}`
    case 'elsewhere':
      return t.harmElsewhere(outcome)
    case 'inevitable':
    case 'untraced':
    case 'timedOut':
    case 'complained':
      return t[outcome.kind](outcome)
    case 'no-known-harm':
      return t.noKnownHarm
    default:
      return unreachable(outcome)
  }
}

/** Returns the account of an incident in the language of `mission`, which must have the version that was played. */
export function describeIncident(incident: Incident, mission: Mission): IncidentAccount {
  const { decision, fault, violation } = incident
  const cause = describeDecision(incident, mission)
  const harm = describeHarm(incident, mission)
  return {
    title: incidentTitle(incident, mission),
    decision: cause === null ? null : { atMs: decision.atMs, sentence: cause },
    fault: fault && { atMs: fault.atMs, sentence: describeExposure(fault, mission) },
    ...(harm !== null && isUntested(incident) ? { harm: null, after: harm } : { harm }),
    invariant: violation && invariantName(mission, violation.invariant),
  }
}
