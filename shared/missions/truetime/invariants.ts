// The invariants of `truetime`. All three read only the replies that clients receive. The two about real-time order
// rely on the clocks, so a violation names the assumption if true time was outside one of the intervals involved.

import { exercisedByReplies, sortWitness } from '../../invariants/common/extractors.ts'
import type { FactOf } from '../../sim/model/facts.ts'
import type { ClusterInfo, InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { defineInvariant } from '../kit/checks.ts'
import { DRIFT_PERCENT_MAX } from './clock.ts'
import type { Timestamp } from './clock.ts'
import { hasMissed } from './queries.ts'
import { INITIAL_VERSIONS, mastersAmong, ownerOf } from './state.ts'
import type { Key, TrueTimeTypes, Version } from './state.ts'
import { DEADLINE_MS_MAX } from './workload.ts'

type ReplyFact = FactOf<'replied', TrueTimeTypes>

// The assumptions about clocks

/** For each node, the first fact at which its clock broke its assumption. */
type BadClocks = { [node: NodeId]: FactNo }

/** A time master's clock must stay true. Any other clock may drift within the bound, but must not jump. */
function recordBadClock({ badClocks }: { badClocks: BadClocks }, fact: FactOf<'clock-changed'>, cluster: ClusterInfo) {
  const driftPpmMax = mastersAmong(cluster.nodes).includes(fact.node) ? 0 : DRIFT_PERCENT_MAX * 10_000
  if (fact.byMs !== 0 || Math.abs(fact.driftPpm) > driftPpmMax) badClocks[fact.node] ??= fact.n
}

/**
 * Returns what to add to a violation if a clock is to blame for it. That is so if the later request's interval ended
 * before the interval of the earlier commit began: true time cannot have been in both. Otherwise the rules would have
 * kept the order, whatever happened to any clock.
 */
function findBrokenAssumption(
  badClocks: BadClocks,
  earlier: Sighting,
  { node, reply }: ReplyFact,
  { nodes }: ClusterInfo,
) {
  const masters = mastersAmong(nodes)
  const latest = reply.kind === 'value' ? reply.timestamp : reply.latestOnArrival
  const areDisjoint = latest <= (earlier.earliestAtCommit ?? -Infinity)
  for (const badClock of areDisjoint ? [node, ownerOf(earlier.key), ...masters] : []) {
    const fact = badClocks[badClock]
    const assumption = masters.includes(badClock) ? 'true-masters' : 'bounded-drift'
    if (fact !== undefined) return { facts: [fact], values: { assumption, badClock } }
  }
  return { facts: [], values: {} }
}

// Real-time order

/** A version that a client has seen. */
interface Sighting extends Version {
  key: Key
  atMs: SimMs
  fact: FactNo
}

/**
 * Returns the sightings after a reply. Only those that raised the highest timestamp are retained, and of those that
 * precede every pending request, only the last.
 */
function withSighting(sightings: readonly Sighting[], { reply: { key, version }, atMs, n }: ReplyFact): Sighting[] {
  const isHighest = version.timestamp > (sightings.at(-1)?.timestamp ?? -Infinity)
  const needed = sightings.filter((_, index) => (sightings[index + 1]?.atMs ?? Infinity) >= atMs - DEADLINE_MS_MAX)
  return isHighest ? [...needed, { ...version, key, atMs, fact: n }] : needed
}

/** Returns the sighting with the highest timestamp from before a reply's request began. */
const highestBefore = (sightings: readonly Sighting[], { atMs, tookMs }: ReplyFact): Sighting | undefined =>
  sightings.findLast(sighting => sighting.atMs < atMs - tookMs)

/** Whatever starts after a write was acknowledged gets a higher timestamp (Spanner, section 4.1.2; Gifford, 1981). */
const externalConsistency = defineInvariant<{ acknowledged: Sighting[]; badClocks: BadClocks }, TrueTimeTypes>({
  severity: 'severe',
  init: () => ({ acknowledged: [], badClocks: {} }),
  folds: {
    'clock-changed': (state, fact, _checker, cluster) => recordBadClock(state, fact, cluster),
    replied(state, fact, checker, cluster) {
      const { reply, node } = fact
      if (reply.kind === 'value' && !reply.isCurrent) return
      const timestamp = reply.kind === 'value' ? reply.timestamp : reply.version.timestamp
      const earlier = highestBefore(state.acknowledged, fact)
      if (reply.kind === 'committed') state.acknowledged = withSighting(state.acknowledged, fact)
      if (earlier === undefined || timestamp > earlier.timestamp) return
      const writer = ownerOf(earlier.key)
      const broken = findBrokenAssumption(state.badClocks, earlier, fact, cluster)
      checker.reportViolation(fact.request, sortWitness(...broken.facts, earlier.fact, fact.n), {
        node,
        timestamp,
        writer,
        writeTimestamp: earlier.timestamp,
        ...broken.values,
      })
    },
  },
  coverage: exercisedByReplies<TrueTimeTypes>('committed'),
})

/** No read of the current value returns an older version than one that was acknowledged or returned before it began. */
const noStaleRead = defineInvariant<{ seen: { [key: Key]: Sighting[] }; badClocks: BadClocks }, TrueTimeTypes>({
  severity: 'severe',
  init: () => ({ seen: {}, badClocks: {} }),
  folds: {
    'clock-changed': (state, fact, _checker, cluster) => recordBadClock(state, fact, cluster),
    replied({ seen, badClocks }, fact, checker, cluster) {
      const { reply, node } = fact
      const { key, version } = reply
      const earlier = highestBefore(seen[key] ?? [], fact)
      seen[key] = withSighting(seen[key] ?? [], fact)
      if (reply.kind !== 'value' || !reply.isCurrent || earlier === undefined) return
      if (version.timestamp >= earlier.timestamp) return
      // The clocks are to blame only if the read's timestamp was too low.
      const suspects = reply.timestamp < earlier.timestamp ? badClocks : {}
      const broken = findBrokenAssumption(suspects, earlier, fact, cluster)
      checker.reportViolation(fact.request, sortWitness(...broken.facts, earlier.fact, fact.n), {
        node,
        key,
        value: version.value,
        newer: earlier.value,
        ...broken.values,
      })
    },
  },
  coverage: exercisedByReplies<TrueTimeTypes>('value'),
})

// Snapshots

interface SeenRead {
  timestamp: Timestamp
  version: Version
  fact: FactNo
}

interface KeyHistory {
  /** The initial version has no fact. */
  writes: (Version & { facts: FactNo[] })[]
  reads: SeenRead[]
}

/** How many writes and reads of a key are compared. Clients send fewer in several minutes. */
const HISTORY_MAX = 32

/**
 * A read returns the last version at or before its timestamp, among all that are ever committed (Spanner, section
 * 4.1.3). This does not depend on any clock.
 */
const snapshotRead = defineInvariant<{ [key: Key]: KeyHistory }, TrueTimeTypes>({
  severity: 'severe',
  init: () => ({}),
  folds: {
    replied(histories, { reply, n }, checker) {
      const { key, version } = reply
      const history = (histories[key] ??= { writes: [{ ...INITIAL_VERSIONS[1], facts: [] }], reads: [] })
      const report = (read: SeenRead, other: Version, otherFacts: readonly FactNo[]): void =>
        checker.reportViolation(`${key} ${read.fact}`, sortWitness(read.fact, ...otherFacts), {
          key,
          timestamp: read.timestamp,
          value: read.version.value,
          other: other.value,
          otherTimestamp: other.timestamp,
        })
      if (reply.kind === 'committed') {
        for (const read of history.reads) if (hasMissed(read, version)) report(read, version, [n])
        history.writes = [...history.writes, { ...version, facts: [n] }].slice(-HISTORY_MAX)
        return
      }
      const read = { timestamp: reply.timestamp, version, fact: n }
      const missed = history.writes.findLast(write => hasMissed(read, write))
      if (version.timestamp > read.timestamp) report(read, version, [n])
      else if (missed !== undefined) report(read, missed, missed.facts)
      history.reads = [...history.reads, read].slice(-HISTORY_MAX)
    },
  },
  coverage: exercisedByReplies<TrueTimeTypes>('value'),
})

/** The instructor view lists the invariants in this order. */
export const invariants = {
  'external-consistency': externalConsistency,
  'no-stale-read': noStaleRead,
  'snapshot-read': snapshotRead,
} satisfies { [id: string]: InvariantCheck }
