// Builds the incidents of a round. Every mistake is one, also without a harm, and so are the violations of an invariant
// for which no node is to blame. A right answer that came late is one only if the delay did harm. The server during a
// round and a page that replays it get the same incidents.
//
// Listing the outlines is cheap. Completing one searches the round, so that happens only on demand, in rank order.

import { fail } from '../../sim/model/assert.ts'
import type { Fact, FactOf, Severity } from '../../sim/model/facts.ts'
import { harmOf, isAnsweredLate, subjectsOverlap } from '../../sim/model/incident.ts'
import type { Highlight, Incident, IncidentId, IncidentOutline, RelatedMistake } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { DELAY } from '../../sim/model/mistake.ts'
import { brokenAssumptionOf } from '../../sim/model/results.ts'
import type { FactNo } from '../../sim/model/types.ts'
import type { World } from '../../sim/model/world.ts'
import { groupBy } from '../../util/group-by.ts'
import type { DecisionQualityWatcher } from '../decisions/decision-quality.ts'
import type { NodeDecision } from '../decisions/decision.ts'
import type { ExposedCounts } from '../fault-effects.ts'
import type { TracedViolation } from '../root-cause.ts'
import type { RoundTrace } from '../round-trace.ts'
import { ComplaintTracer } from './complaints.ts'
import { findExposingFault } from './exposure.ts'
import { contextOf, evidenceOf, SETTLED_AFTER_MS, subjectOf, witnessOf } from './involvement.ts'
import type { Evidence } from './involvement.ts'
import { hasHeadline, isNotable, rankIncidents } from './ranking.ts'

/** Two quorum reads need this many messages. */
const CLEAN_MESSAGES_MAX = 16
/** How many of the best outlines are examined for a clean incident. */
export const EXAMINED_MAX = 24
const RELATED_MAX = 40

const SEVERITIES: readonly Severity[] = ['severe', 'minor', 'liveness']

type Filter = (outline: IncidentOutline) => boolean

/** Returns the id of a wrong decision's incident. Several cards can be overdue after the same event. */
export const incidentIdOf = ({ kind, fact, atMs, card }: NodeDecision): IncidentId =>
  kind === 'late' ? `${fact}-${atMs}-${card?.key.replaceAll(/[^a-z\d]/gi, '') ?? ''}` : String(fact)

/** A press that a warning stopped had no effect. */
const isMistake = ({ kind, mistake }: NodeDecision): boolean => mistake !== null && kind !== 'warned'

/** Returns the fact of a decision, completed as `IncidentOutline.decision` describes. */
export function decisionFactOf({ facts }: RoundTrace, { kind, fact: n, atMs, request, arrival }: NodeDecision): Fact {
  const fact = facts[n] ?? fail(`the round has no fact ${n}`)
  if (kind === 'late') return { ...fact, atMs }
  if (kind !== 'wait' || fact.kind !== 'acted') return fact
  const delivery = facts[arrival ?? -1]
  return { ...fact, request: request ?? null, message: delivery?.kind === 'delivered' ? delivery.message : null }
}

/** Sets `harmfulMistakeAtMs`. A harm has only one incident, but other mistakes on its request are not harmless. */
function linkToHarmfulMistakes(outlines: readonly IncidentOutline[]): void {
  const unsafe = outlines.filter(({ request, mistake }) => request !== null && mistake?.severity === 'unsafe')
  for (const group of groupBy(unsafe, ({ node, request }) => `${node} ${request}`).values()) {
    const harmful = group.find(outline => harmOf(outline) !== null && !isAnsweredLate(outline))
    if (harmful === undefined) continue
    for (const outline of group) if (harmOf(outline) === null) outline.harmfulMistakeAtMs = harmful.decision.atMs
  }
}

/** What the builder reads. */
interface Round {
  mission: Mission
  trace: RoundTrace
  quality: DecisionQualityWatcher
  getViolations(this: void): readonly TracedViolation[]
  getWorld(this: void): World
}

