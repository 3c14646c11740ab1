// Selects the decisions that a student's debrief is about, and rebuilds the state just before each. The order is that
// of `RANKS`, and the earliest decision wins within a rank. A good decision is shown only if there was no mistake,
// and then the costliest comes first. A mission may have a violation from a broken assumption shown in its place.

import { stateBefore } from '../analysis/decisions/evaluate-decision.ts'
import type { Decision } from '../analysis/decisions/evaluate-decision.ts'
import { messageOfferKey, nodeEventOf } from '../analysis/decisions/offers.ts'
import { pendingActions } from '../analysis/decisions/pending-rules.ts'
import { actionsOf, findWaitedSituation, isSameMove, situationsOf } from '../analysis/decisions/situations.ts'
import { isUnsafe } from '../analysis/root-cause.ts'
import { isServed } from '../analysis/served.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import { cloneJson } from '../sim/model/json.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { RootCause } from '../sim/model/results.ts'
import type { FactNo, Level, MissionTypes, NodeId, RequestId, Self, SimMs } from '../sim/model/types.ts'
import type { ReviewedDecision, Situation } from '../sim/model/view/play.ts'
import { isWait } from '../sim/model/wait.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { ReplayObserver } from './observed-replay.ts'
import { groundTruthOf, snapshotGroundTruth } from './truth.ts'

/**
 * Why a decision is reviewed, from the strongest reason to the weakest. A wrong action comes before a delay, even one
 * that lost a client, because it shows a misconception. A broken assumption also teaches more than a delay.
 * Restraint is a sound refusal or wait.
 */
const RANKS = [
  'safety-violation',
  'liveness-violation',
  'lost-client',
  'unsound',
  'broken-assumption',
  'delay-lost-client',
  'delay',
  'costly',
  'restraint-during-fault',
  'restraint',
  'move-during-fault',
  'move',
] as const

/** The number of mistakes that a debrief offers. */
const REVIEWS_MAX = 3

/** A decision that the debrief shows. */
export interface Review {
  /** The time of the state in `decision`. */
  atMs: SimMs
  rank: (typeof RANKS)[number]
  decision: ReviewedDecision
}

/** What the selection needs to know about a round, apart from the evaluated decisions. */
interface SeatHistory {
  /** The requests that timed out or were refused. */
  readonly lostRequests: ReadonlySet<RequestId>
  /** The student's choices to wait, whether they count as decisions or not. */
  readonly waits: readonly FactOf<'acted'>[]
  /** Returns whether the seat's last student is to blame, rather than a bot or an earlier student. */
  isOwnCause(this: void, cause: RootCause): boolean
}

const isStudentAction = (fact: Fact, node: NodeId | undefined): fact is FactOf<'acted'> =>
  fact.kind === 'acted' && fact.node === node && fact.rule === null

/** Collects a seat's history during a replay. */
export function watchSeatHistory(mission: Mission, node: NodeId): SeatHistory & { onFact(fact: Fact): void } {
  const lostRequests = new Set<RequestId>()
  const waits: FactOf<'acted'>[] = []
  let seatedAtMs = 0
  return {
    lostRequests,
    waits,
    onFact(fact) {
      if (fact.kind === 'expired' || (fact.kind === 'replied' && !isServed(mission, fact)))
        lostRequests.add(fact.request)
      if (isStudentAction(fact, node) && isWait(fact.action)) waits.push(fact)
      if (fact.kind !== 'seat-changed' || fact.node !== node || fact.reason !== 'latecomer') return
      seatedAtMs = fact.atMs
      waits.length = 0
    },
    isOwnCause: ({ decision }) =>
      'node' in decision &&
      decision.node === node &&
      decision.atMs >= seatedAtMs &&
      (decision.kind === 'late' || decision.move.rule === null),
  }
}

/** The part of a reviewed decision that depends only on the student's node. */
type Choice = Pick<ReviewedDecision, 'self' | 'situation' | 'action'>

const offers = ({ options }: Situation, action: MissionTypes['action']): boolean =>
  actionsOf(options).some(offered => isSameMove(offered, action))

/** Returns the card and the option behind a student's action. Call it when the action's fact is emitted. */
function choiceOf(mission: Mission, level: Level, selfAtFact: Self, { action }: FactOf<'acted'>): Choice {
  const self = stateBefore(selfAtFact, action)
  if (isWait(action))
    return { self, action: 'nothing', situation: findWaitedSituation(mission, level, self, action) ?? null }
  const situations = situationsOf(mission, level, self)
  // A retransmission may have replaced the card's message while the student was pressing the button.
  const answered = self.inbox.find(({ n }) => n === action.message)
  const isAboutDuplicate = ({ event }: Situation): boolean =>
    answered !== undefined &&
    event.on === 'message' &&
    messageOfferKey(mission, event.message) === messageOfferKey(mission, answered)
  const situation = situations.find(candidate => offers(candidate, action)) ?? situations.find(isAboutDuplicate)
  return { self, action, situation: situation ?? null }
}

