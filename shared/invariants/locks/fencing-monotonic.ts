import type { InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getEntry, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { defineCoverage } from '../common/coverage.ts'

/**
 * A write with a fencing token that a storage service accepted or rejected. `store` is the scope within which tokens
 * are compared, such as `C` or `C file-1`.
 */
export interface FencedWrite {
  store: string
  token: number
  accepted: boolean
}

interface State {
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
export const fencingMonotonic = (writes: Extractor<FencedWrite>): InvariantCheck<State> => ({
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
