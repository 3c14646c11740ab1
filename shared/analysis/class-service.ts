// Sums up how all clusters of a round serve their clients, and finds the class's *streak*: the clients served since a
// mistake last did harm. See docs/decisions/51-the-class-shares-one-streak.md.
//
// The clusters' facts are merged by simulated time, so pauses, speed and restarts change nothing. Later facts can
// correct the past: a complaint withdraws a served reply, and a harm is sometimes traced to its mistake only seconds
// after it happened. The times of the replies are therefore kept, and the streaks are counted anew from them.

import { requestCountOf, sumAvailability } from '../sim/model/availability.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { SimMs } from '../sim/model/types.ts'
import { partitionPoint } from '../util/collections.ts'
import { SETTLED_AFTER_MS } from './incidents/involvement.ts'
import { isHarmful } from './incidents/ranking.ts'
import { isServed, watchAvailability } from './served.ts'
import type { ResultWatcher } from './round-result.ts'

/** The wall-clock time between two updates of what the projector view says about safety. It hides single presses. */
export const SERVICE_INTERVAL_MS = 5_000

export interface Streak {
  /** The clients served since the last harm. */
  length: number
  /** The longest streak that has ended, or 0 if there is none. */
  record: number
  /** How many mistakes have done harm. */
  harmCount: number
  /** The id of the invariant that a mistake violated last. */
  lastViolated: string | null
}

/** The totals of all clusters. They identify no cluster and no node. */
export interface ClassService {
  served: number
  /** The requests that count against the share served: they failed, drew a complaint, or are overdue. */
  unserved: number
  streak: Streak | null
}

type ClusterResults = Pick<ResultWatcher, 'trace' | 'incidents' | 'occurrences'>

/** What the mistakes of one cluster have done. */
interface Harms {
  /** The time of each mistake's first harm. */
  startsMs: readonly SimMs[]
  violations: readonly FactOf<'violated'>[]
}

/**
 * Returns the harms that have a suspect, because a correct cluster also draws complaints. Forks are ignored, so that
 * the streak does not depend on which clusters an instructor has looked at.
 */
function findHarms(mission: Mission, results: ClusterResults): Harms {
  const { outlines, violationsById } = results.incidents.untestedListing()
  const mistakes = outlines.filter(outline => outline.node !== null && isHarmful(mission, outline))
  const violations = results.occurrences().flatMap(({ blamed, effect }) => (blamed === null ? [] : effect))
  // An outline has its incident's gravest violation, which need not be the first.
  const startsMs = mistakes.map(({ id, complaint }) =>
    Math.min(violationsById.get(id)?.[0]?.atMs ?? Infinity, complaint?.atMs ?? Infinity),
  )
  return { startsMs, violations }
}

/**
 * Returns the length of each streak, the running one last. Both lists must be sorted. A reply at the instant of a harm
 * belongs to no streak, because it is usually the harm itself.
 */
export function streakLengths(servedMs: readonly SimMs[], harmsMs: readonly SimMs[]): number[] {
  return [...harmsMs, Infinity].map((endMs, index) => {
    const startMs = harmsMs[index - 1] ?? -Infinity
    const count = partitionPoint(servedMs, atMs => atMs < endMs) - partitionPoint(servedMs, atMs => atMs <= startMs)
    return Math.max(0, count)
  })
}

/** How far one cluster has been read. */
interface Cursor {
  readonly results: ClusterResults
  readonly availability: ReturnType<typeof watchAvailability>
  nextFact: number
  /** The time until which the harms that have been read may still be traced differently. */
  unsettledUntilMs: SimMs
  harms: Harms
}

/** Computes the `ClassService` of a running round. It reads each fact once. */
export class ClassServiceFold {
  readonly #mission: Mission
  readonly #cursors: readonly Cursor[]
  readonly #hasStreak: boolean
  readonly #servedMs: SimMs[] = []
  #untilMs: SimMs = 0

  constructor(mission: Mission, clusters: readonly ClusterResults[], hasStreak: boolean) {
    this.#mission = mission
    this.#hasStreak = hasStreak
    this.#cursors = clusters.map(results => ({
      results,
      availability: watchAvailability(mission),
      nextFact: 0,
      unsettledUntilMs: -Infinity,
      harms: { startsMs: [], violations: [] },
    }))
  }

  /** Reads the facts before `untilMs`, one cluster per step. Every cluster must have reached that time, or ended. */
  *advanceInSteps(untilMs: SimMs): Generator<void, void, void> {
    for (const cursor of this.#cursors) {
      const { facts } = cursor.results.trace
      for (let fact = facts[cursor.nextFact]; fact && fact.atMs < untilMs; fact = facts[++cursor.nextFact])
        this.#onFact(cursor, fact)
      if (this.#hasStreak && cursor.unsettledUntilMs >= this.#untilMs)
        cursor.harms = findHarms(this.#mission, cursor.results)
      yield
    }
    this.#untilMs = Math.max(this.#untilMs, untilMs)
  }

  #onFact(cursor: Cursor, fact: Fact): void {
    cursor.availability.onFact(fact)
    if (fact.kind === 'replied' && isServed(this.#mission, fact)) this.#servedMs.push(fact.atMs)
    // A violation is traced at once, but the card behind a complaint may still turn out to be overdue.
    if (fact.kind === 'violated') cursor.unsettledUntilMs = Math.max(cursor.unsettledUntilMs, fact.atMs)
    if (fact.kind === 'complained') cursor.unsettledUntilMs = fact.atMs + SETTLED_AFTER_MS
    const withdrawn = fact.kind === 'complained' && fact.wasServed && cursor.results.trace.requestOf(fact)?.end
    if (withdrawn) this.#servedMs.splice(this.#servedMs.lastIndexOf(withdrawn.atMs), 1)
  }

  /** Returns the totals of the facts that have been read. */
  result(): ClassService {
    const total = sumAvailability(this.#cursors.map(({ availability }) => availability.result()))
    const { served } = total
    return { served, unserved: requestCountOf(total) - served, streak: this.#hasStreak ? this.#streak() : null }
  }

  #streak(): Streak {
    // A cluster's incidents may be ahead of the facts that have been read.
    const harmsMs = this.#cursors.flatMap(({ harms }) => harms.startsMs.filter(atMs => atMs < this.#untilMs))
    const violations = this.#cursors.flatMap(
      ({ harms }) => harms.violations.findLast(({ atMs }) => atMs < this.#untilMs) ?? [],
    )
    // Sorting in place leaves only the new replies to sort next time.
    this.#servedMs.sort((a, b) => a - b)
    const lengths = streakLengths(
      this.#servedMs,
      harmsMs.toSorted((a, b) => a - b),
    )
    return {
      length: lengths.at(-1) ?? 0,
      record: Math.max(0, ...lengths.slice(0, -1)),
      harmCount: harmsMs.length,
      lastViolated: violations.toSorted((a, b) => a.atMs - b.atMs).at(-1)?.invariant ?? null,
    }
  }
}
