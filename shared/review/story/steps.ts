// The steps that the stories of incidents and of correct decisions have in common, and how steps get their diagram.

import { texts as t } from '#text/story'
import { actsOnNodes, itemsOf } from '../../analysis/incidents/involvement.ts'
import type { Evidence } from '../../analysis/incidents/involvement.ts'
import type { TracedFault } from '../../analysis/round-trace.ts'
import { describeExposure, describeRelated } from '../../describe/incident.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Self, SimMs } from '../../sim/model/types.ts'
import type { LaneMark } from '../../sim/model/view/sequence.ts'
import type { StoryStep } from '../../sim/model/view/story.ts'
import { harmOf } from '../../sim/model/incident.ts'
import type { Exposure, IncidentContext, RelatedMistake } from '../../sim/model/incident.ts'
import { arrowIdsOf, drawInSteps, faultIdOf, requestIdOf } from './diagram.ts'
import type { Scene, Steps, TracedRun } from './diagram.ts'

/** A step before it has a diagram. */
export interface Draft extends Pick<StoryStep, 'kind' | 'heading' | 'sentence'> {
  note?: string | null
  atMs: SimMs
  /** The facts whose messages and requests the step draws and emphasizes. */
  facts: readonly Fact[]
  fault?: TracedFault | null
  mark?: Pick<LaneMark, 'kind' | 'node' | 'label'>
}

/** Says what a fault did. The step uncovers its effect, but never the decision or the harm that follow it. */
export function draftFault({ mission, trace }: TracedRun, incident: IncidentContext, exposure: Exposure): Draft {
  const { decision } = incident
  const facts = 'message' in exposure ? [exposure.message] : []
  const endMs = 'message' in exposure ? trace.messageOf(exposure.message)?.endings[0]?.atMs : exposure.endMs
  const isEarlier = exposure.atMs < decision.atMs
  return {
    kind: 'fault',
    heading: t.headings.fault,
    sentence: describeExposure(exposure, mission),
    note: exposure.start === null || exposure.start.type === 'adversary' ? t.anyNetwork : null,
    atMs: Math.min(endMs ?? Infinity, (isEarlier ? decision : (harmOf(incident) ?? decision)).atMs),
    facts,
    fault: trace.faultBehind(exposure.start?.n) ?? null,
  }
}

/** Says what a node could see. `self` is its state just before the decision. */
export const draftKnowledge = ({ mission }: TracedRun, incident: IncidentContext, self: Self): Draft => ({
  kind: 'knowledge',
  heading: t.headings.knowledge({ node: self.id }),
  sentence: mission.story.describeKnowledge(self, incident),
  atMs: incident.decision.atMs,
  facts: [incident.decision],
})

/** Returns the other events that the mission wants the reader to know. */
export const draftContext = ({ node, decision }: IncidentContext, { context }: Evidence): Draft[] =>
  context.map(({ text, facts }) => {
    const atMs = Math.max(...(facts.length > 0 ? facts : [decision]).map(fact => fact.atMs))
    const heading = t.headings[node === null ? 'earlier' : atMs <= decision.atMs ? 'before' : 'after']
    return { kind: 'context', heading, sentence: text, atMs, facts }
  })

/** Gives the nearest related mistake a sentence. */
export const draftRelated = ({ mission }: TracedRun, related: readonly RelatedMistake[]): Draft[] =>
  related.slice(0, 1).map(nearest => ({
    kind: 'related',
    heading: t.headings.related(nearest),
    sentence: describeRelated(nearest, mission),
    atMs: nearest.atMs,
    facts: [],
  }))

/** Returns what the diagram of some steps shows: the evidence, the steps' marks, and one for each related mistake. */
export function sceneOf(
  { mission }: TracedRun,
  incident: IncidentContext,
  { messages, requests, harmed, fromMs, toMs }: Evidence,
  drafts: readonly Draft[],
  related: readonly RelatedMistake[],
): Scene {
  const own = drafts.flatMap(({ mark, atMs }) => (mark === undefined ? [] : { ...mark, id: mark.kind, atMs }))
  const others = related
    .filter(({ atMs }) => atMs >= fromMs)
    .map(({ fact, node, atMs }): LaneMark => ({
      id: `related ${fact}`,
      kind: 'related',
      node,
      atMs,
      label: t.labels.related,
    }))
  return {
    messages,
    requests,
    labels: mission.story.labels(incident),
    marks: [...own, ...others],
    instantsMs: [],
    interval: { fromMs, toMs },
    fault: drafts.find(draft => draft.fault)?.fault ?? null,
    harmed,
  }
}

/** A crash or a pause is told before what happened while it lasted. */
const onsetOf = ({ atMs, fault }: Draft): SimMs => (fault && actsOnNodes(fault) ? fault.start.atMs : atMs)

/** Puts steps in time order, except for the last, and lets them uncover one diagram. */
export function* illustrateInSteps(
  run: TracedRun,
  { node, decision }: IncidentContext,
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
    const { requests } = itemsOf(run.trace, facts)
    const later = ordered.slice(index + 1)
    const isBeforeDecision = later.some(other => other.mark !== undefined && other.mark.kind !== 'violation')
    const focus = [
      ...facts.flatMap(fact => arrowIdsOf(run.trace, fact)),
      ...requests.map(requestIdOf),
      ...(fault ? [faultIdOf(fault)] : []),
      ...(mark ? [mark.kind] : []),
      ...(kind === 'related' ? scene.marks.flatMap(other => (other.atMs === atMs ? other.id : [])) : []),
      ...(kind === 'knowledge' ? received.map(({ id }) => id) : []),
    ]
    const covered = [
      ...later.flatMap(other => other.mark?.kind ?? []),
      ...(isBeforeDecision ? undecided.map(requestIdOf) : []),
    ]
    const limitsMs = [atMs, ...later.slice(0, -1).map(other => other.atMs), isBeforeDecision ? undecidedMs : Infinity]
    const untilMs = later.length === 0 ? diagram.toMs : Math.max(diagram.fromMs, Math.min(...limitsMs))
    return { kind, heading, sentence, note, diagram, untilMs, focus, covered }
  })
}
