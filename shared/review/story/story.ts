// Computes a story from a recording: a few sentences that uncover one sequence diagram.
//
// The story of an incident has the fault, what the node could see, its decision and the harm, in time order. It ends
// with a fork in which everybody follows the rules or, if that proves nothing, with the rule. The story of a safe round
// has its worst fault, and a rule that kept the cluster safe. A fault that the instructor chose goes before any other.

import { texts as t } from '#text/story'
import type { NodeDecision } from '../../analysis/decisions/decision.ts'
import { testBlameInSteps } from '../../analysis/incidents/blame-test.ts'
import type { TestedRound } from '../../analysis/incidents/blame-test.ts'
import { contextAt, contextOf, evidenceOf, subjectOf } from '../../analysis/incidents/involvement.ts'
import type { Evidence } from '../../analysis/incidents/involvement.ts'
import { computeResultInSteps } from '../../analysis/round-result.ts'
import type { ResultWatcher } from '../../analysis/round-result.ts'
import type { TracedFault } from '../../analysis/round-trace.ts'
import { describeIncident, describeIncidentViolation, describeOutcome } from '../../describe/incident.ts'
import type { IncidentAccount } from '../../describe/incident.ts'
import type { Recording } from '../../recording/format.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { harmOf, isAnsweredLate, isProven, isUntested, unsafeMistakesBefore } from '../../sim/model/incident.ts'
import type { Incident, IncidentContext, RelatedMistake } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { RoundResult } from '../../sim/model/results.ts'
import type { FactNo, NodeId, Self } from '../../sim/model/types.ts'
import type { StoryStep } from '../../sim/model/view/story.ts'
import type { Simulation } from '../../sim/simulation.ts'
import { cloneJson } from '../../util/json.ts'
import { replayWithObservers } from '../debrief/observed-replay.ts'
import type { Steps, TracedRun } from './diagram.ts'
import { describeCounts, draftFaultAlone } from './fault-story.ts'
import { evidenceOfCard, findSafeguardInSteps, rankChosenFaults, rankFaults, stateAtDecision } from './safeguard.ts'
import { draftContext, draftFault, draftKnowledge, draftRelated, illustrateInSteps, sceneOf } from './steps.ts'
import type { Draft } from './steps.ts'
import { createVote } from './vote.ts'
import type { Vote } from './vote.ts'
import { whatIfInSteps } from './what-if.ts'

/** A story, as plain JSON. All steps except a what-if share one diagram. */
export interface Story {
  /** It gives the answer away, as in "Node A read from too few replicas". */
  title: string
  /** The event that the story is about. */
  decision: Fact
  /** Both are null in the story of a correct decision. */
  incident: Incident | null
  account: IncidentAccount | null
  steps: readonly StoryStep[]
  /** Null unless the incident is clean and has a fair ballot. */
  vote: Vote | null
}

export interface StoryOptions {
  /** The result of `computeResultInSteps` for the recording, if the caller has it. That saves a replay. */
  results?: ResultWatcher | undefined
  /** Null asks for the story of a correct decision. Default: the round's best incident, if any is notable. */
  incident?: Incident | null | undefined
  /** The node that must have made the correct decision. */
  ownNode?: NodeId | undefined
  /** The student's press that must be the correct decision. It is ignored unless it was a right one. */
  correctPress?: FactNo | undefined
}

/**
 * Replays a round up to a decision, and returns a copy of what `read` finds then. A card becomes overdue between facts.
 */
function* readAt<T>(
  { mission, recording, trace }: TracedRun,
  { n, atMs }: Fact,
  read: (sim: Simulation) => T,
): Steps<T> {
  const values: T[] = []
  const onFact = (fact: Fact, sim: Simulation): void => {
    if (fact.n === n) values.push(cloneJson(read(sim)))
  }
  const onSample = (sim: Simulation): void => {
    if (sim.world.nowMs >= atMs) values.push(cloneJson(read(sim)))
  }
  const observer = trace.facts[n]?.atMs === atMs ? { onFact } : { onSample, extraSampleTimesMs: [atMs] }
  const replay = replayWithObservers(mission, recording, [observer])
  while (values.length === 0 && replay.next().done !== true) yield
  return values[0] ?? fail(`the round has no fact ${n}`)
}