export class IncidentBuilder {
  readonly #round: Round
  readonly #complaints: ComplaintTracer
  readonly #completed = new Map<IncidentId, { revision: string; incident: Incident }>()
  #listed: { revision: string; outlines: readonly IncidentOutline[] } | null = null
  readonly #idsByViolation = new Map<FactNo, IncidentId>()
  readonly #invariantsById = new Map<IncidentId, readonly string[]>()

  constructor(round: Round) {
    this.#round = round
    this.#complaints = new ComplaintTracer(round.mission, round.trace)
  }

  /** Call from the simulation's sink with every fact. */
  onFact(fact: Fact): void {
    if (fact.kind === 'complained') this.#complaints.add(fact, this.#round.getWorld())
  }

  /** Returns the outlines of all incidents so far, in rank order. The array is replaced only after a change. */
  outlines(): readonly IncidentOutline[] {
    const mistakes = this.#round.quality.decisions().filter(isMistake)
    const traced = this.#round.getViolations()
    // A new setting withdraws the one just before, so the number of mistakes does not show every change.
    const latest = mistakes.reduce((max, { fact }) => Math.max(max, fact), 0)
    const answered = [...mistakes, ...traced.flatMap(({ blamed }) => blamed ?? [])].filter(isAnsweredLate)
    const revision = [mistakes.length, latest, answered.length, traced.length, this.#complaints.count].join()
    if (this.#listed?.revision !== revision) this.#listed = { revision, outlines: this.#list(mistakes, traced) }
    return this.#listed.outlines
  }

  /** Yields the outlines that pass a filter in their final order, and null after examining one that is not clean. */
  *#order(filter: Filter): Generator<IncidentOutline | null, undefined, void> {
    const deferred: IncidentOutline[] = []
    for (const [index, outline] of this.outlines().filter(filter).entries()) {
      const isExamined = index < EXAMINED_MAX && isNotable(this.#round.mission, outline)
      const isClean = isExamined && this.complete(outline).isClean
      if (!isClean) deferred.push(outline)
      if (isExamined) yield isClean ? outline : null
    }
    yield* deferred
  }

  /** Yields the incidents that pass a filter, in the order of `rankIncidents`. Each costs a search of the round. */
  *ranked(filter: Filter = () => true): Generator<Incident, undefined, void> {
    for (const outline of this.#order(filter)) if (outline !== null) yield this.complete(outline)
  }

  /**
   * Returns a short list in rank order: the best `count` incidents, in which no node repeats a mistake, and the best
   * for each violated invariant that those leave out. Each step searches the round at most once.
   */
  *highlightsInSteps(count: number, filter: Filter = () => true): Generator<void, Highlight[], void> {
    const unexplained = new Set(
      this.outlines()
        .filter(filter)
        .flatMap(outline => this.#invariantsOf(outline)),
    )
    const highlights: Highlight[] = []
    let stepCount = 0
    for (const outline of this.#order(filter)) {
      if (stepCount++ < EXAMINED_MAX) yield
      if (outline === null) continue
      const invariants = this.#invariantsOf(outline)
      const isRepeat = highlights.some(
        ({ node, mistake }) => node === outline.node && mistake?.code === outline.mistake?.code,
      )
      if ((isRepeat || highlights.length >= count) && !invariants.some(id => unexplained.has(id))) continue
      highlights.push(this.highlightOf(outline))
      for (const id of invariants) unexplained.delete(id)
      if (highlights.length >= count && unexplained.size === 0) break
      yield
    }
    return highlights
  }

  #invariantsOf({ id }: IncidentOutline): readonly string[] {
    return this.#invariantsById.get(id) ?? []
  }

  /** Returns an incident as a list shows it. */
  highlightOf(outline: IncidentOutline): Highlight {
    return { ...this.complete(outline), invariants: this.#invariantsOf(outline) }
  }

  /** Counts the incidents that pass a filter by their exposing fault. Each step searches the round at most once. */
  *countExposedInSteps(filter: Filter): Generator<void, ExposedCounts, void> {
    const counts: { [start: FactNo]: number } = {}
    for (const outline of this.outlines().filter(filter)) {
      const before = this.#completed.get(outline.id)?.incident
      const incident = this.complete(outline)
      const start = incident.fault?.start?.n
      if (start !== undefined) counts[start] = (counts[start] ?? 0) + 1
      if (incident !== before) yield
    }
    return counts
  }

  /** Returns the first of `ranked`. Default: among the incidents that `isNotable` accepts. */
  best(filter: Filter = outline => isNotable(this.#round.mission, outline)): Incident | null {
    return this.ranked(filter).next().value ?? null
  }

  /** Returns the incident with an id, or null if the round has none. */
  find(id: IncidentId | undefined): Incident | null {
    return this.best(outline => outline.id === id)
  }

  /** Returns the id of the incident to which a violation belongs. */
  idOfViolation(violation: FactNo): IncidentId | undefined {
    this.outlines()
    return this.#idsByViolation.get(violation)
  }

  /** Returns the whole incident of an outline. It keeps its identity while nothing about it changes. */
  complete(outline: IncidentOutline): Incident {
    const { id, decision, violation, complaint, violationCount } = outline
    const last = this.#round.trace.facts.at(-1) ?? decision
    const isSettled = last.kind === 'ended' || last.atMs > (harmOf(outline) ?? decision).atMs + SETTLED_AFTER_MS
    const revision = [violation?.n, complaint?.n, outline.answeredAtMs, outline.harmfulMistakeAtMs, isSettled].join()
    const cached = this.#completed.get(id)
    const found = cached?.revision === revision ? cached.incident : this.#examine(outline)
    const incident = found.violationCount === violationCount ? found : { ...found, violationCount }
    this.#completed.set(id, { revision, incident })
    return incident
  }

  /** Returns what the diagram of an incident shows. */
  evidenceOf(incident: IncidentOutline & Pick<Incident, 'fault'>): Evidence {
    const { mission, trace } = this.#round
    const replies = incident.complaint === null ? [] : this.#complaints.repliesOf(incident.complaint)
    return evidenceOf(mission, trace, contextOf(trace.facts, incident), incident.fault, replies)
  }

  /** Returns every wrong move and wrong Wait so far, also those that are not scored. Slowness is not among them. */
  wrongPresses(): NodeDecision[] {
    const { quality } = this.#round
    return [...quality.decisions(), ...quality.excusedMistakes()].filter(
      decision => isMistake(decision) && decision.kind !== 'late' && decision.mistake?.code !== DELAY.code,
    )
  }

  /** Returns the outline of a decision, or of a violation that nobody caused, still without a harm. */
  #outlineOf(cause: NodeDecision | FactOf<'violated'>): IncidentOutline {
    const { mission, trace } = this.#round
    const isBlamed = cause.kind !== 'violated'
    const decision = isBlamed ? decisionFactOf(trace, cause) : cause
    const mistake = isBlamed ? cause.mistake : null
    const request = isBlamed ? (cause.request ?? null) : null
    return {
      id: isBlamed ? incidentIdOf(cause) : String(cause.n),
      ...(cause.kind === 'late' && { isOverdue: true }),
      ...(isBlamed && cause.answeredAtMs !== undefined && { answeredAtMs: cause.answeredAtMs }),
      node: isBlamed ? cause.node : null,
      decision,
      request,
      mistake,
      subject: subjectOf(mission, trace, decision, mistake, request),
      violation: null,
      complaint: null,
      violationCount: 0,
      spanMs: 0,
    }
  }

  #list(mistakes: readonly NodeDecision[], traced: readonly TracedViolation[]): IncidentOutline[] {
    const { mission, trace } = this.#round
    const outlines = new Map(mistakes.map(decision => [incidentIdOf(decision), this.#outlineOf(decision)]))
    const groups = groupBy(traced, ({ blamed, effect }) =>
      blamed === null ? `${brokenAssumptionOf(effect)} ${effect.invariant}` : incidentIdOf(blamed),
    )
    for (const group of groups.values()) {
      const severityOf = ({ effect }: TracedViolation): number =>
        effect.invariant === mission.scoring.gravestInvariant ? -1 : SEVERITIES.indexOf(effect.severity)
      const { blamed, effect } = group.reduce((worst, other) => (severityOf(other) < severityOf(worst) ? other : worst))
      const outline = { ...this.#outlineOf(blamed ?? effect), violation: effect, violationCount: group.length }
      outlines.set(outline.id, outline)
      this.#invariantsById.set(outline.id, [...new Set(group.map(other => other.effect.invariant))])
      for (const other of group) this.#idsByViolation.set(other.effect.n, outline.id)
    }
    const outlineOf = (violation: Fact) => outlines.get(this.#idsByViolation.get(violation.n) ?? '')
    const violations = traced.map(({ effect }) => effect)
    const ofStudents = mistakes.flatMap(decision => outlines.get(incidentIdOf(decision)) ?? [])
    this.#complaints.attribute({ outlines: [...outlines.values()], ofStudents, violations, outlineOf })
    const listed = [...outlines.values()].filter(outline => !isAnsweredLate(outline) || harmOf(outline) !== null)
    for (const outline of listed) {
      const { decision, violation } = outline
      const [first = decision] = witnessOf(trace.facts, violation)
      outline.spanMs = (harmOf(outline) ?? decision).atMs - Math.min(first.atMs, decision.atMs)
      outline.subject ??= violation && subjectOf(mission, trace, violation)
      const source = violation && { fact: violation, mistake: null, operation: undefined, message: undefined }
      if (source !== null && mission.scoring.subjectOf?.(source) === null) outline.subject = null
    }
    linkToHarmfulMistakes(listed)
    return rankIncidents(mission, listed)
  }

  #examine(outline: IncidentOutline): Incident {
    const { mission, trace } = this.#round
    const withoutFault = this.evidenceOf({ ...outline, fault: null })
    const fault = findExposingFault(mission, trace, contextOf(trace.facts, outline), withoutFault)
    const evidence = fault === null ? withoutFault : this.evidenceOf({ ...outline, fault })
    const related = this.findRelated(outline, evidence)
    const isSmall = evidence.isComplete && evidence.arrowCount <= CLEAN_MESSAGES_MAX
    const isClean = outline.node !== null && isNotable(mission, outline) && related.length === 0 && isSmall
    return { ...outline, harmDetail: evidence.harmDetail, fault, related, isClean }
  }

  /**
   * Returns the other mistakes that a reader must know about, the nearest first: those with a headline on the
   * subject within the diagram, any on a message or request that is drawn, and earlier ones that could cause the harm.
   */
  findRelated(
    { decision, subject, violation }: Pick<IncidentOutline, 'decision' | 'subject' | 'violation'>,
    { messages, requests, fromMs, toMs }: Evidence,
  ): RelatedMistake[] {
    const { mission, trace, getViolations } = this.#round
    const suspects = getViolations().find(({ effect }) => effect === violation)?.suspects ?? []
    const isDrawn = (other: IncidentOutline): boolean =>
      requests.some(({ start }) => start.request === other.request) ||
      messages.some(message => message.action === other.decision || message === trace.messageOf(other.decision))
    const isSerious = (other: IncidentOutline): boolean =>
      hasHeadline(mission, other) || suspects.includes(other.decision.n)
    return this.wrongPresses()
      .filter(({ fact, atMs }) => fact !== decision.n && atMs <= toMs && (atMs >= fromMs || suspects.includes(fact)))
      .map(press => this.#outlineOf(press))
      .filter(other => isDrawn(other) || (isSerious(other) && subjectsOverlap(subject, other.subject)))
      .flatMap(({ node, mistake, decision: { n, atMs } }) =>
        node && mistake ? [{ fact: n, atMs, node, mistake }] : [],
      )
      .toSorted((a, b) => Math.abs(a.atMs - decision.atMs) - Math.abs(b.atMs - decision.atMs))
      .slice(0, RELATED_MAX)
  }
}
