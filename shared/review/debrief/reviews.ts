// Selects the decisions that a student's debrief is about, and rebuilds the state just before each. The order is that
// of `RANKS`, and the earliest decision wins within a rank. A good decision is shown only if there was no mistake,
// and then the costliest comes first. A mission may have a violation from a broken assumption shown in its place.

import { stateBefore } from '../../analysis/decisions/events.ts'
import type { Decision, NodeDecision } from '../../analysis/decisions/decision.ts'
import { judgeAction } from '../../analysis/decisions/judge-press.ts'
import { actionsOf, situationsOf } from '../../analysis/decisions/situations.ts'
import { isUnsafe } from '../../analysis/root-cause.ts'
import { isServed } from '../../analysis/served.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import { cloneJson } from '../../util/json.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { RootCause } from '../../sim/model/results.ts'
import { isGuided } from '../../sim/model/stages.ts'
import type { Level, NodeId, RequestId, Self, SimMs } from '../../sim/model/types.ts'
import type { ReviewedDecision } from '../../sim/model/view/play.ts'
import { isWait } from '../../sim/model/wait.ts'
import type { Simulation } from '../../sim/simulation.ts'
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
/** A complaint that cannot be traced to a mistake is shown beside it if it reached the node this soon afterwards. */
const COMPLAINT_WITHIN_MS = 30_000

/** A decision that the debrief shows. */
export interface Review {
  /** The time of the state in `decision`. */
  atMs: SimMs
  rank: (typeof RANKS)[number]
  decision: ReviewedDecision
  /** The label of the button that the student pressed. Empty if they pressed none. */
  label: string
  /** The client's request that the decision was about, if any. */
  request?: RequestId | undefined
  /** The complaint that followed the mistake, if one did. */
  complaint?: FactOf<'complained'> | undefined
}

/** What the selection needs to know about a round, apart from the evaluated decisions. */
interface SeatHistory {
  /** The requests that timed out or were refused. */
  readonly lostRequests: ReadonlySet<RequestId>
  readonly complaints: readonly FactOf<'complained'>[]
  /** Returns whether the seat's last student is to blame, rather than a bot or an earlier student. */
  isOwnCause(this: void, cause: RootCause): boolean
}