/** Returns the card that a student left unanswered. `trigger` is the fact that called for an action. */
function omissionOf(mission: Mission, level: Level, self: Self, trigger: Fact): Choice {
  const event = nodeEventOf(self, trigger)
  const expected = event === null ? [] : pendingActions(mission, level, self, event)
  const situations = situationsOf(mission, level, self)
  const situation =
    situations.find(candidate => expected.some(action => offers(candidate, action))) ??
    situations.find(candidate => mission.protocol.judge(self, candidate.event, 'nothing') !== null)
  return { self, action: 'nothing', situation: situation ?? null }
}

/** A decision that may be reviewed. `fact` is its action or, if the student did not answer, its trigger. */
interface Candidate extends Pick<Decision, 'atMs' | 'fact' | 'mistake'> {
  choice?: Decision['choice']
  cause?: RootCause
  /** Set if the candidate is no decision, but this violation, for which nobody is at fault. */
  excused?: FactOf<'violated'>
}

interface SeatEvaluation {
  seat: number
  level: Level
  decisions: readonly Decision[]
  ownCauses: readonly RootCause[]
  /** The first violation that followed from a broken assumption, if the mission reviews those. */
  brokenAssumption: FactOf<'violated'> | undefined
  history: SeatHistory
}

function listCandidates({ level, decisions, ownCauses, brokenAssumption, history }: SeatEvaluation): Candidate[] {
  const causes = ownCauses.flatMap((cause): Candidate[] => {
    const { decision } = cause
    if (!('node' in decision)) return []
    const { n } = decision.kind === 'late' ? decision.trigger : decision.move
    return [{ atMs: decision.atMs, fact: n, mistake: decision.mistake, cause }]
  })
  const mistakes = decisions.filter(
    ({ mistake, fact }) => mistake !== null && !causes.some(cause => cause.fact === fact),
  )
  const excused = brokenAssumption
    ? [{ atMs: brokenAssumption.atMs, fact: brokenAssumption.n, mistake: null, excused: brokenAssumption }]
    : []
  if (causes.length + mistakes.length > 0) return [...causes, ...mistakes, ...excused]
  // At L3 the metrics say whether a setting was good.
  if (level === 'L3') return []
  if (excused.length > 0) return excused
  return [...decisions, ...history.waits.map(({ n, atMs }) => ({ atMs, fact: n, mistake: null }))]
}

/** Returns the local number of the request that a choice was about, if any. */
function requestOf({ action, situation }: Choice): number | undefined {
  if (action !== 'nothing' && action.request !== undefined) return action.request
  if (situation?.event.on === 'request') return situation.event.request.n
  return actionsOf(situation?.options ?? []).find(({ request }) => request !== undefined)?.request
}

/** Mistakes with the same key teach the same lesson. */
const lessonKeyOf = ({ action, situation }: Choice): string =>
  action === 'nothing' ? `nothing ${situation?.options.map(({ id }) => id).join()}` : action.kind

/** Returns whether both choices leave the same card unanswered, and the card has not changed between them. */
const isSameDelay = (a: Choice, b: Choice): boolean =>
  a.action === 'nothing' &&
  b.action === 'nothing' &&
  a.situation !== null &&
  (['key', 'sinceMs', 'revision'] as const).every(field => a.situation?.[field] === b.situation?.[field])

const rankOfCause = ({ effect }: RootCause): Review['rank'] =>
  isUnsafe(effect) ? 'safety-violation' : 'liveness-violation'

interface ReviewSelection extends ReplayObserver {
  /** Returns the reviews so far, in order of rank. */
  result(): Review[]
  /** Returns whether the rest of the replay cannot change the first review. */
  isFirstFinal(): boolean
  /** Returns whether the rest of the replay cannot change any review. */
  isDone(): boolean
}

