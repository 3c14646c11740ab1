// The steps that the stories of violations and of safe rounds have in common, and how steps get their diagram.

import { texts as t } from '#text/story'
import { actsOnNodes, involvementOf, subjectsOf } from '../../analysis/involvement.ts'
import type { Exposure } from '../../analysis/involvement.ts'
import type { Disturbance, TracedFault, TracedMessage, TracedRequest } from '../../analysis/round-trace.ts'
import { describeFact, describeViolation } from '../../describe/facts.ts'
import { invariantName } from '../../describe/invariant-name.ts'
import { linkEffectOf, nodeEffectOf } from '../../faults/effects.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Self, SimMs } from '../../sim/model/types.ts'
import type { LaneMark } from '../../sim/model/view/sequence.ts'
import type { Incident, SequenceLabels, StoryStep } from '../../sim/model/view/story.ts'
import { arrivalTimesOf, arrowIdsOf, drawInSteps, faultIdOf, fitToDiagram, requestIdOf } from './diagram.ts'
import type { Scene, Steps, TracedRun } from './diagram.ts'

/** A step before it has a diagram. */
export interface Draft extends Pick<StoryStep, 'kind' | 'heading' | 'sentence'> {
  note?: string | null
  atMs: SimMs
  /** The facts whose messages and requests the step draws and emphasizes. */
  facts: readonly Fact[]
  fault?: TracedFault | null
  mark?: Pick<LaneMark, 'kind' | 'node' | 'label'>
  harmed?: TracedRequest | undefined
}

function describeNodeFault({ mission, trace }: TracedRun, { start, endMs }: TracedFault): string {
  const { nodes } = start
  const effect = nodeEffectOf(start, nodes[0] ?? '', { ids: trace.nodes, phase: 0 })
  const values = { nodes, count: nodes.length, ms: Math.min(endMs, trace.facts.at(-1)?.atMs ?? endMs) - start.atMs }
  return effect?.power === undefined ? describeFact(start, mission) : t.fault.nodes[effect.power](values)
}

function agentOf({ trace: { nodes: ids } }: TracedRun, { fault, message: { sent } }: Disturbance) {
  if (fault === null) return 'instructor'
  return linkEffectOf(fault.start, sent.node, sent.to, { ids, phase: 0 })?.partitioned ? 'partition' : 'network'
}

const isLost = ({ endings }: TracedMessage): boolean =>
  endings.length > 0 && endings.every(({ kind }) => kind === 'lost')

/** Says what a fault did: to its nodes, or to the most important message that it disturbed and to its like. */
export function draftFault(run: TracedRun, incident: Incident, exposure: Exposure, labels: SequenceLabels): Draft {
  const { fault, disturbances } = exposure
  const { decision, violation } = incident
  const labelOf = ({ message }: Disturbance): string => labels.message(message.sent.body)
  const [first] = disturbances
  const alike = disturbances.filter(other => other.kind === first?.kind && labelOf(other) === labelOf(first))
  const [sameSender = [], sameReceiver = []] = (['node', 'to'] as const).map(end => {
    const sharing = alike.filter(({ message }) => message.sent[end] === first?.message.sent[end])
    const linkOf = ({ message: { sent } }: Disturbance): string => sent.node + sent.to
    return sharing.filter(one => one === sharing.find(other => linkOf(other) === linkOf(one)))
  })
  const named = sameReceiver.length > sameSender.length ? sameReceiver : sameSender
  const facts = named.map(({ message }) => message.sent)
  // The step uncovers the fault's effect, but never the decision or the harm that follow it.
  const beganMs = first?.fact.atMs ?? fault?.start.atMs ?? 0
  const endsMs =
    first === undefined ? [fault?.endMs ?? 0] : named.map(({ message }) => message.endings[0]?.atMs ?? Infinity)
  const isEarlier = beganMs < decision.atMs || (first?.fact ?? fault?.start ?? decision).n < decision.n
  const atMs = Math.min(Math.max(...endsMs), (isEarlier ? decision : (violation ?? decision)).atMs)
  const draft = { kind: 'fault', heading: t.headings.fault, atMs, facts, fault } as const
  if (fault !== null && (first === undefined || actsOnNodes(fault)))
    return { ...draft, sentence: describeNodeFault(run, fault) }
  if (first === undefined) return { ...draft, sentence: t.fault.none }
  // The diagram ends a lost message in a cross, even if only its delay mattered.
  const areAllLost = named.every(({ message }) => isLost(message))
  const sentence = t.fault[first.kind === 'delayed' && areAllLost ? 'delayedAndLost' : first.kind]({
    agent: agentOf(run, first),
    label: labelOf(first),
    from: [...new Set(facts.map(({ node }) => node))].toSorted(),
    to: [...new Set(facts.map(({ to }) => to))].toSorted(),
  })
  if (fault === null || fault.start.type === 'adversary') return { ...draft, sentence, note: t.fault.anyNetwork }
  const description = describeFact(fault.start, run.mission)
  const hasEnded = fault.endMs < decision.atMs
  return { ...draft, sentence, note: hasEnded ? t.fault.ended({ description, endMs: fault.endMs }) : description }
}

/** Says what a node could see. `self` is its state just before the decision. */
export const draftKnowledge = ({ mission }: TracedRun, incident: Incident, self: Self): Draft => ({
  kind: 'knowledge',
  heading: t.headings.knowledge({ node: self.id }),
  sentence: mission.story.describeKnowledge(self, incident),
  atMs: incident.decision.atMs,
  facts: [incident.decision],
})

