// Anomalies of a register with read, write and compare-and-set. An operation *observes* a value if its result proves
// that the register held that value. A *writer* of a value is any operation that may have left it in the register.

import { capital } from '../../../i18n/format.ts'
import type { Json } from '../../../sim/model/json.ts'
import type { Operation } from '../../history.ts'
import { sameJson } from '../../json.ts'
import { Numbering } from '../numbering.ts'
import { answered, firstOf } from './scene.ts'
import type { Scene, Shape } from './scene.ts'
import { found, leaves } from '../useless.ts'
import {
  formatCallTime,
  formatClients,
  describeOperation,
  describeAsNoun,
  formatReturnTime,
  formatTimes,
  formatValue,
} from './words.ts'
import type { ClientNaming } from './words.ts'

/** Returns the completed operations that observed a value, each with that value. */
const meetings = (scene: Scene): { one: Operation; value: Json }[] =>
  answered(scene).flatMap(one => {
    const value = found(one)
    return value === undefined ? [] : [{ one, value }]
  })

/** Returns the distinct values observed. */
function valuesMet(scene: Scene): Json[] {
  const values = new Numbering()
  return meetings(scene).flatMap(({ value }) => (values.add(value) ? [value] : []))
}

/** Cache of the writers of each value, per operation list. Detectors query it for every pair of operations. */
const brought = new WeakMap<readonly Operation[], { values: Numbering; by: Operation[][] }>()

function bringers({ operations }: Scene, value: Json): readonly Operation[] {
  let known = brought.get(operations)
  if (known === undefined) {
    const values = new Numbering()
    const by: Operation[][] = []
    for (const one of operations) {
      const left = leaves(one)
      if (left === undefined) continue
      if (values.add(left)) by.push([one])
      else by[values.of(left)!]!.push(one)
    }
    brought.set(operations, (known = { values, by }))
  }
  const number = known.values.of(value)
  return number === undefined ? [] : known.by[number]!
}

const atStart = ({ from }: Scene, value: Json): boolean => from.some(state => sameJson(state, value))

/** Returns the register's value just after a completed operation, or undefined if it is not certain. */
function heldAfter(one: Operation): Json | undefined {
  const left = leaves(one)
  return left === undefined ? found(one) : one.f === 'cas' && one.result !== true ? undefined : left
}

/**
 * Returns whether the register can hold `value` when `until` takes effect, given that it held one of `start` at some
 * point after all the operations that `isPast` selects. Either `value` is in `start`, or a chain of updates leads to
 * it. No update in the chain may be selected by `isPast` or follow `until`. A compare-and-set in the chain needs its
 * expected value to be reachable in the same way, through an update that does not follow it.
 */
function canCome(
  scene: Scene,
  value: Json,
  start: readonly Json[],
  over: (bringer: Operation) => boolean,
  until: Operation,
): boolean {
  if (start.some(one => sameJson(one, value))) return true
  const isBetween = (one: Operation): boolean => one !== until && !over(one) && !scene.before(until, one)
  // Usually there is a plain write or no writer at all. Only compare-and-sets need the slower search below.
  const bringing = bringers(scene, value).filter(isBetween)
  if (bringing.length === 0 || bringing.some(({ f }) => f !== 'cas')) return bringing.length > 0
  // Search backwards from the value to a write or a start value. The loop also visits entries added while it runs.
  const leading = new Set(bringing)
  for (const change of leading) {
    if (change.f !== 'cas') return true
    const [needed] = change.arg as readonly [Json, Json]
    if (start.some(one => sameJson(one, needed))) return true
    for (const one of bringers(scene, needed)) if (isBetween(one) && !scene.before(change, one)) leading.add(one)
  }
  return false
}

/** Returns the completed operations that certainly wrote a value. */
const certain = (scene: Scene): readonly Operation[] =>
  answered(scene).filter(one => leaves(one) !== undefined && (one.f !== 'cas' || one.result === true))