/** Selects the reviews during a replay of a round that has already been evaluated. */
export function watchReviews(mission: Mission, evaluation: SeatEvaluation): ReviewSelection {
  const { seat, history } = evaluation
  const { protocol } = mission
  const pending = new Set(listCandidates(evaluation))
  const triggers = new Map<FactNo, Fact>()
  const best = new Map<string, Review>()
  let highestCost = 0

  /** Returns null for a decision that is no good example, such as one that only the grace period made sound. */
  function rankOf({ mistake, cause }: Candidate, choice: Choice, { world }: Simulation): Review['rank'] | null {
    if (cause !== undefined) return rankOfCause(cause)
    if (mistake !== null) {
      const request = world.nodes[seat]?.requestIds[requestOf(choice) ?? -1]
      const hasLostClient = request !== undefined && history.lostRequests.has(request)
      if (choice.action === 'nothing') return hasLostClient ? 'delay-lost-client' : 'delay'
      return hasLostClient ? 'lost-client' : 'unsound'
    }
    const { self, situation, action } = choice
    if (situation === null || protocol.judge(self, situation.event, action) !== null) return null
    const kind = action === 'nothing' || protocol.actions[action.kind]?.refuses === true ? 'restraint' : 'move'
    return world.faults.length > 0 && situation.options.length > 1 ? `${kind}-during-fault` : kind
  }

  function consider(candidate: Candidate, choice: Choice, sim: Simulation): void {
    pending.delete(candidate)
    const { mistake, cause } = candidate
    const rank = rankOf(candidate, choice, sim)
    const key = mistake === null ? 'sound' : lessonKeyOf(choice)
    const rival = best.get(key)
    if (rank === null) return
    const cost =
      mistake === null ? mission.play.costOf?.({ ...choice, mistake, violation: null, truth: groundTruthOf(sim) }) : 0
    const isCostliest = cost !== undefined && cost > highestCost
    if (isCostliest) highestCost = cost
    else if (rival !== undefined && RANKS.indexOf(rival.rank) <= RANKS.indexOf(rank)) return
    // A violation is traced to the latest delay. A wait hides the card, so the wait is the decision to review.
    if (cause !== undefined && rival !== undefined && isSameDelay(rival.decision, choice))
      return void best.set(key, { ...rival, rank, decision: { ...rival.decision, violation: cause.effect } })
    const decision = {
      ...cloneJson(choice),
      mistake,
      violation: cause?.effect ?? null,
      truth: snapshotGroundTruth(sim),
    }
    best.set(key, { atMs: sim.world.nowMs, rank: isCostliest ? 'costly' : rank, decision })
  }

  function considerExcused(candidate: Candidate, violation: FactOf<'violated'>, sim: Simulation): void {
    pending.delete(candidate)
    const truth = snapshotGroundTruth(sim)
    const own = truth.nodes[seat]
    if (own === undefined || own.state === 'crashed') return
    const decision = { self: own.self, situation: null, action: 'nothing', mistake: null, violation, truth } as const
    best.set('excused', { atMs: violation.atMs, rank: 'broken-assumption', decision })
  }

  /** Returns the strongest rank that a candidate may get once its state is known. */
  function bestRankOf({ mistake, choice, cause, excused }: Candidate): Review['rank'] {
    if (excused !== undefined) return 'broken-assumption'
    if (cause !== undefined) return rankOfCause(cause)
    if (mistake === null) return mission.play.costOf === undefined ? 'restraint-during-fault' : 'costly'
    if (history.lostRequests.size === 0) return choice === 'nothing' ? 'delay' : 'unsound'
    return choice === 'nothing' ? 'delay-lost-client' : 'lost-client'
  }

  function mayReplace(candidate: Candidate, { rank, atMs }: Review): boolean {
    const lead = RANKS.indexOf(rank) - RANKS.indexOf(bestRankOf(candidate))
    // Within a rank the earliest wins, but a later decision may cost more, and a cause may lead back to a wait.
    const mayWinTie = rank === 'costly' || candidate.cause !== undefined || sampleTimeOf(candidate) <= atMs
    return lead > 0 || (lead === 0 && mayWinTie)
  }

  const result = (): Review[] =>
    [...best.values()]
      .toSorted((a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank) || a.atMs - b.atMs)
      .slice(0, REVIEWS_MAX)

  function isFirstFinal(): boolean {
    const [first] = result()
    return [...pending].every(candidate => first !== undefined && !mayReplace(candidate, first))
  }

  const levelOf = ({ world }: Simulation): Level => world.nodes[seat]?.level ?? evaluation.level
  const candidateFacts = new Set([...pending].map(({ fact }) => fact))
  // An unanswered card is examined just before it became late, because an input in that millisecond may answer it.
  const sampleTimeOf = ({ atMs }: Candidate): SimMs => atMs - 1
  return {
    result,
    isFirstFinal,
    // Only one good decision is shown.
    isDone: () => pending.size === 0 || (best.has('sound') && isFirstFinal()),
    extraSampleTimesMs: [...pending].map(sampleTimeOf),
    onFact(fact, sim) {
      if (!candidateFacts.has(fact.n)) return
      for (const candidate of pending)
        if (candidate.excused?.n === fact.n) return considerExcused(candidate, candidate.excused, sim)
      if (!isStudentAction(fact, sim.ids[seat])) return void triggers.set(fact.n, fact)
      const choice = choiceOf(mission, levelOf(sim), sim.self(seat), fact)
      for (const candidate of pending) if (candidate.fact === fact.n) consider(candidate, choice, sim)
    },
    onSample(sim) {
      for (const candidate of pending) {
        const trigger = triggers.get(candidate.fact)
        if (trigger !== undefined && sampleTimeOf(candidate) <= sim.world.nowMs)
          consider(candidate, omissionOf(mission, levelOf(sim), sim.self(seat), trigger), sim)
      }
    },
  }
}