/** Names the anomaly of a violation. */
export function draftHarm({ mission, trace }: TracedRun, incident: Incident, violation: FactOf<'violated'>): Draft {
  const isEnding = ({ kind }: Fact): boolean => kind === 'replied' || kind === 'expired'
  const { text, facts } = mission.story.describeHarm?.(incident) ?? {
    text: describeViolation(violation, mission),
    facts: incident.witness.filter(fact => fact.atMs === violation.atMs && isEnding(fact)),
  }
  const reply = facts.findLast(isEnding)
  const where = [...incident.witness, ...facts].findLast(({ kind, node }) => node !== null && kind !== 'crashed')
  const node = reply?.node ?? where?.node ?? incident.node ?? trace.nodes[0] ?? ''
  const name = invariantName(mission, violation.invariant)
  return {
    kind: 'harm',
    heading: t.headings.harm,
    sentence: text,
    note: t.violated({ name, statement: mission.scoring.invariants[violation.invariant]?.statement ?? '' }),
    atMs: Math.max(reply?.atMs ?? violation.atMs, ...[incident.decision, ...facts].map(({ atMs }) => atMs)),
    facts,
    mark: { kind: 'violation', node, label: t.labels.violation },
    harmed: reply && trace.requestOf(reply),
  }
}

const CONTEXTS_MAX = 2

/** Returns the other events that the mission wants the reader to know. */
export const draftContext = ({ mission }: TracedRun, incident: Incident): Draft[] =>
  mission.story
    .describeContext(incident)
    .slice(0, CONTEXTS_MAX)
    .map(({ text, facts }) => {
      const atMs = Math.max(...(facts.length > 0 ? facts : [incident.decision]).map(fact => fact.atMs))
      const heading = atMs <= incident.decision.atMs ? t.headings.before : t.headings.after
      return { kind: 'context', heading, sentence: text, atMs, facts }
    })

/** Returns what the diagram of some steps shows: their own subjects, and as much else of the incident as fits. */
export function sceneOf({ mission, trace }: TracedRun, incident: Incident, drafts: readonly Draft[]): Scene {
  const { node, decision } = incident
  const involved = involvementOf(mission, trace, incident)
  const sentByDecision = involved.messages
    .map(({ sent }) => sent)
    .filter(sent => sent.node === node && sent.n > decision.n && sent.atMs === decision.atMs)
  const essential = subjectsOf(trace, [...drafts.flatMap(({ facts }) => facts), ...sentByDecision])
  const fault = drafts.find(draft => draft.fault)?.fault ?? null
  return {
    ...fitToDiagram(essential, involved),
    labels: mission.story.labels(incident),
    marks: drafts.flatMap(({ mark, atMs }) => (mark === undefined ? [] : { ...mark, id: mark.kind, atMs })),
    instantsMs: [
      ...arrivalTimesOf(trace, drafts.at(-1)?.facts ?? []),
      ...drafts.flatMap(({ atMs, facts }) => [atMs, ...facts.map(fact => fact.atMs)]),
      ...(fault !== null && actsOnNodes(fault) ? [fault.start.atMs] : []),
    ],
    fault,
    harmed: drafts.find(({ harmed }) => harmed)?.harmed,
  }
}

/** A crash or a pause is told before what happened while it lasted. */
const onsetOf = ({ atMs, fault }: Draft): SimMs => (fault && actsOnNodes(fault) ? fault.start.atMs : atMs)

/** Puts steps in time order, except for the last, and lets them uncover one diagram. */
export function* illustrateInSteps(
  run: TracedRun,
  { node, decision }: Incident,
  drafts: readonly Draft[],
  scene: Scene,
): Steps<StoryStep[]> {
  const diagram = yield* drawInSteps(run, scene)
  const ordered = [...drafts.slice(0, -1).toSorted((a, b) => onsetOf(a) - onsetOf(b)), ...drafts.slice(-1)]
  const received = diagram.messages.filter(
    ({ to, fate, endMs }) => to === node && fate === 'delivered' && endMs <= decision.atMs,
  )
  // What the node could see ends just before the decision, unless what prompted it came in the same millisecond.
  const prompts = [...received.map(({ endMs }) => endMs), ...diagram.requests.map(({ fromMs }) => fromMs)]
  const undecidedMs = prompts.includes(decision.atMs) ? decision.atMs : Math.max(diagram.fromMs, decision.atMs - 1)
  const undecided = scene.requests.filter(({ end }) => end === null || end.n >= decision.n)
  return ordered.map(({ kind, heading, sentence, note = null, atMs, facts, fault, mark }, index) => {
    const { requests } = subjectsOf(run.trace, facts)
    const later = ordered.slice(index + 1)
    const isBeforeDecision = later.some(other => other.mark !== undefined && other.mark.kind !== 'violation')
    const focus = [
      ...facts.flatMap(fact => arrowIdsOf(run.trace, fact)),
      ...requests.map(requestIdOf),
      ...(fault ? [faultIdOf(fault)] : []),
      ...(mark ? [mark.kind] : []),
      ...(kind === 'knowledge' ? received.map(({ id }) => id) : []),
    ]
    const covered = [
      ...later.flatMap(other => other.mark?.kind ?? []),
      ...(isBeforeDecision ? undecided.map(requestIdOf) : []),
    ]
    const limitsMs = [atMs, ...later.slice(0, -1).map(other => other.atMs), isBeforeDecision ? undecidedMs : Infinity]
    const untilMs = later.length === 0 ? diagram.toMs : Math.min(...limitsMs)
    return { kind, heading, sentence, note, diagram, untilMs, focus, covered }
  })
}