const stateAt = (run: TracedRun, node: NodeId, fact: Fact): Steps<Self> =>
  readAt(run, fact, sim => stateAtDecision(sim, run.trace, node, fact))

/** Returns the steps that tell the harm. A violation that a client noticed only later gets a step of its own. */
function draftHarm({ mission }: TracedRun, incident: Incident, account: IncidentAccount, evidence: Evidence): Draft[] {
  const { decision, violation, complaint } = incident
  const { violationFacts, complaintFacts, harmed, harmedNode } = evidence
  if (account.harm === null) {
    const sentence = describeOutcome(incident, mission)
    return [{ kind: 'result', heading: t.headings.result, sentence, atMs: decision.atMs, facts: [decision] }]
  }
  const invariant = mission.scoring.invariants[violation?.invariant ?? '']
  const note = invariant === undefined ? null : t.violated({ name: invariant.name, statement: invariant.statement })
  const unexplained = account.decision === null ? t.noCulprit : null
  const facts = complaint === null ? violationFacts : complaintFacts
  const label = complaint === null ? t.labels.violation : t.labels.complaint
  const harm: Draft = {
    kind: 'harm',
    heading: t.headings.harm,
    sentence: account.harm.sentence,
    note: [note, unexplained].filter(Boolean).join(' ') || null,
    atMs: Math.max(harmed?.end?.atMs ?? account.harm.atMs, decision.atMs, ...facts.map(({ atMs }) => atMs)),
    facts,
    ...(harmedNode !== null && { mark: { kind: 'violation', node: harmedNode, label } }),
  }
  const earlier = describeIncidentViolation(incident, mission)
  if (earlier === null || earlier.atMs >= account.harm.atMs) return [harm]
  const heading = t.headings.violation
  return [
    { ...earlier, kind: 'context', heading, note, facts: violationFacts },
    { ...harm, note: unexplained },
  ]
}

/** Returns the steps that tell what the node could see and what it did, or else the broken assumption. */
function* draftDecision(run: TracedRun, context: IncidentContext, account: IncidentAccount): Steps<Draft[]> {
  const { node, decision } = context
  if (account.decision === null) return []
  const moment = { ...account.decision, facts: [decision] }
  if (node === null) return [{ ...moment, kind: 'assumption', heading: t.headings.assumption }]
  const isLate = isAnsweredLate(context)
  // One node applies a challenge's setting for all, before anything else happens.
  const isSetting = run.recording.header.settings.stage === 'challenge' && decision.atMs === 0
  const label = isLate ? t.labels.late : isSetting ? t.labels.setting : t.labels.mistake
  const mark = { kind: 'mistake', node, label } as const
  return [
    draftKnowledge(run, context, yield* stateAt(run, node, decision)),
    { ...moment, kind: 'decision', heading: isLate ? t.headings.delay : t.headings.decision, mark },
  ]
}

/** Returns the other mistakes that may have had a part in the harm. A sentence on any other would read as blame. */
function rivalsOf(incident: Incident, account: IncidentAccount): readonly RelatedMistake[] {
  const { node, violation, related } = incident
  if (node !== null) return related.filter(({ isSuspect }) => isSuspect)
  return account.decision === null || violation === null ? [] : unsafeMistakesBefore(incident, violation)
}

