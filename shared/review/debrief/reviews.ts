// Selects the decisions that a student's debrief is about, and rebuilds the state just before each. They are the
// student's own incidents, in the ranking that every screen uses. Without any, it is one good decision.

import { stateBefore } from '../../analysis/decisions/events.ts'
import type { NodeDecision } from '../../analysis/decisions/decision.ts'
import { judgeAction } from '../../analysis/decisions/judge-move.ts'
import { situationsOf } from '../../analysis/decisions/situations.ts'
import { incidentIdOf } from '../../analysis/incidents/builder.ts'
import { subjectOf } from '../../analysis/incidents/involvement.ts'
import { isNotable } from '../../analysis/incidents/ranking.ts'
import type { ResultWatcher } from '../../analysis/round-result.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { isAnsweredLate } from '../../sim/model/incident.ts'
import type { Incident, IncidentId } from '../../sim/model/incident.ts'
import { cloneJson } from '../../util/json.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { isGuided } from '../../sim/model/stages.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { ReviewedDecision } from '../../sim/model/view/play.ts'
import type { Simulation } from '../../sim/simulation.ts'
import type { Isolation } from './isolation.ts'
import type { ReplayObserver } from './observed-replay.ts'
import { groundTruthOf, snapshotGroundTruth } from '../moments/truth.ts'

/** The number of incidents that a debrief offers. */
const REVIEWS_MAX = 3
/** What a good decision is worth as an example. Restraint is a refusal or a wait. Any cost outweighs them all. */
const MERITS = { restraint: 4, whileCutOff: 2, duringFault: 1 }
const COSTLESS_MERIT_MAX = MERITS.restraint + MERITS.whileCutOff + MERITS.duringFault

/** A decision that the debrief shows. */
export interface Review {
  /** A delay is a wrong Wait or an unanswered card that did no notable harm, or a right answer that came too late. */
  kind: 'mistake' | 'delay' | 'broken-assumption' | 'sound'
  /** The time of the state in `decision`. */
  atMs: SimMs
  /** As `Incident.decision`. */
  fact: Fact
  /** Null for a sound decision. */
  incident: Incident | null
  decision: ReviewedDecision
  /** The label of the button that the student pressed. Empty if they pressed none. */
  label: string
}

/** A review whose state the replay has yet to reach. */
interface Candidate extends Pick<Review, 'kind' | 'fact' | 'incident'> {
  /** Null for a broken assumption. */
  source: NodeDecision | null
}

interface SeatEvaluation {
  seat: number
  results: ResultWatcher
  decisions: readonly NodeDecision[]
  ownMistakes: ReadonlyMap<IncidentId, NodeDecision>
  brokenAssumption: Incident | null
  isolations: readonly Isolation[]
}

/** Returns the mistakes of a node's last student, without those of a bot or of an earlier student. */
export function findOwnMistakes({ quality, trace }: ResultWatcher, node: NodeId): Map<IncidentId, NodeDecision> {
  const seated = trace.facts.findLast(
    fact => fact.kind === 'seat-changed' && fact.node === node && fact.reason === 'latecomer',
  )
  const isPress = (fact: Fact | undefined): boolean => fact?.kind === 'acted' && fact.rule === null
  return new Map(
    [...quality.excusedMistakes(), ...quality.decisions()]
      .filter(decision => decision.node === node && decision.mistake !== null && decision.atMs >= (seated?.atMs ?? 0))
      .filter(({ kind, fact }) => kind === 'late' || isPress(trace.facts[fact]))
      .map(decision => [incidentIdOf(decision), decision]),
  )
}

/** Returns the student's best incident of each kind of mistake. A broken assumption teaches more than a delay. */
function listIncidents(mission: Mission, { results, ownMistakes, brokenAssumption }: SeatEvaluation): Candidate[] {
  const candidates: Candidate[] = []
  const lessons = new Set<string | undefined>()
  while (candidates.length < REVIEWS_MAX) {
    const incident = results.incidents.best(({ id, mistake }) => ownMistakes.has(id) && !lessons.has(mistake?.code))
    if (incident === null) break
    lessons.add(incident.mistake?.code)
    const source = ownMistakes.get(incident.id) ?? null
    const isDelay = isAnsweredLate(incident) || (source?.choice === 'nothing' && !isNotable(mission, incident))
    const kind = isDelay ? 'delay' : 'mistake'
    candidates.push({ kind, fact: incident.decision, incident, source })
  }
  if (brokenAssumption === null || !mission.play.reviewsBrokenAssumptions) return candidates
  const excused: Candidate = {
    kind: 'broken-assumption',
    fact: brokenAssumption.decision,
    incident: brokenAssumption,
    source: null,
  }
  return candidates
    .toSpliced(candidates.findLastIndex(({ kind }) => kind === 'mistake') + 1, 0, excused)
    .slice(0, REVIEWS_MAX)
}

