// Asks what would have happened instead, and answers with a real fork of the round.

import { texts as t } from '#text/story'
import { incidentOf, subjectsOf } from '../../analysis/involvement.ts'
import type { Involvement } from '../../analysis/involvement.ts'
import { RoundTrace, withoutAttempt } from '../../analysis/round-trace.ts'
import type { TracedMessage, TracedRequest } from '../../analysis/round-trace.ts'
import { watchReplayInSteps } from '../../analysis/watch-replay.ts'
import { faultTitle } from '../../describe/faults.ts'
import { invariantName } from '../../describe/invariant-name.ts'
import type { ForkChange, ForkPlan } from '../../recording/fork/change.ts'
import { factComparisonKey } from '../../recording/fork/divergence.ts'
import { runForkIncrementally } from '../../recording/fork/run.ts'
import { inputsOf, recordingEndMs } from '../../recording/format.ts'
import type { Recording, RecordingHeader } from '../../recording/format.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { brokenAssumptionOf } from '../../sim/model/results.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { SequenceDiagram } from '../../sim/model/view/sequence.ts'
import type { Incident, Statement, StoryStep } from '../../sim/model/view/story.ts'
import {
  arrivalTimesOf,
  arrowIdsOf,
  drawInSteps,
  faultIdOf,
  fitToDiagram,
  labelEnding,
  requestIdOf,
} from './diagram.ts'
import type { Scene, Steps, TracedRun } from './diagram.ts'
import { draftHarm, sceneOf } from './steps.ts'

type ViolationIncident = Incident & { violation: FactOf<'violated'> }

/** What really happened, with which a fork is compared. */
export interface Reality<I extends Incident = ViolationIncident> extends TracedRun {
  incident: I
  scene: Scene
  diagram: SequenceDiagram
}

export interface WhatIfQuestion {
  /** How the answer begins, such as "Had A waited for a quorum". */
  premise: string
  plan: ForkPlan
  /** The fork is followed until then, because later violations have other causes. */
  untilMs: SimMs
  /** The node whose decision the fork corrects, if any. */
  corrected: NodeId | null
}

export interface WhatIfAnswer {
  step: StoryStep
  /** Whether the fork is free of the story's violation. */
  isSafe: boolean
}

/** How long a fork is followed after the story's last event, at least. */
const SEQUEL_MS = 30_000

const horizonOf = ({ mission, recording, diagram }: Reality): SimMs =>
  Math.min(recordingEndMs(recording), diagram.toMs + Math.max(SEQUEL_MS, mission.workload.deadlineMs))

const correctSeats = (seats: Iterable<number>): ForkChange[] => Array.from(seats, seat => ({ kind: 'correct', seat }))

/** Returns the last time at which a fork can undo a decision. A paused or slow node acts some time after the press. */
function timeBefore({ recording, incident: { decision } }: Reality, seat: number): SimMs {
  const kind = decision.kind === 'acted' && decision.rule === null ? decision.action.kind : null
  const press = inputsOf(recording).findLast(
    input => input.kind === 'act' && input.seat === seat && input.action.kind === kind && input.atMs <= decision.atMs,
  )
  return press?.atMs ?? Math.max(0, decision.atMs - 1)
}

/**
 * Asks what would have happened had a node followed the rules from its wrong decision on: first that node alone, and
 * then all nodes. `correction` is as in `MistakeDescription`.
 */
export function correctionQuestions(
  reality: Reality,
  node: NodeId,
  correction: string,
): [WhatIfQuestion, WhatIfQuestion] {
  const { nodes } = reality.trace
  const seat = nodes.indexOf(node)
  const question = (seats: Iterable<number>): WhatIfQuestion => ({
    premise: t.whatIf.corrected({ node, correction }),
    plan: { atMs: timeBefore(reality, seat), changes: correctSeats(seats) },
    untilMs: horizonOf(reality),
    corrected: node,
  })
  return [question([seat]), question(nodes.keys())]
}

