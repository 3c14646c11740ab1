// Lists the decisions that a student can review in their debrief, and selects the one that it opens on. That is the
// student's best incident, in the ranking that every screen uses. Without any, it is one good decision.

import type { NodeDecision } from '../../analysis/decisions/decision.ts'
import type { Stint } from '../../analysis/decisions/decision-quality.ts'
import { incidentIdOf } from '../../analysis/incidents/listing.ts'
import { isHarmful, isNotable } from '../../analysis/incidents/ranking.ts'
import type { ResultWatcher } from '../../analysis/round-result.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { isAnsweredLate } from '../../sim/model/incident.ts'
import type { Incident, IncidentId, IncidentOutline } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { sumBy } from '../../util/arithmetic.ts'
import type { DecisionMoment, RoundMoments } from '../moments/moments.ts'
import type { Isolation } from './isolation.ts'
import { findMissedMessage } from './missed-message.ts'
import type { MissedMessage } from './missed-message.ts'

/** What a good decision is worth as an example. Restraint is a refusal or a wait. Any cost outweighs them all. */
const MERITS = { restraint: 4, whileCutOff: 2, duringFault: 1 }
const COSTLESS_MERIT_MAX = MERITS.restraint + MERITS.whileCutOff + MERITS.duringFault

/** A decision that the debrief can show. */
export interface Review {
  /** As in a replay's address. */
  id: IncidentId
  /** A delay is a wrong Wait or an unanswered card that did no notable harm, or a right answer that came too late. */
  kind: 'mistake' | 'delay' | 'broken-assumption' | 'sound'
  atMs: SimMs
  /** Null for a broken assumption. */
  source: NodeDecision | null
  isHarmful: boolean
  /** Returns the same object each time. The first call replays the round up to the decision. */
  getMoment(this: void): Omit<DecisionMoment, 'source'>
  /** Returns the lost or late message that explains the mistake, if one does. */
  getMissedMessage(this: void): MissedMessage | null
}

/** What is known about a seat's round. */
interface SeatEvaluation {
  mission: Mission
  node: NodeId
  results: ResultWatcher
  moments: RoundMoments
  /** The student's own presses and overdue cards, in order. */
  decisions: readonly NodeDecision[]
  ownMistakes: ReadonlyMap<IncidentId, NodeDecision>
  brokenAssumption: Incident | null
  isolations: readonly Isolation[]
}

/** Returns the mistakes that a student made in some stints, without those of a bot that stood in. */
export function findOwnMistakes({ trace }: ResultWatcher, stints: readonly Stint[]): Map<IncidentId, NodeDecision> {
  const isPress = (fact: Fact | undefined): boolean => fact?.kind === 'acted' && fact.rule === null
  return new Map(
    stints
      .flatMap(({ excusedMistakes, decisions }) => [...excusedMistakes, ...decisions])
      .filter(({ mistake, kind, fact }) => mistake !== null && (kind === 'late' || isPress(trace.facts[fact])))
      .map(decision => [incidentIdOf(decision), decision]),
  )
}

function kindOf(mission: Mission, source: NodeDecision, incident: IncidentOutline | undefined): Review['kind'] {
  if (source.mistake === null) return 'sound'
  if (incident === undefined) return 'mistake'
  return isAnsweredLate(incident) || (source.choice === 'nothing' && !isNotable(mission, incident))
    ? 'delay'
    : 'mistake'
}

/** Returns the review of a broken assumption, if the mission can picture it and the node was up at the time. */
function reviewAssumption({ mission, node, moments, brokenAssumption: incident }: SeatEvaluation): Review | null {
  if (incident === null || !mission.play.reviewsBrokenAssumptions) return null
  const moment = moments.momentOfAssumption(node, incident)
  if (moment.screen.state === 'crashed') return null
  const { id, decision } = incident
  return {
    id,
    kind: 'broken-assumption',
    atMs: decision.atMs,
    source: null,
    isHarmful: true,
    getMoment: () => moment,
    getMissedMessage: () => null,
  }
}