export const thinAir: Shape = {
  find(scene) {
    return firstOf(meetings(scene), ({ one, value }) =>
      atStart(scene, value) || bringers(scene, value).length > 0
        ? null
        : {
            cast: [one],
            sentence: naming =>
              capital(
                `${describeOperation(one, naming)}${formatCallTime(one)}, but nobody had written ${formatValue(value)}.`,
              ),
          },
    )
  },
}

export const readBeforeWrite: Shape = {
  find(scene) {
    return firstOf(meetings(scene), ({ one, value }) => {
      const all = bringers(scene, value)
      const first = all[0]
      if (first === undefined || atStart(scene, value) || !all.every(bringer => scene.before(one, bringer))) return null
      return {
        cast: [one, first],
        sentence: naming =>
          capital(
            `${describeOperation(one, naming)}${formatReturnTime(one)} before anybody began to write ${formatValue(value)}: the first to do so was ${naming.client(first.client)}${formatCallTime(first)}.`,
          ),
      }
    })
  },
}

/**
 * Returns the writer of `value` that returned last, if all its writers precede every operation in `later`. Otherwise
 * returns null.
 */
function lastWriter(scene: Scene, value: Json, ...later: readonly Operation[]): Operation | null {
  const all = bringers(scene, value)
  return all.length === 0 || !all.every(one => later.every(other => scene.before(one, other)))
    ? null
    : all.reduce((last, one) => (one.ret! > last.ret! ? one : last))
}

/** A value was observed after a completed write of another value, and cannot have been rewritten in between. */
export const staleRead: Shape = {
  find(scene) {
    return firstOf(meetings(scene), ({ one, value }) =>
      firstOf(certain(scene), newer => {
        if (
          !scene.before(newer, one) ||
          canCome(scene, value, [leaves(newer)!], bringer => bringer === newer || scene.before(bringer, newer), one)
        )
          return null
        const older = lastWriter(scene, value, newer)
        return {
          cast: older === null ? [newer, one] : [older, newer, one],
          sentence: naming =>
            capital(
              `${describeOperation(one, naming)}${formatCallTime(one)}, but ${describeAsNoun(newer, naming)} was over by then${formatReturnTime(newer)}, and ${
                older === null
                  ? `nobody can have written ${formatValue(value)} after it`
                  : `${formatValue(value)} had last been written before it, by ${naming.client(older.client)}`
              }.`,
            ),
        }
      }),
    )
  },
}

/** A value was observed after another value had been observed, and cannot have been rewritten in between. */
export const newOldInversion: Shape = {
  find(scene) {
    const all = meetings(scene)
    return firstOf(all, ({ one, value }) =>
      firstOf(all, ({ one: earlier, value: newer }) => {
        if (sameJson(newer, value) || !scene.before(earlier, one)) return null
        // An operation that precedes all writers of the newer value also precedes its observation.
        const bringNewer = atStart(scene, newer) ? [] : bringers(scene, newer)
        const over = (bringer: Operation): boolean =>
          bringer === earlier ||
          scene.before(bringer, earlier) ||
          (bringNewer.length > 0 && bringNewer.every(other => scene.before(bringer, other)))
        if (canCome(scene, value, [heldAfter(earlier)!], over, one)) return null
        const older = lastWriter(scene, value, earlier)
        const olderStill = older !== null || bringNewer.length === 0 ? null : lastWriter(scene, value, ...bringNewer)
        const ending = (naming: ClientNaming): string =>
          older !== null
            ? `${formatValue(value)} had last been written before ${naming.client(earlier.client)} asked, by ${naming.client(older.client)}`
            : olderStill !== null
              ? `${formatValue(value)} had last been written before anybody began to write ${formatValue(newer)}, by ${naming.client(olderStill.client)}`
              : `nobody can have written ${formatValue(value)} between`
        return {
          cast: [...(older !== null ? [older] : olderStill !== null ? [olderStill, ...bringNewer] : []), earlier, one],
          sentence: naming =>
            capital(
              `${describeOperation(earlier, naming)}${formatReturnTime(earlier)}, and after that ${describeOperation(one, naming)}${formatCallTime(one)}, but ${ending(naming)}.`,
            ),
        }
      }),
    )
  },
}