function* incidentStory(run: TracedRun, { incidents }: ResultWatcher, incident: Incident): Steps<Story> {
  const { mission, trace } = run
  const { node, decision, mistake, violation, fault, related } = incident
  const context = contextOf(trace.facts, incident)
  const evidence = incidents.evidenceOf(incident)
  const account = describeIncident(incident, mission)
  const faults = fault === null ? [] : [draftFault(run, context, fault, evidence)]
  const isFaultEarlier = (fault?.atMs ?? 0) < decision.atMs
  const drafts = [
    ...draftRelated(run, rivalsOf(incident, account)),
    ...draftContext(context, evidence),
    ...(isFaultEarlier ? faults : []),
    ...(yield* draftDecision(run, context, account)),
    ...(isFaultEarlier ? [] : faults),
    ...draftHarm(run, incident, account, evidence),
  ]
  const scene = sceneOf(run, context, evidence, drafts, related)
  const steps = yield* illustrateInSteps(run, context, drafts, scene)
  const last = steps.at(-1) ?? fail('expected a step')
  const { diagram } = last
  // A fork cannot undo an earlier mistake, which its diagram would then show as if it were right.
  const isDrawnBefore = ({ fact, atMs }: RelatedMistake): boolean =>
    (fact < decision.n || atMs < decision.atMs) && atMs >= diagram.fromMs
  // Another setting changes a challenge's whole run, so its fork would have none of the diagram's requests.
  const isChallenge = run.recording.header.settings.stage === 'challenge'
  const canFork = harmOf(incident) !== null && !related.some(isDrawnBefore) && !isChallenge
  const whatIf = canFork ? yield* whatIfInSteps({ ...run, incident: context, scene, diagram }) : null
  const prevention = mission.scoring.invariants[violation?.invariant ?? '']?.prevention
  const rule =
    node === null || mistake === null
      ? null
      : (mission.view.describeMistake(node, mistake).advice ?? prevention ?? null)
  if (whatIf !== null) steps.push({ ...whatIf, note: [whatIf.note, rule].filter(Boolean).join(' ') || null })
  else if (rule !== null)
    steps.push({ ...last, kind: 'rule', heading: t.headings.rule, sentence: rule, note: null, focus: ['mistake'] })
  const vote = isProven(incident) ? createVote(run, incident, diagram, incidents.wrongPresses()) : null
  return { title: account.title, decision, incident, account, steps, vote }
}

/** Returns what may be said of the whole round's safety, which is nothing after a violation. */
function verdictOf({ safety }: RoundResult): string | null {
  if (safety.causes > 0 || safety.brokenAssumption !== undefined) return null
  return safety.isTooShort ? t.tooShort : safety.isLucky ? t.lucky : t.safe
}

/** Drafts the story of a round that exercised no rule. It shows the first request. */
function draftUneventful({ mission, trace }: TracedRun, last: Fact, sentence: string, verdict: string | null) {
  const decision = trace.facts.find(({ kind }) => kind === 'requested') ?? last
  const context = { ...contextAt(mission, trace, decision), node: null }
  const moment = { atMs: decision.atMs, facts: [decision] }
  const drafts: Draft[] = [{ ...moment, kind: 'result', heading: t.headings.result, sentence, note: verdict }]
  return { context, evidence: evidenceOf(mission, trace, context, null), drafts }
}

/** Drafts the story of a right press for which the mission has no safeguard, such as a Wait, from its card. */
function draftPress(run: TracedRun, press: NodeDecision) {
  const { mission, trace } = run
  const { node, label, request = null } = press
  const decision = trace.facts[press.fact] ?? fail(`the round has no fact ${press.fact}`)
  const { self, situation, atMs } = press.judged ?? fail('the round was evaluated without its cards')
  if (situation === null) return null
  const subject = subjectOf(mission, trace, decision, null, request)
  const context = { ...contextAt(mission, trace, decision), request, subject }
  const moment = { atMs: decision.atMs, facts: [decision] }
  const mark = { kind: 'correct', node, label: t.labels.correct } as const
  const drafts: Draft[] = [
    { ...moment, kind: 'knowledge', heading: t.headings.card({ node }), sentence: situation.facts },
    {
      ...moment,
      kind: 'rule',
      heading: t.headings.rule,
      sentence: t.rightPress({ node, label }),
      note: situation.rule,
      mark,
    },
  ]
  const ageMs = self.clockMs - situation.sinceMs + press.atMs - atMs
  return { context, evidence: evidenceOfCard(run, context, ageMs), drafts }
}

