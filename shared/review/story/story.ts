// Computes the story of a round from its recording: three to seven sentences that uncover one sequence diagram.
//
// The story of a violation has the fault, what the node could see, its decision and the harm, in time order. It ends
// with a fork in which the decision is made correctly. The story of a safe round has its worst fault, and a rule that
// kept the cluster safe. A story depends only on the recording, so every screen shows the same one.

import { texts as t } from '#text/story'
import { findExposure, incidentOf } from '../../analysis/involvement.ts'
import { harmsSoon, isUnsafe } from '../../analysis/root-cause.ts'
import { computeResultInSteps } from '../../analysis/stars.ts'
import type { ResultWatcher } from '../../analysis/stars.ts'
import { isDiscussed } from '../debrief/cause/trace.ts'
import { replayWithObservers } from '../debrief/observed-replay.ts'
import { describeChain, describeFact } from '../../describe/facts.ts'
import { invariantName } from '../../describe/invariant-name.ts'
import type { Recording } from '../../recording/format.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { cloneJson } from '../../util/json.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { RootCause } from '../../sim/model/results.ts'
import type { NodeId, Self } from '../../sim/model/types.ts'
import type { Incident, StoryStep } from '../../sim/model/view/story.ts'
import type { Simulation } from '../../sim/simulation.ts'
import type { Steps, TracedRun } from './diagram.ts'
import { findSafeguardInSteps, rankFaults, stateAtDecision } from './safeguard.ts'
import { draftContext, draftFault, draftHarm, draftKnowledge, illustrateInSteps, sceneOf } from './steps.ts'
import type { Draft } from './steps.ts'
import { answerWhatIfInSteps, correctionQuestions, noFaultQuestion, tryWhatIfInSteps } from './what-if.ts'
import type { Reality } from './what-if.ts'

export interface RoundStory {
  /** It gives the answer away, as in "Node A read from too few replicas". */
  title: string
  /** Null for a safe round. */
  cause: RootCause | null
  steps: readonly StoryStep[]
  reality: Reality<Incident>
}

export interface StoryOptions {
  /** The result of `computeResultInSteps` for the recording, if the caller has it. That saves a replay. */
  results?: ResultWatcher | undefined
  /** One of the round's causes or occurrences. Default: the most instructive, if it has any. */
  cause?: RootCause | undefined
  /** The reader's node, whose decisions are preferred. */
  ownNode?: NodeId | undefined
}

/** Returns a rank in which each criterion that holds outweighs all later ones together. */
export const rankByCriteria = (criteria: readonly boolean[]): number =>
  criteria.reduce((rank, holds) => 2 * rank + Number(holds), 0)

/**
 * Prefers a cause by the reader's node, then one that cost a star, one for which a node is to blame, a severe one, one
 * that began in a cluster that was still intact, one that a client saw, one whose harm came soon, and the earliest.
 */
function chooseCause(mission: Mission, results: ResultWatcher, ownNode: NodeId | undefined): RootCause | undefined {
  const damage = results.trace.facts.find(fact => fact.kind === 'violated' && fact.severity === 'severe')
  const rankOf = ({ atMs, decision, effect }: RootCause): number =>
    rankByCriteria([
      'node' in decision && decision.node === ownNode,
      isUnsafe(effect),
      'node' in decision,
      effect.severity === 'severe',
      atMs <= (damage?.atMs ?? Infinity),
      effect.because.some(n => results.trace.facts[n]?.kind === 'replied'),
      harmsSoon({ atMs, effect }),
    ])
  return results
    .occurrences()
    .filter(
      ({ decision, effect }) => effect.severity !== 'liveness' || ('node' in decision && isDiscussed(mission, effect)),
    )
    .toSorted((a, b) => rankOf(b) - rankOf(a) || a.atMs - b.atMs || a.effect.n - b.effect.n)[0]
}

/** Replays a round up to a fact, and returns a node's state then. */
function* stateAt({ mission, recording, trace }: TracedRun, node: NodeId, { n }: Fact): Steps<Self> {
  const states: Self[] = []
  const onFact = (fact: Fact, sim: Simulation): void => {
    if (fact.n === n) states.push(cloneJson(stateAtDecision(sim, trace, node, fact)))
  }
  const replay = replayWithObservers(mission, recording, [{ onFact }])
  while (states.length === 0 && replay.next().done !== true) yield
  return states[0] ?? fail(`the round has no fact ${n}`)
}

function* illustrate<I extends Incident>(run: TracedRun, incident: I, drafts: readonly Draft[]) {
  const scene = sceneOf(run, incident, drafts)
  const steps = yield* illustrateInSteps(run, incident, drafts, scene)
  const reality: Reality<I> = { ...run, incident, scene, diagram: steps[0]?.diagram ?? fail('expected a step') }
  return { steps, reality }
}