/** Two operations observed different values, and in neither order can the second value have been written in between. */
export const readsDisagree: Shape = {
  find(scene) {
    const all = meetings(scene)
    return firstOf(all, ({ one, value }) =>
      firstOf(all, ({ one: other, value: otherValue }) => {
        const after = (first: Operation, until: Operation, wanted: Json): boolean =>
          !scene.before(until, first) &&
          canCome(
            scene,
            wanted,
            [heldAfter(first)!],
            bringer => bringer === first || scene.before(bringer, first),
            until,
          )
        if (
          one.call >= other.call ||
          sameJson(value, otherValue) ||
          after(one, other, otherValue) ||
          after(other, one, value)
        )
          return null
        return {
          cast: [one, other],
          sentence: naming =>
            capital(
              `${describeOperation(one, naming)}${formatCallTime(one)} and ${describeOperation(other, naming)}${formatCallTime(other)}, but whichever came first, nobody can then have written what the other found.`,
            ),
        }
      }),
    )
  },
}

/**
 * A compare-and-set was rejected, but its expected value was observed afterwards and cannot have been written in
 * between.
 */
export const refusedThenMet: Shape = {
  find(scene) {
    const refusals = answered(scene).filter(({ f, result }) => f === 'cas' && result === false)
    return firstOf(refusals, refused =>
      firstOf(meetings(scene), ({ one, value }) => {
        if (!sameJson((refused.arg as readonly [Json, Json])[0], value) || !scene.before(refused, one)) return null
        // The values that the register may have held at the rejection.
        const others = [
          ...scene.from,
          ...scene.operations
            .filter(other => !scene.before(refused, other))
            .flatMap(other => {
              const left = leaves(other)
              return left === undefined ? [] : [left]
            }),
        ].filter(other => !sameJson(other, value))
        return canCome(scene, value, others, bringer => scene.before(bringer, refused), one)
          ? null
          : {
              cast: [refused, one],
              sentence: naming =>
                capital(
                  `${describeOperation(refused, naming)}${formatReturnTime(refused)}, so it did not hold ${formatValue(value)}; and after that ${describeOperation(one, naming)}${formatCallTime(one)}, but nobody can have written ${formatValue(value)} between.`,
                ),
            }
      }),
    )
  },
}

/**
 * A chain of successive operations at which the register alternately did and did not hold a value. `writeCount` is the
 * number of writes of that value that the chain requires.
 */
interface Turns {
  came: number
  chain: readonly Operation[]
}

/** Returns the chain that requires the most writes of `value`. Takes quadratic time. */
function longestAlternation(scene: Scene, value: Json): Turns | null {
  const there = new Map<Operation, Turns>()
  const gone = new Map<Operation, Turns>()
  let longest: Turns | null = null
  const better = (a: Turns | undefined, b: Turns): Turns => (a === undefined || b.came > a.came ? b : a)
  /** Returns the best extension to `op` of a preceding chain in `others`, or `start` if none is better. */
  const onTo = (one: Operation, others: ReadonlyMap<Operation, Turns>, start: Turns, comes: number): Turns => {
    let best = start
    for (const [other, { came, chain }] of others) {
      if (came + comes <= best.came) continue
      if (other === one) best = { came: came + comes, chain }
      else if (scene.before(other, one)) best = { came: came + comes, chain: [...chain, one] }
    }
    return best
  }
  for (const one of answered(scene)) {
    for (const held of [found(one), heldAfter(one)]) {
      if (held === undefined) continue
      if (sameJson(held, value))
        there.set(
          one,
          better(there.get(one), onTo(one, gone, { came: atStart(scene, value) ? 0 : 1, chain: [one] }, 1)),
        )
      else gone.set(one, better(gone.get(one), onTo(one, there, { came: 0, chain: [one] }, 0)))
    }
    const turns = there.get(one)
    if (turns !== undefined) longest = better(longest ?? undefined, turns)
  }
  return longest
}