/** Returns the right answers. */
const listSoundDecisions = ({ decisions, results }: SeatEvaluation): Candidate[] =>
  decisions
    .filter(({ mistake, isCounted, kind }) => mistake === null && (isCounted || kind === 'wait'))
    .map(source => {
      const fact = results.trace.facts[source.fact] ?? fail(`the round has no fact ${source.fact}`)
      return { kind: 'sound', fact, incident: null, source }
    })

/** The part of a reviewed decision that depends only on the student's node. */
type Choice = Pick<ReviewedDecision, 'self' | 'situation' | 'action'>

/** Returns the card behind a decision. Call it when the fact of a press is emitted, or when a card is overdue. */
export function choiceOf(mission: Mission, sim: Simulation, { node, kind, card }: NodeDecision, fact: Fact): Choice {
  const seat = sim.ids.indexOf(node)
  const { level } = sim.world.nodes[seat] ?? sim.world.settings
  if (kind === 'move' && fact.kind === 'acted') {
    const { action } = fact
    const { self, situation } = judgeAction(mission, level, stateBefore(sim.self(seat), action), action)
    return { self, situation, action }
  }
  const self = sim.self(seat)
  const situation = situationsOf(mission, level, self).find(({ key }) => key === card?.key) ?? null
  return { self, situation, action: 'nothing' }
}

/**
 * Rates a sound decision as an example. Returns -1 for a bad one, such as one that only the grace period made sound.
 */
function meritOf(
  { protocol, play }: Mission,
  sim: Simulation,
  choice: Choice,
  isolations: readonly Isolation[],
): number {
  const { self, situation, action } = choice
  if (situation === null || protocol.judge(self, situation.event, action) !== null) return -1
  const cost = play.costOf?.({ ...choice, mistake: null, violation: null, truth: groundTruthOf(sim) }) ?? 0
  if (cost > 0) return COSTLESS_MERIT_MAX + cost
  const isRestraint = action === 'nothing' || protocol.actions[action.kind]?.refuses === true
  const isDuringFault = sim.world.faults.length > 0 && situation.options.length > 1
  const isCutOff = isolations.some(({ fromMs, toMs }) => fromMs <= sim.world.nowMs && sim.world.nowMs <= toMs)
  return (
    (isRestraint ? MERITS.restraint : 0) +
    (isCutOff ? MERITS.whileCutOff : 0) +
    (isDuringFault ? MERITS.duringFault : 0)
  )
}

interface ReviewSelection extends ReplayObserver {
  /** Returns the reviews so far, in order. */
  result(): Review[]
  /** Returns whether the rest of the replay cannot change the first review. */
  isFirstFinal(): boolean
  /** Returns whether the rest of the replay cannot change any review. */
  isDone(): boolean
}

/** Builds the reviews during a replay of a round that has already been evaluated. */
export function watchReviews(mission: Mission, evaluation: SeatEvaluation): ReviewSelection {
  const { seat, results, isolations } = evaluation
  const incidents = listIncidents(mission, evaluation)
  const candidates = incidents.length > 0 ? incidents : listSoundDecisions(evaluation)
  const pending = new Set(candidates)
  const reviews = new Map<Candidate | undefined, Review>()
  const unbeatableMerit = COSTLESS_MERIT_MAX - (isolations.length === 0 ? MERITS.whileCutOff : 0)
  let bestMerit = -1

  function consider(candidate: Candidate, sim: Simulation): void {
    pending.delete(candidate)
    const { kind, fact, incident, source } = candidate
    if (source === null && sim.world.nodes[seat]?.isUp !== true) return
    const choice: Choice = source
      ? choiceOf(mission, sim, source, fact)
      : { self: sim.self(seat), situation: null, action: 'nothing' }
    if (kind === 'sound') {
      const merit = meritOf(mission, sim, choice, isolations)
      if (merit <= bestMerit) return
      bestMerit = merit
      reviews.clear()
      if (merit === unbeatableMerit && mission.play.costOf === undefined) pending.clear()
    }
    const { mistake = null, violation = null } = incident ?? {}
    const decision = {
      ...cloneJson(choice),
      mistake,
      violation,
      subject: incident ? incident.subject : subjectOf(mission, results.trace, fact, null, source?.request),
      truth: snapshotGroundTruth(sim),
      isUnguided: !isGuided(sim.world.settings.stage),
    }
    reviews.set(candidate, { kind, atMs: sim.world.nowMs, fact, incident, decision, label: source?.label ?? '' })
  }

  return {
    result: () => candidates.flatMap(candidate => reviews.get(candidate) ?? []),
    isFirstFinal: () => pending.size === 0 || reviews.has(incidents[0]),
    isDone: () => pending.size === 0,
    extraSampleTimesMs: candidates.flatMap(({ source }) => (source?.kind === 'late' ? source.atMs : [])),
    onFact({ n }, sim) {
      for (const candidate of pending)
        if (candidate.fact.n === n && candidate.source?.kind !== 'late') consider(candidate, sim)
    },
    onSample(sim) {
      for (const candidate of pending)
        if (candidate.source?.kind === 'late' && candidate.source.atMs <= sim.world.nowMs) consider(candidate, sim)
    },
  }
}
