import { describeRefusal } from '#shared/describe/refusals.ts'
import { runForkIncrementally, forkOriginOf, forkToRecording } from '#shared/fork/run.ts'
import type { ForkResult } from '#shared/fork/run.ts'
import { factComparisonKey } from '#shared/fork/divergence.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import { replayIncrementally } from '#shared/recording/replay.ts'
import type { Fact, FactKind } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { forkPlanAt } from './alternatives.ts'
import type { Alternative } from './alternatives.ts'
import { texts as all } from '#text/replay'
import { buildReplayRound } from '../replay/replay.ts'
import type { ReplayRound } from '../replay/replay.ts'

const texts = all.fork
type Act = Extract<Input, { kind: 'act' }>

/** Another history that is shown beside the round: a fork, or another cluster's round. */
export interface RoundComparison {
  title: string
  round: ReplayRound
  /** Null if the histories are the same. */
  firstDifference: HistoryDivergence | null
  /** Null for another cluster's round. */
  fork: ForkSummary | null
  /** The first student decision that differs in another cluster's round. Null if there is none, and for a fork. */
  decision: { node: NodeId; atMs: SimMs; actionLabel: string } | null
}

/** What a fork changed, and which recorded decisions it could not replay. */
interface ForkSummary {
  label: string
  atMs: SimMs
  replayedCount: number
  takenOverNodes: readonly NodeId[]
  /** Recorded decisions that no longer apply in the fork. */
  dropped: readonly {
    node: NodeId
    atMs: SimMs
    actionLabel: string
    cause: ForkResult['dropped'][number]['cause']
    why: string
  }[]
}

/**
 * Where two histories diverge: the first differing fact of each (null if it has ended), and the earlier of their times.
 */
export interface HistoryDivergence {
  own: FactNo | null
  other: FactNo | null
  atMs: SimMs
}

/** Changes of faults and players. They are the cause of a divergence, so the comparison skips them. */
const INTERVENTION_KINDS: ReadonlySet<FactKind> = new Set<FactKind>([
  'seat-changed',
  'level-changed',
  'fault-started',
  'fault-toggled',
  'fault-ended',
  'fault-refused',
])

/** Simulates a fork of the round, yielding periodically. Returns null if the alternative is invalid at that time. */
export function* buildForkComparison(
  round: ReplayRound,
  alternative: Alternative,
  atMs: SimMs,
): Generator<void, RoundComparison | null, void> {
  const plan = forkPlanAt(round, alternative, atMs)
  if (plan === null) return null
  const { nodes } = round.replayed.recording.header
  const inputs = inputsOf(round.replayed.recording)
  const origin = forkOriginOf(round.mission, round.replayed, atMs)
  const forked = yield* discardProgress(runForkIncrementally(origin, plan))
  const replayed = yield* discardProgress(replayIncrementally(round.mission, forkToRecording(origin, forked)))
  const other = yield* buildReplayRound(replayed)
  const cursor = createReplayCursor(replayed)
  const actionLabel = ({ atMs: doneMs, seat, action }: Extract<Input, { kind: 'act' }>): string => {
    const self = cursor.at(doneMs).selves[seat]
    return self === undefined ? action.kind : (round.mission.protocol.actions[action.kind]?.label(self) ?? action.kind)
  }
  return {
    title: texts.fork({ label: alternative.label }),
    round: other,
    decision: null,
    firstDifference: firstDifference(round.replayed.facts, replayed.facts, atMs),
    fork: {
      label: alternative.label,
      atMs,
      replayedCount: forked.appliedCount,
      takenOverNodes: [...new Set(forked.takenOver.map(({ seat }) => nodes[seat] ?? ''))],
      dropped: forked.dropped.flatMap(({ input: no, cause, why }) => {
        const input = inputs[no]
        return input?.kind === 'act'
          ? [
              {
                node: nodes[input.seat] ?? '',
                atMs: input.atMs,
                actionLabel: actionLabel(input),
                cause,
                why: why === null ? '' : describeRefusal(why, round.mission),
              },
            ]
          : []
      }),
    },
  }
}