function* violationStory(run: TracedRun, cause: RootCause): Steps<RoundStory> {
  const { mission, trace } = run
  const incident = { ...incidentOf(trace.facts, cause.decision, cause.effect), violation: cause.effect }
  const { node, decision, mistake } = incident
  const exposure = findExposure(mission, trace, incident)
  const faults = exposure === null ? [] : [draftFault(run, incident, exposure, mission.story.labels(incident))]
  const context = draftContext(run, incident)
  const harm = draftHarm(run, incident, cause.effect)
  const [{ sentence }] = describeChain(cause, mission)
  const title = t.titles.violated({ name: invariantName(mission, cause.effect.invariant) })
  const prevention = mission.scoring.invariants[cause.effect.invariant]?.prevention ?? ''
  const moment = { sentence, atMs: decision.atMs, facts: [decision] }

  if (node === null || mistake === null) {
    const assumption: Draft = { ...moment, kind: 'assumption', heading: t.headings.assumption }
    const opening = faults[0] ?? { ...moment, kind: 'fault', heading: t.headings.network, sentence: t.fault.none }
    const story = yield* illustrate(run, incident, [...context, opening, assumption, harm])
    const question = noFaultQuestion(story.reality)
    const ending = question === null ? [] : [(yield* answerWhatIfInSteps(story.reality, question)).step]
    return { ...story, title, cause, steps: [...story.steps, ...ending] }
  }

  const { headline = title, advice, correction = t.whatIf.followedRules } = mission.view.describeMistake(node, mistake)
  const isFaultEarlier = (exposure?.disturbances[0]?.fact.n ?? 0) < decision.n
  const { steps, reality } = yield* illustrate(run, incident, [
    ...context,
    ...(isFaultEarlier ? faults : []),
    draftKnowledge(run, incident, yield* stateAt(run, node, decision)),
    {
      ...moment,
      kind: 'decision',
      heading: t.headings.decision,
      // A traitor is a fault too.
      note: exposure === null && mission.setup.secretRoles === undefined ? t.fault.notNeeded : null,
      mark: { kind: 'mistake', node, label: t.labels.mistake },
    },
    ...(isFaultEarlier ? [] : faults),
    harm,
  ])
  const withoutFault = noFaultQuestion(reality)
  const isIncidental = withoutFault && (yield* tryWhatIfInSteps(reality, withoutFault)).violation !== undefined
  const faultStep = steps.find(({ kind }) => kind === 'fault')
  if (isIncidental && faultStep) Object.assign(faultStep, { heading: t.headings.incidental, note: t.fault.incidental })
  // Another student's later mistake can violate the same invariant. The note then says that it is corrected too.
  const [alone, together] = correctionQuestions(reality, node, correction)
  const first = yield* answerWhatIfInSteps(reality, alone)
  const { step, isSafe } = first.isSafe ? first : yield* answerWhatIfInSteps(reality, together)
  const lesson = advice?.replaceAll('**', '') ?? prevention
  const secondNote = isSafe ? t.whatIf.othersCorrected({ advice: lesson }) : t.whatIf.tooLate
  const note = first.isSafe ? lesson : secondNote
  return {
    title: headline,
    cause,
    reality,
    steps: [...steps, { ...step, note }],
  }
}

/** Returns the story of a round that exercised no rule. It shows the worst fault and the first request. */
function* uneventfulStory(run: TracedRun, last: Fact, verdict: string): Steps<RoundStory> {
  const { mission, trace } = run
  const fault = rankFaults(trace).find(other => other !== null) ?? null
  const decision = trace.facts.slice(fault?.start.n).find(({ kind }) => kind === 'requested') ?? last
  const incident = { facts: trace.facts, node: null, decision, mistake: null, violation: null, witness: [] }
  const moment = { atMs: (trace.requestOf(decision)?.end ?? decision).atMs, facts: [decision] }
  const sentence = fault === null ? t.fault.none : describeFact(fault.start, mission)
  const story = yield* illustrate(run, incident, [
    { kind: 'fault', heading: t.headings.network, sentence, atMs: decision.atMs, facts: [], fault },
    { ...moment, kind: 'rule', heading: t.headings.rule, sentence: t.noSafeguard },
    { ...moment, kind: 'result', heading: t.headings.result, sentence: verdict },
  ])
  return { ...story, title: t.titles.noViolation, cause: null }
}

function* safeStory(
  run: TracedRun,
  results: ResultWatcher,
  last: Fact,
  ownNode: NodeId | undefined,
): Steps<RoundStory> {
  const { mission, trace } = run
  const { quality } = results
  const mistakes = [...quality.decisions(), ...quality.excusedMistakes()].filter(({ mistake }) => mistake !== null)
  const { isLucky, isTooShort } = results.result().safety
  const verdict = isTooShort ? t.tooShort : isLucky ? t.lucky : t.safe
  const found = yield* findSafeguardInSteps(run, new Set(mistakes.map(({ fact }) => fact)), ownNode)
  if (found === null) return yield* uneventfulStory(run, last, verdict)
  const { incident, exposure, safeguard } = found
  const { node, decision } = incident
  const moment = { atMs: decision.atMs, facts: [decision] }
  const mark = { kind: 'correct', node, label: safeguard.label } as const
  const endMs = Math.max(decision.atMs, trace.requestOf(decision)?.end?.atMs ?? 0)
  const { steps, reality } = yield* illustrate(run, incident, [
    ...draftContext(run, incident),
    ...(exposure === undefined ? [] : [draftFault(run, incident, exposure, mission.story.labels(incident))]),
    draftKnowledge(run, incident, yield* stateAt(run, node, decision)),
    { ...moment, kind: 'rule', heading: t.headings.rule, sentence: safeguard.sentence, mark },
    { ...moment, kind: 'result', heading: t.headings.result, sentence: safeguard.result, note: verdict, atMs: endMs },
  ])
  const title = isTooShort ? t.titles.noViolation : t.titles.safe
  return { title, cause: null, steps, reality }
}

/**
 * Computes the story of a recording that this version can replay, in the language of `mission`. Returns null if nothing
 * at all happened in it.
 */
export function* buildStoryInSteps(
  mission: Mission,
  recording: Recording,
  options: StoryOptions = {},
): Steps<RoundStory | null> {
  const results = options.results ?? (yield* computeResultInSteps(recording, mission))
  const run = { mission, recording, trace: results.trace }
  const last = run.trace.facts.at(-1)
  if (last === undefined) return null
  const cause = options.cause ?? chooseCause(mission, results, options.ownNode)
  return yield* cause === undefined ? safeStory(run, results, last, options.ownNode) : violationStory(run, cause)
}