/** Drafts the story of a rule that a node followed. With `chosen` faults, one of them must have provoked it. */
function* draftSafeguard(
  run: TracedRun,
  chosen: readonly (TracedFault | null)[],
  verdict: string | null,
  isEligible: (decision: Fact) => boolean,
) {
  const isDirected = chosen.length > 0
  const found = yield* findSafeguardInSteps(run, isDirected ? chosen : rankFaults(run.trace), isEligible)
  if (found === null || (isDirected && found.exposure === null)) return null
  const { incident: context, exposure, safeguard } = found
  const { node, decision } = context
  const evidence = evidenceOf(run.mission, run.trace, context, exposure)
  const moment = { atMs: decision.atMs, facts: [decision] }
  const mark = { kind: 'correct', node, label: safeguard.label } as const
  const faults = exposure === null ? [] : [draftFault(run, context, exposure, evidence)]
  const drafts: Draft[] = [
    ...draftContext(context, evidence),
    ...faults.map(draft => (isDirected ? { ...draft, note: describeCounts(run, draft.fault ?? null) } : draft)),
    draftKnowledge(run, context, yield* stateAt(run, node, decision)),
    { ...moment, kind: 'rule', heading: t.headings.rule, sentence: safeguard.sentence, mark },
    { ...moment, kind: 'result', heading: t.headings.purpose, sentence: safeguard.result, note: verdict },
  ]
  return { context, evidence, drafts }
}

/** Returns the title of a story without an incident. Nothing shows that one rule kept the cluster safe. */
function safeTitleOf(node: NodeId | null, verdict: string | null, isDirected: boolean): string {
  if (node !== null) return t.titles.correct({ node })
  if (isDirected) return t.titles.fault
  return verdict === null ? t.titles.noDecision : t.titles.noViolation
}

function* safeStory(run: TracedRun, results: ResultWatcher, last: Fact, options: StoryOptions): Steps<Story> {
  const { ownNode, correctPress } = options
  const verdict = verdictOf(results.result())
  const decisions = [...results.quality.decisions(), ...results.quality.excusedMistakes()]
  const mistakes = new Set(decisions.flatMap(({ fact, mistake }) => (mistake === null ? [] : fact)))
  const press = decisions.find(({ fact, mistake }) => fact === correctPress && mistake === null)
  const isEligible = ({ n, node }: Fact): boolean =>
    press ? n === press.fact : !mistakes.has(n) && node === (ownNode ?? node)
  // A student's own story is about their node, whichever fault it met.
  const chosen = ownNode === undefined && press === undefined ? rankChosenFaults(run.trace) : []
  const [worst] = chosen
  const found =
    (yield* draftSafeguard(run, chosen, verdict, isEligible)) ??
    (worst === undefined ? press && draftPress(run, press) : draftFaultAlone(run, worst, last, verdict))
  const nothing = ownNode === undefined ? t.noSafeguard : t.noOwnSafeguard({ node: ownNode })
  const { context, evidence, drafts } = found ?? draftUneventful(run, last, nothing, verdict)
  const scene = sceneOf(run, context, evidence, drafts, results.incidents.findRelated(context, evidence))
  const steps = yield* illustrateInSteps(run, context, drafts, scene)
  const title = safeTitleOf(context.node, verdict, worst !== undefined)
  return { title, decision: context.decision, incident: null, account: null, steps, vote: null }
}

/** Returns an incident after its blame has been tested. Default: the best one whose blame holds, if any is notable. */
function* findTestedIncident(round: TestedRound, chosen: StoryOptions['incident']): Steps<Incident | null> {
  const { incidents } = round.results
  let incident = chosen === undefined ? incidents.best() : chosen
  while (incident !== null && isUntested(incident)) {
    const { id } = incident
    yield* testBlameInSteps(round, outline => outline.id === id)
    incident = chosen === undefined ? incidents.best() : incidents.find(id)
  }
  return incident
}

/**
 * Computes a story from a recording that this version can replay, in the language of `mission`. Returns null if nothing
 * at all happened in it.
 */
export function* buildStoryInSteps(
  mission: Mission,
  recording: Recording,
  options: StoryOptions = {},
): Steps<Story | null> {
  const results = options.results ?? (yield* computeResultInSteps(recording, mission))
  const run = { mission, recording, trace: results.trace }
  const last = run.trace.facts.at(-1)
  if (last === undefined) return null
  const incident = yield* findTestedIncident({ mission, recording, results }, options.incident)
  return yield* incident === null ? safeStory(run, results, last, options) : incidentStory(run, results, incident)
}
