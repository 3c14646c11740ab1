import type { InvariantCheck } from '../../sim/model/invariant.ts'
import type { FactNo, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getOrCreate, getEntry, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { defineCoverage } from '../common/coverage.ts'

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