/** Asks what would have happened without the story's fault, if any. The adversary stops where the story begins. */
export function noFaultQuestion(reality: Reality): WhatIfQuestion | null {
  if (reality.scene.fault === null) return null
  const { start } = reality.scene.fault
  const input = inputsOf(reality.recording).findLastIndex(
    other => other.kind === 'fault' && other.id === start.fault && other.atMs <= start.atMs,
  )
  // Moves that were right under a broken assumption would be mistakes without it, so bots take over. Only the node
  // that sent the first message repeats its moves, because a bot might begin another story.
  const {
    incident: { violation },
    scene,
    trace,
  } = reality
  const isExcused = brokenAssumptionOf(violation) !== undefined
  const seats = trace.nodes.flatMap((node, seat) => (isExcused && node !== scene.messages[0]?.sent.node ? seat : []))
  const values = { type: start.type, title: faultTitle(start.type).toLowerCase() }
  return {
    premise: t.whatIf.noFault(values),
    plan: {
      atMs: start.type === 'adversary' ? reality.diagram.fromMs : start.atMs,
      changes: [{ kind: 'drop-fault', input }, ...correctSeats(seats)],
    },
    untilMs: horizonOf(reality),
    corrected: null,
  }
}

/**
 * Returns the mission with an adversary that drops the story's messages again. The real one reacts to mistakes, so a
 * corrected node would otherwise meet a better network as well.
 */
function withSameLosses({ mission, scene }: Reality): Mission {
  const lossTimesMs = new Map<string, SimMs>()
  for (const { sent, endings, disturbances } of scene.messages)
    for (const loss of endings) {
      if (loss.kind !== 'lost' || loss.reason !== 'adversary') continue
      const hold = disturbances.find(
        ({ fact }) => fact.kind === 'held' && fact.why === 'adversary' && fact.copy === loss.copy,
      )
      lossTimesMs.set(JSON.stringify([sent.node, sent.to, sent.body, (hold?.fact ?? loss).atMs]), loss.atMs)
    }
  if (lossTimesMs.size === 0) return mission
  const adversary: Mission['faults']['adversary'] = message => {
    const { from, to, body, nowMs, heldMs } = message
    const lossMs = lossTimesMs.get(JSON.stringify([from, to, body, nowMs - heldMs]))
    if (lossMs === undefined) return mission.faults.adversary(message)
    return nowMs < lossMs ? 'hold' : 'drop'
  }
  return { ...mission, faults: { ...mission.faults, adversary } }
}

/** Returns a fork's header. A bot acts at time 0 before any input, so a fork there must remove its misconception. */
function headerOf({ header }: Recording, { atMs, changes }: ForkPlan): RecordingHeader {
  const isReplaced = (seat: string): boolean =>
    atMs === 0 && changes.some(change => change.kind === 'correct' && change.seat === Number(seat))
  const beliefs = Object.fromEntries(Object.entries(header.settings.beliefs).filter(([seat]) => !isReplaced(seat)))
  return { ...header, settings: { ...header.settings, beliefs } }
}

function* forkInSteps(reality: Reality, { plan, untilMs }: WhatIfQuestion): Steps<TracedRun> {
  const { recording, trace } = reality
  const mission = withSameLosses(reality)
  const header = headerOf(recording, plan)
  const origin = {
    mission,
    header,
    inputs: inputsOf(recording).filter(({ atMs }) => atMs <= untilMs),
    endMs: untilMs,
    facts: trace.facts,
  }
  const fork = yield* runForkIncrementally(origin, plan)
  const forkTrace = yield* watchReplayInSteps(
    fork,
    mission,
    untilMs,
    getSim => new RoundTrace(trace.nodes, () => getSim().world),
  )
  return { mission, recording: fork, trace: forkTrace }
}

/** Returns the same request in a fork, if its client still made it. */
function counterpartOf({ requests }: RoundTrace, request: TracedRequest | undefined): TracedRequest | undefined {
  const other = request && requests.get(requestIdOf(request))
  return JSON.stringify(other?.start.operation) === JSON.stringify(request?.start.operation) ? other : undefined
}

/** Says what the harmed client, or the one whom the decision concerned, got instead. Failing that, what held. */
function describeOutcome({ mission, trace, incident, scene }: Reality, fork: RoundTrace): Statement {
  const { labels, harmed } = scene
  const own = trace.requestOf(incident.decision)
  for (const request of [harmed, own]) {
    const { start, end } = counterpartOf(fork, request) ?? {}
    if (!request?.end || !start || !end) continue
    const [actual, reply] = [labelEnding(request.end, labels), labelEnding(end, labels)]
    const values = { client: start.client + 1, actual, reply }
    if (reply !== actual)
      return { text: t.whatIf[end.kind === 'replied' ? 'otherReply' : 'noReply'](values), facts: [end] }
  }
  const facts = [harmed, own].flatMap(request => counterpartOf(fork, request)?.end ?? [])
  return { text: t.whatIf.held({ name: invariantName(mission, incident.violation.invariant) }), facts }
}

