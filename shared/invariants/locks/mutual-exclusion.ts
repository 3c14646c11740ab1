import type { InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getOrCreate, getEntry, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { defineCoverage } from '../common/coverage.ts'

/**
 * The acquisition or release of a lock. A holder that acquires the lock again holds it until the new expiry time.
 * `untilMs` is the true time at which the lock expires, as a lease does (Gray and Cheriton, "Leases", 1989), or null if
 * it never does.
 */
export type LockEvent =
  | { change: 'taken'; lock: string; holder: string; untilMs: SimMs | null }
  | { change: 'left'; lock: string; holder: string }

interface Holder {
  holder: string
  fact: FactNo
  atMs: SimMs
  untilMs: SimMs | null
}
interface Holders {
  locks: JsonMap<Holder[]>
}

/**
 * Checks mutual exclusion: a lock never has two holders at once (Dijkstra, "Solution of a problem in concurrent
 * programming control", 1965). A lease that expires in the same millisecond as the next one begins does not overlap it.
 * Reports one violation per lock and pair of holders. Time per fact is linear in the number of concurrent holders,
 * which is one until the invariant is violated.
 */
export const oneHolder = (lockEvents: Extractor<LockEvent>): InvariantCheck<Holders> => ({
  severity: 'severe',
  concept: 'mutual exclusion',
  init: () => ({ locks: {} }),
  folds: createEventHandlers(lockEvents, (state, event, fact, checker) => {
    const { lock, holder } = event
    const others = (getEntry(state.locks, lock) ?? []).filter(entry => entry.holder !== holder)
    if (event.change === 'left') {
      setEntry(state.locks, lock, others)
      return
    }
    const active = others.filter(({ untilMs }) => untilMs === null || untilMs > fact.atMs)
    for (const entry of active) {
      checker.reportViolation(`${lock} ${entry.holder} ${holder}`, [entry.fact, fact.n], {
        lock,
        first: entry.holder,
        firstMs: entry.atMs,
        untilMs: entry.untilMs,
        second: holder,
        secondMs: fact.atMs,
      })
    }
    setEntry(state.locks, lock, [...active, { holder, fact: fact.n, atMs: fact.atMs, untilMs: event.untilMs }])
  }),
  // Exercised when a lock is acquired by a different holder than last time.
  coverage: defineCoverage<{ last: JsonMap<string> }>({
    init: () => ({ last: {} }),
    folds: createEventHandlers(lockEvents, (state, { change, lock, holder }) => {
      if (change === 'left') return
      if ((getEntry(state.last, lock) ?? holder) !== holder) state.exercisedCount++
      setEntry(state.last, lock, holder)
    }),
  }),
})

/**
 * A write that took effect on a resource. `grant` is the number of the lock grant under which it was made. Grant
 * numbers are unique and increasing.
 */
export interface AppliedWrite {
  resource: string
  holder: string
  grant: number
}

interface Write {
  holder: string
  grant: number
  fact: FactNo
  atMs: SimMs
}
interface WritesState {
  resources: JsonMap<{ latest: Write | null; lastByGrant: JsonMap<Write> }>
}

/**
 * Checks mutual exclusion of effects: the writes made under one grant are never interleaved with a write made under
 * another. So no write by a holder whose lease expired takes effect between those of a later holder, whatever either of
 * them believes (Kleppmann, "How to do distributed locking", 2016). A single stale write before or after all of the
 * later holder's writes is left to `fencingMonotonic`. Reports one violation per pair of grants. O(1) per fact.
 */
export const writesApart = (writes: Extractor<AppliedWrite>): InvariantCheck<WritesState> => ({
  severity: 'severe',
  concept: 'mutual exclusion',
  init: () => ({ resources: {} }),
  folds: createEventHandlers(writes, (state, { resource, holder, grant }, fact, checker) => {
    const record = getOrCreate(state.resources, resource, () => ({ latest: null, lastByGrant: {} }))
    const { latest } = record
    const before = getEntry(record.lastByGrant, String(grant))
    if (latest !== null && latest.grant !== grant && before !== undefined) {
      checker.reportViolation(`${resource} ${grant} around ${latest.grant}`, [before.fact, latest.fact, fact.n], {
        resource,
        outer: holder,
        outerGrant: grant,
        firstMs: before.atMs,
        againMs: fact.atMs,
        inner: latest.holder,
        innerGrant: latest.grant,
        betweenMs: latest.atMs,
      })
    }
    record.latest = record.lastByGrant[grant] = { holder, grant, fact: fact.n, atMs: fact.atMs }
  }),
  // Exercised when consecutive writes to a resource were made under different grants.
  coverage: defineCoverage<{ last: JsonMap<number> }>({
    init: () => ({ last: {} }),
    folds: createEventHandlers(writes, (state, { resource, grant }) => {
      if ((getEntry(state.last, resource) ?? grant) !== grant) state.exercisedCount++
      setEntry(state.last, resource, grant)
    }),
  }),
})
