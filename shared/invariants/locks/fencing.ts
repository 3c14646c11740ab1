// The invariants on the writes that the holders of a lock make.

import type { InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers, defineCoverage } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getEntry, getOrCreate, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'

/**
 * A write with a fencing token that a storage service accepted or rejected. `store` is the scope within which tokens
 * are compared, such as `C` or `C file-1`.
 */
export interface FencedWrite {
  store: string
  token: number
  accepted: boolean
}

interface FencingState {
  highest: JsonMap<{ token: number; fact: FactNo; atMs: SimMs }>
}

/**
 * Checks fencing: a store never accepts a token lower than the highest it has seen, so a holder whose lease expired
 * during a pause does no harm (Kleppmann, "How to do distributed locking", 2016). In Gray and Cheriton, "Leases", 1989,
 * the write waits for the lease to expire instead.
 *
 * The highest token counts across crashes, so the store must persist it. Equal tokens are allowed, because a holder may
 * write several times; the lock service is responsible for giving each grant a unique token. O(1) per fact.
 */
export const fencingMonotonic = (writes: Extractor<FencedWrite>): InvariantCheck<FencingState> => ({
  severity: 'severe',
  init: () => ({ highest: {} }),
  folds: createEventHandlers(writes, (state, { store, token, accepted }, fact, checker) => {
    const highest = getEntry(state.highest, store)
    if (highest === undefined || token > highest.token)
      setEntry(state.highest, store, { token, fact: fact.n, atMs: fact.atMs })
    else if (accepted && token < highest.token) {
      checker.reportViolation(`${store} ${token} after ${highest.token}`, [highest.fact, fact.n], {
        store,
        token,
        atMs: fact.atMs,
        highest: highest.token,
        seenMs: highest.atMs,
      })
    }
  }),
  // Exercised when a write arrives with a token lower than the highest seen.
  coverage: defineCoverage<{ highest: JsonMap<number> }>({
    init: () => ({ highest: {} }),
    folds: createEventHandlers(writes, (state, { store, token }) => {
      const highest = getEntry(state.highest, store) ?? token
      if (token < highest) state.exercisedCount++
      else setEntry(state.highest, store, token)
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
