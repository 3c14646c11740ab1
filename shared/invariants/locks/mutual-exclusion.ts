import type { Invariant } from '../../sim/model/claim.ts'
import type { FactNo, SimMs } from '../../sim/model/types.ts'
import { foldsOf } from '../common/observed.ts'
import type { TextOverrides, Shows } from '../common/observed.ts'
import { entryAt, entryOf, setEntry } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import { seconds } from '../common/words.ts'

/**
 * The acquisition or release of a lock. A holder that acquires the lock again holds it until the new expiry time.
 *
 * - `untilMs`: the true time at which the lock expires, as a lease does (Gray and Cheriton, "Leases", 1989); null if it
 *   never does.
 * - `clockMs`: the acquisition time on the lock service's clock. If it is given, `untilMs` is on that clock too.
 * - `grant`: the grant's number, if grants are numbered. Releasing an earlier grant then does not release the current
 *   one, and each premature grant is a separate violation.
 * - `requestNumber`: the number of the holder's request that was granted. Only a newer request shows that the holder
 *   has given up its earlier grants.
 */
export type Holding =
  | {
      change: 'taken'
      lock: string
      holder: string
      untilMs: SimMs | null
      clockMs?: number
      grant?: number
      requestNumber?: number
    }
  | { change: 'left'; lock: string; holder: string; grant?: number }

interface Holder {
  holder: string
  fact: FactNo
  atMs: SimMs
  untilMs: SimMs | null
  grant: number | null
  requestNumber?: number
}
interface Holders {
  locks: Table<Holder[]>
}

/**
 * Checks mutual exclusion: a lock never has two holders at once (Dijkstra, "Solution of a problem in concurrent
 * programming control", 1965). A lease that expires in the same millisecond as the next one begins does not overlap it.
 * Reports one violation per lock and pair of holders, and per grant if grants are numbered. Time per fact is linear in
 * the number of concurrent holders, which is one until the invariant is violated.
 */
export const oneHolder = (holdings: Shows<Holding>, own: TextOverrides = {}): Invariant<Holders> => ({
  statement: 'No two hold one lock at once.',
  severity: 'severe',
  concept: 'mutual exclusion',
  prevention:
    'Give a lock away only when its holder has left it, or when its lease is over on every clock that may matter.',
  ...own,
  init: () => ({ locks: {} }),
  folds: foldsOf(holdings, (state, event, fact, judge) => {
    const { lock, holder, grant = null } = event
    const holders = entryAt(state.locks, lock, () => [])
    if (event.change === 'left') {
      setEntry(
        state.locks,
        lock,
        holders.filter(one => one.holder !== holder || one.grant !== grant),
      )
      return
    }
    const { clockMs = fact.atMs, untilMs, requestNumber } = event
    const isReplaced = (one: Holder): boolean =>
      one.holder === holder && (requestNumber ?? Infinity) > (one.requestNumber ?? -Infinity)
    const active = holders.filter(one => !isReplaced(one) && (one.untilMs === null || one.untilMs > clockMs))
    for (const one of active.filter(other => other.holder !== holder)) {
      judge.reportViolation(`${lock} ${one.holder} ${holder}${grant === null ? '' : ` ${grant}`}`, [one.fact, fact.n], {
        lock,
        first: one.holder,
        firstMs: one.atMs,
        untilMs: one.untilMs === null ? null : one.untilMs - clockMs + fact.atMs,
        second: holder,
        secondMs: fact.atMs,
      })
    }
    setEntry(state.locks, lock, [
      ...active,
      {
        holder,
        fact: fact.n,
        atMs: fact.atMs,
        untilMs,
        grant,
        ...(requestNumber === undefined ? {} : { requestNumber }),
      },
    ])
  }),
  // Exercised when a lock is acquired by a different holder than last time.
  coverage: trials<{ last: Table<string> }>({
    init: () => ({ last: {} }),
    folds: foldsOf(holdings, (state, { change, lock, holder }) => {
      if (change === 'left') return
      if ((entryOf(state.last, lock) ?? holder) !== holder) state.exercisedCount++
      setEntry(state.last, lock, holder)
    }),
  }),
  sentence: v =>
    v['untilMs'] === null
      ? `${v['first']} took ${v['lock']} at ${seconds(v['firstMs'])} and had not left it when ${v['second']} took it at ${seconds(v['secondMs'])}.`
      : `${v['first']} took ${v['lock']} at ${seconds(v['firstMs'])} and held it until ${seconds(v['untilMs'])}; ${v['second']} took it at ${seconds(v['secondMs'])}.`,
})

/**
 * A write that took effect on a resource. `grant` is the number of the lock grant under which it was made. Grant
 * numbers are unique and increasing.
 */
export interface Landed {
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
interface Places {
  places: Table<{ latest: Write | null; lastOf: Table<Write> }>
}

/**
 * Checks mutual exclusion of effects: the writes made under one grant are never interleaved with a write made under
 * another. So no write by a holder whose lease expired takes effect between those of a later holder, whatever either of
 * them believes (Kleppmann, "How to do distributed locking", 2016). A single stale write before or after all of the
 * later holder's writes is left to `fencingMonotonic`. Reports one violation per pair of grants. O(1) per fact.
 */
export const writesApart = (writes: Shows<Landed>, own: TextOverrides = {}): Invariant<Places> => ({
  statement: 'No write of another holder lands between the writes of one holder.',
  severity: 'severe',
  concept: 'mutual exclusion',
  prevention:
    'Send the number of your grant with every write, and let the storage refuse a write whose number is lower than one it has seen.',
  ...own,
  init: () => ({ places: {} }),
  folds: foldsOf(writes, (state, { resource, holder, grant }, fact, judge) => {
    const place = entryAt(state.places, resource, () => ({ latest: null, lastOf: {} }))
    const { latest } = place
    const before = entryOf(place.lastOf, String(grant))
    if (latest !== null && latest.grant !== grant && before !== undefined) {
      judge.reportViolation(`${resource} ${grant} around ${latest.grant}`, [before.fact, latest.fact, fact.n], {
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
    place.latest = place.lastOf[grant] = { holder, grant, fact: fact.n, atMs: fact.atMs }
  }),
  // Exercised when consecutive writes to a resource were made under different grants.
  coverage: trials<{ last: Table<number> }>({
    init: () => ({ last: {} }),
    folds: foldsOf(writes, (state, { resource, grant }) => {
      if ((entryOf(state.last, resource) ?? grant) !== grant) state.exercisedCount++
      setEntry(state.last, resource, grant)
    }),
  }),
  sentence: v =>
    `${v['inner']}'s write under grant ${v['innerGrant']} landed in ${v['resource']} at ${seconds(v['betweenMs'])}, ` +
    `between those of ${v['outer']} under grant ${v['outerGrant']} at ${seconds(v['firstMs'])} and ${seconds(v['againMs'])}.`,
})