/** Returns the right decision that is the best example, and the earliest of equals. Yields after each seek. */
function* findSoundDecision(evaluation: SeatEvaluation): Generator<void, NodeDecision | null, void> {
  const { mission, decisions, results, moments, isolations } = evaluation
  const { protocol, play } = mission
  const faultFacts = results.trace.facts.filter(({ kind }) => kind === 'fault-started' || kind === 'fault-ended')
  const faultCountAt = (n: number): number =>
    sumBy(faultFacts, fact => (fact.n > n ? 0 : fact.kind === 'fault-started' ? 1 : -1))
  let best: { source: NodeDecision; merit: number } | null = null
  for (const source of decisions) {
    const { mistake, isCounted, kind, judged, atMs } = source
    if (mistake !== null || !(isCounted || kind === 'wait') || !judged?.situation) continue
    const { self, situation, action } = judged
    if (protocol.judge(self, situation.event, action) !== null) continue
    // A press that was judged on an earlier card is the last resort, because the truth may have changed meanwhile.
    if (judged.atMs !== atMs) {
      best ??= { source, merit: -1 }
      continue
    }
    const cost = play.costOf?.(moments.momentOf(source).decision) ?? 0
    if (play.costOf !== undefined) yield
    const isRestraint = action === 'nothing' || protocol.actions[action.kind]?.refuses === true
    const isCutOff = isolations.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)
    const isDuringFault = faultCountAt(source.fact) > 0 && situation.options.length > 1
    const merit =
      cost > 0
        ? COSTLESS_MERIT_MAX + cost
        : (isRestraint ? MERITS.restraint : 0) +
          (isCutOff ? MERITS.whileCutOff : 0) +
          (isDuringFault ? MERITS.duringFault : 0)
    if (best === null || merit > best.merit) best = { source, merit }
  }
  return best?.source ?? null
}

/** The reviews of a debrief. */
export interface Reviews {
  /** Every scored answer in order. Then come the first review and a broken assumption, unless they are among those. */
  reviews: readonly Review[]
  /** The one that the debrief opens on, with its moment already computed. Null if there is nothing to review. */
  firstReview: Review | null
  /** The answers without a review. They are not scored, for example because their card had no wrong option. */
  omittedAnswerCount: number
}

/** Lists a seat's reviews. A mistake comes first, and a broken assumption teaches more than a delay. */
export function* listReviewsInSteps(evaluation: SeatEvaluation): Generator<void, Reviews, void> {
  const { mission, decisions, results, moments, ownMistakes } = evaluation
  const outlines = new Map(results.incidents.outlines().map(outline => [outline.id, outline]))
  function reviewOf(source: NodeDecision): Review {
    const id = incidentIdOf(source)
    const incident = source.mistake === null ? undefined : outlines.get(id)
    return {
      id,
      kind: kindOf(mission, source, incident),
      atMs: source.atMs,
      source,
      isHarmful: incident !== undefined && isHarmful(mission, incident),
      getMoment: () => moments.momentOf(source),
      getMissedMessage: () => findMissedMessage(mission, results.trace, moments.momentOf(source)),
    }
  }
  const scored = decisions.filter(({ isCounted }) => isCounted).map(reviewOf)
  const findReview = (source: NodeDecision | null | undefined): Review | null =>
    source ? (scored.find(review => review.source === source) ?? reviewOf(source)) : null
  const own = findReview(ownMistakes.get(results.incidents.best(({ id }) => ownMistakes.has(id))?.id ?? ''))
  yield
  const assumption = reviewAssumption(evaluation)
  // A press that was withdrawn after a warning is a wrong answer, but no incident.
  const warned = scored.find(({ source }) => source?.kind === 'warned')
  const firstReview =
    (own?.kind === 'mistake' ? own : null) ??
    warned ??
    assumption ??
    own ??
    findReview(yield* findSoundDecision(evaluation))
  firstReview?.getMoment()
  const reviews = [...new Set([...scored, firstReview, assumption])].filter(review => review !== null)
  const omitted = decisions
    .filter(({ kind, card }) => kind !== 'late' && card !== null)
    .filter(answer => !reviews.some(({ source }) => source === answer))
  return { reviews, firstReview, omittedAnswerCount: omitted.length }
}