function* discardProgress<R>(steps: Generator<unknown, R, void>): Generator<void, R, void> {
  for (;;) {
    const step = steps.next()
    if (step.done === true) return step.value
    yield
  }
}

/** Compares with another cluster's round. Fails if the mission or the cluster size differs. */
export function compareRounds(
  round: ReplayRound,
  other: ReplayRound,
): { ok: true; comparison: RoundComparison } | { ok: false; error: string } {
  const ownHeader = round.replayed.recording.header
  const otherHeader = other.replayed.recording.header
  if (ownHeader.missionId !== otherHeader.missionId)
    return { ok: false, error: all.compare.otherMission({ title: other.mission.title }) }
  if (ownHeader.nodes.length !== otherHeader.nodes.length)
    return { ok: false, error: all.compare.otherSize({ nodes: otherHeader.nodes.length }) }
  return {
    ok: true,
    comparison: {
      title: all.compare.title({ sameSeed: ownHeader.seed === otherHeader.seed, cluster: otherHeader.cluster }),
      round: other,
      fork: null,
      firstDifference: firstDifference(round.replayed.facts, other.replayed.facts, 0),
      decision: firstDifferingDecision(round, other),
    },
  }
}

/** Returns the first student decision that differs between two rounds, or that only one of them has. */
function firstDifferingDecision(round: ReplayRound, other: ReplayRound): RoundComparison['decision'] {
  const [ours, theirs] = [round, other].map(({ replayed }) =>
    inputsOf(replayed.recording).filter(input => input.kind === 'act'),
  ) as [Act[], Act[]]
  const mismatch = ours.findIndex((act, n) => JSON.stringify(act) !== JSON.stringify(theirs[n]))
  const index = mismatch >= 0 ? mismatch : theirs.length > ours.length ? ours.length : -1
  if (index < 0) return null
  // The earlier of the two is the point of divergence.
  const ownAct = ours[index]
  const otherAct = theirs[index]
  const [act, sourceRound] =
    otherAct !== undefined && (ownAct === undefined || otherAct.atMs <= ownAct.atMs)
      ? [otherAct, other]
      : [ownAct as Act, round]
  const self = createReplayCursor(sourceRound.replayed).at(act.atMs).selves[act.seat]
  return {
    node: sourceRound.replayed.recording.header.nodes[act.seat] ?? '',
    atMs: act.atMs,
    actionLabel:
      self === undefined
        ? act.action.kind
        : (round.mission.protocol.actions[act.action.kind]?.label(self) ?? act.action.kind),
  }
}

/** Returns where two histories first diverge from `fromMs` on, or null. They must be the same before that time. */
export function firstDifference(
  ownFacts: readonly Fact[],
  otherFacts: readonly Fact[],
  fromMs: SimMs,
): HistoryDivergence | null {
  const ours = comparableFacts(ownFacts, fromMs)
  const theirs = comparableFacts(otherFacts, fromMs)
  for (;;) {
    const fact = ours.next().value
    const other = theirs.next().value
    if (fact === undefined && other === undefined) return null
    if (fact === undefined || other === undefined || outcomeKey(fact) !== outcomeKey(other))
      return {
        own: fact?.n ?? null,
        other: other?.n ?? null,
        atMs: Math.min(fact?.atMs ?? Infinity, other?.atMs ?? Infinity),
      }
  }
}

function* comparableFacts(facts: readonly Fact[], fromMs: SimMs): Generator<Fact, undefined, void> {
  for (const fact of facts) if (fact.atMs >= fromMs && !INTERVENTION_KINDS.has(fact.kind)) yield fact
}

/** Returns a key for what happened, ignoring who decided it. A changed latency shows at the delivery, not the send. */
function outcomeKey(fact: Fact): string {
  if (fact.kind === 'sent') return factComparisonKey({ ...fact, arrivals: [] })
  if (fact.kind !== 'acted') return factComparisonKey(fact)
  // A student's action and a rule's action list the same fields in different orders.
  const sortedFields = Object.fromEntries(Object.entries(fact.action).toSorted(([a], [b]) => (a < b ? -1 : 1)))
  return factComparisonKey({ ...fact, action: { ...sortedFields, ...fact.action }, rule: null })
}