/** Collects a seat's history during a replay. */
export function watchSeatHistory(mission: Mission, node: NodeId): SeatHistory & { onFact(fact: Fact): void } {
  const lostRequests = new Set<RequestId>()
  const complaints: FactOf<'complained'>[] = []
  let seatedAtMs = 0
  return {
    lostRequests,
    complaints,
    onFact(fact) {
      if (fact.kind === 'complained') complaints.push(fact)
      if (fact.kind === 'expired' || (fact.kind === 'replied' && !isServed(mission, fact)))
        lostRequests.add(fact.request)
      if (fact.kind === 'seat-changed' && fact.node === node && fact.reason === 'latecomer') seatedAtMs = fact.atMs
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

/** Returns the card behind a student's move. Call it when the move's fact is emitted. */
function moveOf(mission: Mission, level: Level, selfAtFact: Self, { action }: FactOf<'acted'>): Choice {
  const { self, situation } = judgeAction(mission, level, stateBefore(selfAtFact, action), action)
  return { self, situation, action }
}

/** Returns the card that a student waited on or left unanswered. */
function omissionOf(mission: Mission, level: Level, self: Self, { card }: Candidate): Choice {
  const situation = situationsOf(mission, level, self).find(({ key }) => key === card?.key)
  return { self, action: 'nothing', situation: situation ?? null }
}

/** A decision that may be reviewed. `fact` is its action or, if the student did not answer, its trigger. */
interface Candidate
  extends
    Pick<Decision, 'atMs' | 'fact' | 'mistake'>,
    Partial<Pick<NodeDecision, 'kind' | 'choice' | 'card' | 'label'>> {
  cause?: RootCause
  /** Set if the candidate is no decision, but this violation, for which nobody is at fault. */
  excused?: FactOf<'violated'>
}

interface SeatEvaluation {
  seat: number
  level: Level
  decisions: readonly NodeDecision[]
  /** Mistakes that are reviewed only if they caused a violation. */
  excusedMistakes: readonly NodeDecision[]
  ownCauses: readonly RootCause[]
  /** The first violation that followed from a broken assumption, if the mission reviews those. */
  brokenAssumption: FactOf<'violated'> | undefined
  history: SeatHistory
}

function listCandidates(evaluation: SeatEvaluation): Candidate[] {
  const { level, ownCauses, brokenAssumption, excusedMistakes } = evaluation
  // A press that a warning stopped had no consequence to picture.
  const decisions = evaluation.decisions.filter(({ kind }) => kind !== 'warned')
  const causes = ownCauses.flatMap((cause): Candidate[] => {
    const { decision } = cause
    if (!('node' in decision)) return []
    const { n } = decision.kind === 'late' ? decision.trigger : decision.move
    const blamed = [...excusedMistakes, ...decisions].find(({ fact, atMs }) => fact === n && atMs === decision.atMs)
    return blamed === undefined ? [] : [{ ...blamed, cause }]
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
  return decisions.filter(({ isCounted, kind }) => isCounted || kind === 'wait')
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
  const best = new Map<string, Review>()
  let highestCost = 0

  const requestIdOf = (choice: Choice, { nodes }: Simulation['world']): RequestId | undefined =>
    nodes[seat]?.requestIds[requestOf(choice) ?? -1]

  /** Returns null for a decision that is no good example, such as one that only the grace period made sound. */
  function rankOf({ mistake, cause }: Candidate, choice: Choice, { world }: Simulation): Review['rank'] | null {
    if (cause !== undefined) return rankOfCause(cause)
    if (mistake !== null) {
      const request = requestIdOf(choice, world)
      const hasLostClient = request !== undefined && history.lostRequests.has(request)
      if (choice.action === 'nothing') return hasLostClient ? 'delay-lost-client' : 'delay'
      return hasLostClient ? 'lost-client' : 'unsound'
    }
    const { self, situation, action } = choice
    if (situation === null || protocol.judge(self, situation.event, action) !== null) return null
    const kind = action === 'nothing' || protocol.actions[action.kind]?.refuses === true ? 'restraint' : 'move'
    return world.faults.length > 0 && situation.options.length > 1 ? `${kind}-during-fault` : kind
  }

  /** Returns the complaint about a mistake's violation or request, or else the node's next one of the same kind. */
  function complaintAfter(
    { atMs, mistake, cause }: Candidate,
    choice: Choice,
    { world }: Simulation,
  ): Review['complaint'] {
    if (mistake === null) return undefined
    const ownRequest = requestIdOf(choice, world)
    // A wasteful move cannot break a guarantee.
    const later = history.complaints.filter(
      fact =>
        fact.atMs >= atMs &&
        (mistake.severity === 'unsafe' || fact.invariant === null) &&
        (mission.play.complaintCauses?.[fact.complaint.code]?.includes(mistake.code) ?? true),
    )
    return (
      later.find(({ before }) => before.some(n => cause?.effect.because.includes(n))) ??
      later.find(({ request }) => request === ownRequest) ??
      later.find(fact => fact.atMs - atMs <= COMPLAINT_WITHIN_MS && fact.nodes.includes(choice.self.id))
    )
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
    const decision = {
      ...cloneJson(choice),
      mistake,
      violation: cause?.effect ?? null,
      truth: snapshotGroundTruth(sim),
      isUnguided: !isGuided(sim.world.settings.stage),
    }
    const complaint = complaintAfter(candidate, choice, sim)
    best.set(key, {
      atMs: sim.world.nowMs,
      rank: isCostliest ? 'costly' : rank,
      decision,
      label: candidate.label ?? '',
      request: requestIdOf(choice, sim.world),
      complaint,
    })
  }

  function considerExcused(candidate: Candidate, violation: FactOf<'violated'>, sim: Simulation): void {
    pending.delete(candidate)
    const truth = snapshotGroundTruth(sim)
    const own = truth.nodes[seat]
    if (own === undefined || own.state === 'crashed') return
    const decision = { self: own.self, situation: null, action: 'nothing', mistake: null, violation, truth } as const
    best.set('excused', { atMs: violation.atMs, rank: 'broken-assumption', decision, label: '' })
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
    // Within a rank the earliest wins, but a later decision may cost more.
    const mayWinTie = rank === 'costly' || candidate.atMs <= atMs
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
  return {
    result,
    isFirstFinal,
    // Only one good decision is shown.
    isDone: () => pending.size === 0 || (best.has('sound') && isFirstFinal()),
    extraSampleTimesMs: [...pending].filter(({ kind }) => kind === 'late').map(({ atMs }) => atMs),
    onFact(fact, sim) {
      if (!candidateFacts.has(fact.n)) return
      for (const candidate of pending)
        if (candidate.excused?.n === fact.n) return considerExcused(candidate, candidate.excused, sim)
      if (fact.kind !== 'acted') return
      const self = sim.self(seat)
      for (const candidate of pending) {
        if (candidate.fact !== fact.n || candidate.kind === 'late') continue
        const choice = isWait(fact.action)
          ? omissionOf(mission, levelOf(sim), self, candidate)
          : moveOf(mission, levelOf(sim), self, fact)
        consider(candidate, choice, sim)
      }
    },
    onSample(sim) {
      for (const candidate of pending)
        if (candidate.kind === 'late' && candidate.atMs <= sim.world.nowMs)
          consider(candidate, omissionOf(mission, levelOf(sim), sim.self(seat), candidate), sim)
    },
  }
}