/** A value disappeared and reappeared more often than it can have been written. */
export const cameBack: Shape = {
  find(scene) {
    return firstOf(valuesMet(scene), value => {
      const turns = longestAlternation(scene, value)
      if (turns === null) return null
      const { came, chain } = turns
      const first = chain[0]!
      const last = chain.at(-1)!
      const fromStart = sameJson(found(first), value) || sameJson(heldAfter(first), value)
      // A value held at the start of the chain may have been written before it. All other writes lie within it.
      const sinceEver = fromStart && !atStart(scene, value)
      const bringing = bringers(scene, value)
        .filter(one => one === last || !scene.before(last, one))
        .filter(one => sinceEver || one === first || !scene.before(one, first))
      return came <= bringing.length
        ? null
        : {
            cast: [...chain, ...bringing],
            sentence: naming =>
              capital(
                `${chain.map(one => describeOperation(one, naming)).join(', then ')}${formatCallTime(last)}, but ${
                  bringing.length === 0
                    ? `nobody can have written ${formatValue(value)} in that time`
                    : `${formatValue(value)} can have been written only ${formatTimes(bringing.length)} ${sinceEver ? 'by then' : 'in that time'}`
                }.`,
              ),
          }
    })
  },
}

/** More compare-and-sets from a value succeeded than the writes of that value allow. */
export const casTwice: Shape = {
  find(scene) {
    return firstOf(valuesMet(scene), value => {
      const taking = certain(scene).filter(one => one.f === 'cas' && sameJson(found(one), value))
      // The first compare-and-set may find the initial value.
      const start = atStart(scene, value)
      const came = bringers(scene, value).filter(one => !start || !taking.every(other => scene.before(one, other)))
      return taking.length <= came.length + (start ? 1 : 0)
        ? null
        : {
            cast: [...taking, ...came],
            sentence: naming =>
              `${taking.length} compare-and-sets from ${formatValue(value)}${taking[0]!.key === null ? '' : ` of ${taking[0]!.key}`} were done, by ${formatClients(taking, naming)}, but ${
                start && came.length === 0
                  ? `nobody can have written ${formatValue(value)} between`
                  : `${formatValue(value)} was written only ${formatTimes(came.length)} ${start ? 'between' : 'by then'}`
              }.`,
          }
    })
  },
}

/** A compare-and-set was rejected although the register held its expected value throughout. */
export const casRefused: Shape = {
  find(scene) {
    return firstOf(
      answered(scene).filter(({ f, result }) => f === 'cas' && result === false),
      refused => {
        const value = (refused.arg as readonly [Json, Json])[0]
        const others = scene.operations.filter(one => {
          const left = leaves(one)
          return left !== undefined && !sameJson(left, value)
        })
        const ending = (naming: string): string => `, though it held ${naming} all the time`
        if (scene.from.every(state => sameJson(state, value)) && others.every(other => scene.before(refused, other))) {
          return {
            cast: [refused],
            sentence: naming =>
              capital(
                `${describeOperation(refused, naming)}${formatCallTime(refused)}${ending(`${formatValue(value)}, the value at the start,`)}.`,
              ),
          }
        }
        return firstOf(answered(scene), shows => {
          const after = leaves(shows)
          const left = after === undefined ? found(shows) : after
          if (
            left === undefined ||
            !sameJson(left, value) ||
            (shows.f === 'cas' && shows.result !== true) ||
            !scene.before(shows, refused)
          )
            return null
          if (!others.every(other => scene.before(other, shows) || scene.before(refused, other))) return null
          return {
            cast: [shows, refused],
            sentence: naming =>
              capital(
                `${describeOperation(shows, naming)}${formatReturnTime(shows)}, and after that ${describeOperation(refused, naming)}${formatCallTime(refused)}${ending(formatValue(value))}: nobody can have changed it between.`,
              ),
          }
        })
      },
    )
  },
}
