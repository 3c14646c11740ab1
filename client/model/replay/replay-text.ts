import { describeFact } from '#shared/describe/facts.ts'
import { describeFaultEffect } from '#shared/describe/fault-effects.ts'
import type { FaultEffectText } from '#shared/describe/fault-effects.ts'
import { REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { Segment } from '#shared/review/lanes.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { texts } from '#text/replay'
import type { ListedFault } from '../cluster/listed-faults.ts'
import type { ReplayRound } from './replay.ts'

/**
 * Describes what a fault and its twins did. Of an earlier round it counts only messages: today's rules decide which
 * requests count as served, and who leads.
 */
export function describeListedFault(
  round: ReplayRound,
  { fault, twins }: Pick<ListedFault, 'fault' | 'twins'>,
): FaultEffectText {
  const { faultEffects, exposed, evaluation } = round
  const all = [fault, ...twins]
  const total = (kind: 'dropped' | 'delayed' | 'duplicated'): number =>
    sumBy(all, ({ fact }) => faultEffects.countsOf(fact)[kind])
  const counts = {
    ...faultEffects.countsOf(fault.fact),
    dropped: total('dropped'),
    delayed: total('delayed'),
    duplicated: total('duplicated'),
    ...(evaluation === null && { requests: { open: 0, answered: 0, served: 0 }, newLeaders: [] }),
  }
  // One harm may count for several twins.
  const exposedCount = Math.max(...all.map(({ fact }) => exposed[fact] ?? 0))
  return describeFaultEffect(counts, { exposed: exposedCount, actsOnNodes: fault.nodes.length > 0 })
}

/**
 * Says what a node had just received or done when a segment of its lane began. After an action it adds the message that
 * it answered, or else the last one that had arrived. It names no cause.
 */
export function describeChange(
  { mission, evaluation, replayed }: ReplayRound,
  { node, firstFact: fact }: Segment,
): string {
  if (fact === null) return texts.change.start
  const event = describeFact(fact, mission)
  if (fact.kind !== 'acted') return texts.change.event({ event })
  const isArrival = (other: Fact): boolean => other.kind === 'delivered' && other.node === node && other.n < fact.n
  const answered = evaluation?.trace.messageOf(fact)?.endings.findLast(isArrival)
  const arrival = answered ?? replayed.facts.findLast(isArrival)
  if (arrival === undefined) return texts.change.event({ event })
  return texts.change[answered ? 'answered' : 'last']({
    event,
    atMs: arrival.atMs,
    arrival: describeFact(arrival, mission),
  })
}

/** Describes, for the top bar, whether the replay matches the recorded digest. */
export function describeDigest(
  replayed: Pick<ReplayResult, 'digest' | 'digestOk' | 'digestsCompared' | 'facts' | 'version'>,
): string {
  const factCount = replayed.facts.length
  if (!replayed.digestOk) return texts.notRecorded({ digest: replayed.digest })
  if (replayed.digestsCompared === 0) return texts.unchecked({ digest: replayed.digest, facts: factCount })
  return replayed.version === 'other'
    ? texts.proven({ digest: replayed.digest, facts: factCount })
    : texts.same({ digest: replayed.digest, facts: factCount })
}

/** Returns the reasons not to trust a replay, or why it shows less; empty for an intact recording of this version. */
export function replayWarnings(
  replayed: Pick<ReplayResult, 'divergedAtFact' | 'damage' | 'version' | 'closed' | 'facts'>,
): string[] {
  if (replayed.version === 'other') return [texts.earlierRound]
  // A replay that hits the fact limit stops before its last digests, although the recording is intact.
  if (replayed.facts.length >= REPLAY_FACTS_MAX) return [texts.full({ max: REPLAY_FACTS_MAX })]
  return [
    replayed.divergedAtFact === null ? '' : texts.differs({ fact: replayed.divergedAtFact }),
    replayed.damage === null ? '' : texts.damaged({ damage: replayed.damage }),
    replayed.closed || replayed.damage !== null ? '' : texts.unfinished,
  ].filter(warning => warning !== '')
}
