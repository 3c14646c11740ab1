import { forkSteps, originOf, recordingOf } from '#shared/fork/run.ts'
import { refusalWords } from '../../localized/refusals.ts'
import type { Forked } from '#shared/fork/run.ts'
import { lived } from '#shared/fork/watch.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { cursorOf } from '#shared/recording/cursor.ts'
import { replaySteps } from '#shared/recording/replay.ts'
import type { Fact, FactKind } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { planAt } from './alternatives.ts'
import type { Alternative } from './alternatives.ts'
import { texts as all } from '../../texts/replay.ts'
import { roundSteps } from '../replay/replay.ts'
import type { Round } from '../replay/replay.ts'

const texts = all.fork
type Act = Extract<Input, { kind: 'act' }>

/** Another history beside the round, ready to be looked at at any time. */
export interface Beside {
  /** What it is, as a heading. */
  title: string
  round: Round
  /** What first happens otherwise; null where nothing does. */
  firstDifference: Difference | null
  /** A what-if: what was changed and what came of it. Null for the round of another cluster. */
  fork: Forking | null
  /**
   * Of another cluster: the first decision of a student that is not the same in both; null for none, and for a what-if.
   */
  decision: { node: NodeId; atMs: SimMs; did: string } | null
}

/** What a what-if changed, and what had no place in it. */
interface Forking {
  label: string
  atMs: SimMs
  kept: number
  taken: readonly NodeId[]
  /** Decisions that have no place in it. `did`: what the key said. */
  dropped: readonly { node: NodeId; atMs: SimMs; did: string; cause: Forked['dropped'][number]['cause']; why: string }[]
}

/**
 * Where two histories part: in each the fact that the other lacks there, null where it has ended; and when the first of
 * the two happens.
 */
export interface Difference {
  own: FactNo | null
  its: FactNo | null
  atMs: SimMs
}

/** Changes of the world and of who plays: they are what is otherwise, not what comes of it. */
const CHANGES: ReadonlySet<FactKind> = new Set<FactKind>([
  'seat-changed',
  'level-changed',
  'fault-started',
  'fault-turned',
  'fault-ended',
  'fault-refused',
])

/** Makes another history of a round, in slices. Null where the alternative has no meaning at that time. */
export function* branchSteps(
  round: Round,
  alternative: Alternative,
  atMs: SimMs,
): Generator<void, Beside | null, void> {
  const plan = planAt(round, alternative, atMs)
  if (plan === null) return null
  const { nodes } = round.replayed.recording.header
  const inputs = inputsOf(round.replayed.recording)
  const origin = originOf(round.scenario, round.replayed, atMs)
  const forked = yield* quietly(forkSteps(origin, plan))
  const replayed = yield* quietly(replaySteps(recordingOf(origin, forked)))
  const other = yield* roundSteps(replayed)
  const cursor = cursorOf(replayed)
  const did = ({ atMs: doneMs, seat, action }: Extract<Input, { kind: 'act' }>): string => {
    const self = cursor.at(doneMs).selves[seat]
    return self === undefined ? action.kind : (round.scenario.actions[action.kind]?.label(self) ?? action.kind)
  }
  return {
    title: texts.fork(alternative.label),
    round: other,
    decision: null,
    firstDifference: firstDifference(round.replayed.facts, replayed.facts, atMs),
    fork: {
      label: alternative.label,
      atMs,
      kept: forked.kept,
      taken: [...new Set(forked.takenOver.map(({ seat }) => nodes[seat] ?? ''))],
      dropped: forked.dropped.flatMap(({ input: no, cause, why }) => {
        const input = inputs[no]
        return input?.kind === 'act'
          ? [
              {
                node: nodes[input.seat] ?? '',
                atMs: input.atMs,
                did: did(input),
                cause,
                why: why === null ? '' : refusalWords(why, round.scenario),
              },
            ]
          : []
      }),
    },
  }
}

function* quietly<R>(steps: Generator<unknown, R, void>): Generator<void, R, void> {
  for (;;) {
    const step = steps.next()
    if (step.done === true) return step.value
    yield
  }
}

/** The round of another cluster beside this one; a sentence where the two cannot be compared. */
export function compared(round: Round, other: Round): { ok: true; beside: Beside } | { ok: false; error: string } {
  const own = round.replayed.recording.header
  const its = other.replayed.recording.header
  if (own.scenario !== its.scenario) return { ok: false, error: all.compare.otherMission(other.scenario.title) }
  if (own.nodes.length !== its.nodes.length) return { ok: false, error: all.compare.otherSize(its.nodes.length) }
  return {
    ok: true,
    beside: {
      title: all.compare.title(its.cluster, own.seed === its.seed),
      round: other,
      fork: null,
      firstDifference: firstDifference(round.replayed.facts, other.replayed.facts, 0),
      decision: firstDecision(round, other),
    },
  }
}

/**
 * The first decision that students of the two took differently, or that one took and the other did not, as the other
 * history has it, or else this one.
 */
function firstDecision(round: Round, other: Round): Beside['decision'] {
  const [ours, theirs] = [round, other].map(({ replayed }) =>
    inputsOf(replayed.recording).filter(input => input.kind === 'act'),
  ) as [Act[], Act[]]
  const at = ours.findIndex((act, n) => JSON.stringify(act) !== JSON.stringify(theirs[n]))
  const place = at >= 0 ? at : theirs.length > ours.length ? ours.length : -1
  if (place < 0) return null
  // What comes first of the two is what parted them.
  const own = ours[place]
  const its = theirs[place]
  const [act, whose] =
    its !== undefined && (own === undefined || its.atMs <= own.atMs) ? [its, other] : [own as Act, round]
  const self = cursorOf(whose.replayed).at(act.atMs).selves[act.seat]
  return {
    node: whose.replayed.recording.header.nodes[act.seat] ?? '',
    atMs: act.atMs,
    did:
      self === undefined ? act.action.kind : (round.scenario.actions[act.action.kind]?.label(self) ?? act.action.kind),
  }
}

/** The first thing that happens otherwise in another history, of all from a time on; before it they have one past. */
export function firstDifference(own: readonly Fact[], its: readonly Fact[], fromMs: SimMs): Difference | null {
  const ours = happenings(own, fromMs)
  const theirs = happenings(its, fromMs)
  for (;;) {
    const one = ours.next().value
    const other = theirs.next().value
    if (one === undefined && other === undefined) return null
    if (one === undefined || other === undefined || told(one) !== told(other))
      return {
        own: one?.n ?? null,
        its: other?.n ?? null,
        atMs: Math.min(one?.atMs ?? Infinity, other?.atMs ?? Infinity),
      }
  }
}

function* happenings(facts: readonly Fact[], fromMs: SimMs): Generator<Fact, undefined, void> {
  for (const fact of facts) if (fact.atMs >= fromMs && !CHANGES.has(fact.kind)) yield fact
}

/**
 * What happened, whoever decided it. A message that will take another time is sent as before: what differs is its
 * arrival.
 */
function told(fact: Fact): string {
  return lived(
    fact.kind === 'sent' ? { ...fact, arrivals: [] } : fact.kind === 'acted' ? { ...fact, rule: null } : fact,
  )
}