/** Returns whether a message made a difference to its request: it was the first attempt to arrive, and came in time. */
function wasUseful(fork: RoundTrace, message: TracedMessage): boolean {
  const arrivalOf = ({ endings }: TracedMessage): number =>
    endings.find(({ kind }) => kind === 'delivered')?.n ?? Infinity
  const { exchange, sent } = message
  const end = typeof exchange === 'string' ? fork.requests.get(exchange)?.end : null
  if (end?.kind !== 'replied') return true
  const attempts = fork
    .exchangeOf(sent)
    .filter(other => withoutAttempt(other.sent.message) === withoutAttempt(sent.message))
  return arrivalOf(message) <= Math.min(end.n, ...attempts.map(arrivalOf))
}

/** Returns a message and those sent with it, so that a broadcast does not seem to have skipped the slower nodes. */
const broadcastOf = (fork: RoundTrace, { sent }: TracedMessage): TracedMessage[] =>
  fork
    .exchangeOf(sent)
    .filter(
      ({ sent: { node, atMs, body } }) => node === sent.node && atMs === sent.atMs && body.kind === sent.body.kind,
    )

/** A fork shows the rest of the outcome's exchanges only if it then has no more messages than this. */
const FORK_MESSAGES_MAX = 14

/** Returns a fork's versions of the story's requests and messages, and what followed from them until `untilMs`. */
function counterpartsOf(
  { scene, incident }: Reality,
  fork: RoundTrace,
  outcome: readonly Fact[],
  forkMs: SimMs,
  untilMs: SimMs,
): Involvement {
  // A node numbers its operations, so after the fork an id can belong to another request.
  const keyOf = ({ sent, exchange }: TracedMessage): string =>
    `${sent.message} ${typeof exchange === 'string' ? exchange : ''}`
  const keys = new Set(scene.messages.map(keyOf))
  const kinds = new Set(scene.messages.map(({ sent }) => sent.body.kind))
  const same = fork.messages.filter(message => keys.has(keyOf(message)) && message.sent.atMs <= untilMs)
  const requests = scene.requests.flatMap(request => counterpartOf(fork, request) ?? [])
  const sequelOf = (facts: readonly Fact[]) =>
    facts
      .flatMap(fact => fork.exchangeOf(fact))
      .filter(message => message.sent.atMs >= forkMs && message.sent.atMs <= untilMs && wasUseful(fork, message))
  const decided = fork.requestOf(incident.decision)
  const repair = [...same, ...sequelOf(decided ? [decided.start] : []).flatMap(message => broadcastOf(fork, message))]
  const others = sequelOf([...outcome, ...requests.map(({ start }) => start), ...same.map(({ sent }) => sent)])
  const all = new Set([...repair, ...others.filter(({ sent }) => kinds.has(sent.body.kind))])
  return {
    messages: all.size <= FORK_MESSAGES_MAX ? [...all] : repair,
    requests: requests.filter(({ start }) => start.atMs <= untilMs),
  }
}

/** An answer before it has a diagram. */
type Outcome = Pick<StoryStep, 'sentence' | 'note'> & { scene: Scene; facts: readonly Fact[] }

function safeOutcome(
  reality: Reality,
  { premise, plan, corrected }: WhatIfQuestion,
  fork: RoundTrace,
  firstChanged: number,
): Outcome {
  const { mission, incident, scene, diagram } = reality
  const own = mission.story.describeAlternative(incident, fork.facts, firstChanged)
  const { text, facts } = own ?? describeOutcome(reality, fork)
  // In place of another bot, the correct one acts a millisecond before the real decision.
  const decisionMs = Math.max(plan.atMs, incident.decision.atMs - 1)
  const lastMs = facts.length === 0 ? diagram.toMs : Math.max(decisionMs, ...facts.map(({ atMs }) => atMs))
  return {
    sentence: t.whatIf.answer({ premise, outcome: text }),
    note: null,
    facts,
    scene: {
      ...fitToDiagram(subjectsOf(fork, facts), counterpartsOf(reality, fork, facts, plan.atMs, lastMs)),
      labels: scene.labels,
      marks:
        corrected === null
          ? []
          : [{ id: 'correct', kind: 'correct', node: corrected, atMs: decisionMs, label: t.labels.correct }],
      instantsMs: [Math.min(...scene.instantsMs), lastMs, ...arrivalTimesOf(fork, facts)],
      fault: fork.faults.find(fault => scene.fault !== null && faultIdOf(fault) === faultIdOf(scene.fault)) ?? null,
      harmed: undefined,
      nodes: diagram.lanes.map(({ node }) => node),
    },
  }
}

