// Counts what each fault of a round did. The instructor view and the replay fold the same facts here, so they agree.
//
// Only two of the counts state a cause: a message counts for the fault that the simulation names as the reason, and an
// incident for the fault that `findExposingFault` is sure of. Requests and violations merely happened meanwhile.

import { linkEffectOf, stallsNode } from '../faults/effects.ts'
import { fail } from '../sim/model/assert.ts'
import { availabilityOf, createAvailabilityState, foldAvailability } from '../sim/model/availability.ts'
import type { AvailabilityState } from '../sim/model/availability.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { FaultCounts } from '../sim/model/results.ts'
import type { FactNo, MessageId, NodeId, RequestId, Seed, SimMs } from '../sim/model/types.ts'
import { isSelectedForLatency } from '../sim/network/links.ts'
import { isServed } from './served.ts'

/** The number of harmful incidents that each fault exposed, by its `fault-started` fact. Absent means none. */
export type ExposedCounts = { readonly [start: FactNo]: number }

/** Much harm shows only after a fault has ended, such as the conflicting writes of a partition's two sides. */
export const AFTERMATH_MS = 30_000

interface Tally extends Omit<FaultCounts, 'requests' | 'waiting'> {
  start: FactOf<'fault-started'>
  endedMs: SimMs | null
  availability: AvailabilityState
  /** The requests that were answered meanwhile. A complaint about an earlier one does not change the counts. */
  answered: Set<RequestId>
}

const copyKey = (message: MessageId, copy: number): string => `${message}.${copy}`

/** Folds the facts of one cluster. */
export class FaultEffects {
  readonly #mission: Pick<MissionModel, 'workload'>
  readonly #ids: readonly NodeId[]
  readonly #seed: Seed
  /** By the facts that start or toggle a fault. */
  readonly #tallies = new Map<FactNo, Tally>()
  #running: Tally[] = []
  readonly #availability = createAvailabilityState()
  /** When each copy in flight is due at its node, by `copyKey`. */
  readonly #dueMs = new Map<string, SimMs>()

  constructor(mission: Pick<MissionModel, 'workload'>, ids: readonly NodeId[], seed: Seed) {
    this.#mission = mission
    this.#ids = ids
    this.#seed = seed
  }

  /** Call with every fact, in order from fact 0. */
  onFact(fact: Fact): void {
    this.#countRequests(fact)
    const cited = this.#tallies.get(fact.because[0] ?? -1)
    switch (fact.kind) {
      case 'fault-started':
        return this.#onStarted(fact)
      case 'fault-toggled':
        if (cited !== undefined) this.#tallies.set(fact.n, cited)
        return
      case 'fault-ended':
        if (cited !== undefined) cited.endedMs = fact.atMs
        this.#running = this.#running.filter(tally => tally !== cited)
        return
      case 'sent':
        return this.#onSent(fact)
      case 'held':
        if (cited !== undefined) cited.delayed++
        return
      case 'released':
      case 'caught':
        return this.#onRescheduled(fact)
      case 'delivered':
        return this.#onDelivered(fact)
      case 'lost': {
        this.#dueMs.delete(copyKey(fact.message, fact.copy))
        // A full backlog cites no fault.
        const tally = cited ?? (fact.reason === 'overflow' ? this.#findStall(fact.to, fact.atMs) : undefined)
        if (tally !== undefined) tally.dropped++
        return
      }
      case 'violated':
      case 'complained':
        return this.#onHarm(fact)
      default:
    }
  }

  /** Returns the counts of the fault that began with fact number `start`, and throws if none did. */
  countsOf(start: FactNo): FaultCounts {
    const tally = this.#tallies.get(start) ?? fail(`fact ${start} starts no fault`)
    const { dropped, delayed, duplicated, violations, complaints, later, availability } = tally
    const requests = availabilityOf(availability)
    const waiting = Object.keys(availability.waitingSinceMs).length - (requests.overdue ?? 0)
    return { dropped, delayed, duplicated, requests, waiting, violations, complaints, later: { ...later } }
  }

  #onStarted(start: FactOf<'fault-started'>): void {
    // The time that a client has already waited did not pass during this fault.
    const open = Object.keys(this.#availability.waitingSinceMs)
    const waitingSinceMs = Object.fromEntries(open.map(request => [request, start.atMs]))
    const tally: Tally = {
      start,
      endedMs: null,
      dropped: 0,
      delayed: 0,
      duplicated: 0,
      violations: 0,
      complaints: 0,
      later: { violations: 0, complaints: 0 },
      availability: { served: 0, ended: 0, waitingSinceMs, nowMs: start.atMs },
      answered: new Set(),
    }
    this.#tallies.set(start.n, tally)
    this.#running.push(tally)
  }

  #countRequests(fact: Fact): void {
    const isSuccess = (reply: FactOf<'replied'>): boolean => isServed(this.#mission, reply)
    foldAvailability(this.#availability, fact, isSuccess)
    for (const { availability, answered } of this.#running) {
      if (fact.kind === 'replied') answered.add(fact.request)
      if (fact.kind !== 'complained' || answered.has(fact.request)) foldAvailability(availability, fact, isSuccess)
    }
  }

  #onSent({ node, to, message, arrivals, atMs, because }: FactOf<'sent'>): void {
    for (const [copy, ms] of arrivals.entries()) this.#dueMs.set(copyKey(message, copy), atMs + ms)
    if (arrivals.length === 0) return
    for (const tally of this.#running) {
      const { start } = tally
      if (because.includes(start.n)) tally.duplicated++
      // No fact names the faults that added latency, so their draw is repeated.
      const effect = linkEffectOf(start, node, to, { ids: this.#ids, phase: 0 })
      if (effect?.latency !== undefined && isSelectedForLatency(this.#seed, start.fault, effect, message))
        tally.delayed++
    }
  }

  #onRescheduled(fact: FactOf<'released' | 'caught'>): void {
    // The new time of a manual duplicate is not that of its original.
    if (fact.kind === 'released' || fact.how !== 'double')
      this.#dueMs.set(copyKey(fact.message, fact.copy), fact.atMs + fact.inMs)
  }

  #onDelivered({ node, message, copy, atMs }: FactOf<'delivered'>): void {
    const key = copyKey(message, copy)
    const dueMs = this.#dueMs.get(key) ?? atMs
    this.#dueMs.delete(key)
    const stall = dueMs < atMs ? this.#findStall(node, dueMs) : undefined
    if (stall !== undefined) stall.delayed++
  }

  /** Returns the latest fault that paused or slowed a node at any time since `sinceMs`. */
  #findStall(node: NodeId, sinceMs: SimMs): Tally | undefined {
    return [...this.#tallies.values()].findLast(
      ({ start, endedMs }) => (endedMs ?? Infinity) >= sinceMs && stallsNode(start, node, this.#ids),
    )
  }

  #onHarm({ kind, atMs }: Fact): void {
    const field = kind === 'violated' ? 'violations' : 'complaints'
    for (const tally of new Set(this.#tallies.values())) {
      if (tally.endedMs === null) tally[field]++
      else if (atMs <= tally.endedMs + AFTERMATH_MS) tally.later[field]++
    }
  }
}