function unsafeOutcome(
  reality: Reality,
  { premise }: WhatIfQuestion,
  fork: TracedRun,
  violation: FactOf<'violated'>,
): Outcome {
  const incident = incidentOf(fork.trace.facts, { kind: 'unknown' }, violation)
  const harm = draftHarm(fork, incident, violation)
  const name = invariantName(fork.mission, violation.invariant)
  const outcome = t.whatIf.violated({ name })
  const scene = { ...sceneOf(fork, incident, [harm]), nodes: reality.diagram.lanes.map(({ node }) => node) }
  return { sentence: t.whatIf.answer({ premise, outcome }), note: harm.sentence, facts: harm.facts, scene }
}

/**
 * Returns whether a violation in a fork is the story's own again: one of the same invariant about the same subject, the
 * same request, or the same event before the fork. Other students' mistakes cause violations of their own.
 */
function isRecurrence(
  { violation, witness }: ViolationIncident,
  other: FactOf<'violated'>,
  fork: RoundTrace,
  firstChanged: number,
): boolean {
  // A key can hold a fact's number, which a fork shifts.
  const isIdentical = other.atMs === violation.atMs && JSON.stringify(other.values) === JSON.stringify(violation.values)
  if (isIdentical) return true
  // Several nodes can each be late after the same event.
  if (other.severity === 'liveness' && other.values['node'] !== violation.values['node']) return false
  const requests = new Set(witness.map(fact => fork.requestOf(fact)).filter(request => request !== undefined))
  const isShared = (fact: Fact): boolean => {
    const request = fork.requestOf(fact)
    return request === undefined
      ? fact.n < firstChanged && witness.some(({ n }) => n === fact.n)
      : requests.has(request)
  }
  const facts = other.because.flatMap(n => fork.facts[n] ?? [])
  return other.invariant === violation.invariant && (other.key === violation.key || facts.some(isShared))
}

/** Runs the fork of a question. `violation` is the story's own if it recurs there. */
export function* tryWhatIfInSteps(
  reality: Reality,
  question: WhatIfQuestion,
): Steps<{ fork: TracedRun; firstChanged: number; violation: FactOf<'violated'> | undefined }> {
  const fork = yield* forkInSteps(reality, question)
  const { facts } = fork.trace
  const isChanged = (fact: Fact): boolean => {
    const original = reality.trace.facts[fact.n]
    return original === undefined || factComparisonKey(fact) !== factComparisonKey(original)
  }
  const firstChanged = facts.find(fact => fact.atMs >= question.plan.atMs && isChanged(fact))?.n ?? facts.length
  const original = reality.incident.violation
  const violation = facts
    .slice(Math.min(firstChanged, original.n))
    .filter(fact => fact.kind === 'violated')
    .find(fact => isRecurrence(reality.incident, fact, fork.trace, firstChanged))
  return { fork, firstChanged, violation }
}

/** Runs the fork of a question, and returns what happened in it. */
export function* answerWhatIfInSteps(reality: Reality, question: WhatIfQuestion): Steps<WhatIfAnswer> {
  const { fork, firstChanged, violation } = yield* tryWhatIfInSteps(reality, question)
  const { sentence, note, scene, ...outcome } =
    violation === undefined
      ? safeOutcome(reality, question, fork.trace, firstChanged)
      : unsafeOutcome(reality, question, fork, violation)
  const diagram = yield* drawInSteps(fork, scene)
  const { requests } = subjectsOf(fork.trace, outcome.facts)
  const focus = [
    ...outcome.facts.flatMap(fact => arrowIdsOf(fork.trace, fact)),
    ...requests.map(requestIdOf),
    ...scene.marks.map(({ id }) => id),
  ]
  return {
    isSafe: violation === undefined,
    step: {
      kind: 'what-if',
      heading: t.headings.whatIf,
      sentence,
      note,
      diagram,
      untilMs: diagram.toMs,
      focus,
      covered: [],
    },
  }
}
