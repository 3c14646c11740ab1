// Anomalies of mutexes, counters and queues.

import { and, capital } from '../../../i18n/format.ts'
import type { Json } from '../../../sim/model/json.ts'
import { grouped } from '../../grouped.ts'
import type { Operation } from '../../history.ts'
import { sameJson } from '../../json.ts'
import { answered, firstOf } from './scene.ts'
import type { Scene, Shape } from './scene.ts'
import { reach } from '../useless.ts'
import {
  formatCallTime,
  formatClients,
  describeOperation,
  formatLock,
  describeAsNoun,
  formatReturnTime,
  formatTimes,
  formatValue,
} from './words.ts'
import type { ClientNaming } from './words.ts'

/** Creates a detector for two acquires, or two releases, between which the opposite operation cannot lie. */
function twice(f: 'acquire' | 'release', done: string, missing: string): Shape {
  return {
    find(scene) {
      const same = answered(scene).filter(one => one.f === f)
      const others = scene.operations.filter(one => one.f !== f)
      return firstOf(same, one =>
        firstOf(same, other => {
          if (one.call >= other.call) return null
          const aside = (between: Operation): boolean =>
            (scene.before(between, one) && scene.before(between, other)) ||
            (scene.before(one, between) && scene.before(other, between))
          return !others.every(aside)
            ? null
            : {
                cast: [one, other],
                sentence: naming =>
                  capital(
                    scene.before(one, other)
                      ? `${describeOperation(one, naming)}${formatReturnTime(one)}, and after that ${naming.client(other.client)} ${done} it${formatReturnTime(other)} ${one.client === other.client ? 'again' : 'too'}, but nobody can have ${missing} it between.`
                      : `${formatClients([one, other], naming)} ${one.client === other.client ? 'twice' : 'both'} ${done} ${formatLock(one)}, but nobody can have ${missing} it between.`,
                  ),
              }
        }),
      )
    },
  }
}

export const doubleAcquire = twice('acquire', 'acquired', 'released')
export const doubleRelease = twice('release', 'released', 'acquired')

/**
 * An acquire of an initially held lock, or a release of an initially free one, that no opposite operation can precede.
 */
export const heldFromStart: Shape = {
  find(scene) {
    return firstOf(answered(scene), one => {
      const locked = one.f === 'acquire'
      if (
        !scene.from.every(state => state === locked) ||
        !scene.operations.every(other => other.f === one.f || scene.before(one, other))
      )
        return null
      return {
        cast: [one],
        sentence: naming =>
          capital(
            `${describeOperation(one, naming)}${formatReturnTime(one)}, but it was ${locked ? 'locked' : 'free'} at the start and nobody had ${locked ? 'released' : 'acquired'} it yet.`,
          ),
      }
    })
  },
}

/**
 * Too many acquires, or releases, in some interval (`excess`), and all opposite operations that can lie between them
 * (`opposites`). If the violation depends on the initial state (`fromStart`), `opposites` has all that can precede the
 * last one.
 */
interface Crowd {
  many: readonly Operation[]
  back: readonly Operation[]
  fromStart: boolean
}

/** Returns the smallest group of `f` operations that cannot alternate with the opposite ones. Takes cubic time. */
function fewestTooMany(scene: Scene, f: 'acquire' | 'release'): Crowd | null {
  const done = answered(scene).filter(one => one.f === f)
  const ended = done.toSorted((a, b) => a.ret! - b.ret!)
  const others = scene.operations.filter(one => one.f !== f)
  // The first operation needs an opposite one before it only if the initial state does not allow it.
  const needsFirst = scene.from.every(state => state === (f === 'acquire'))
  let best: Crowd | null = null
  for (const fromStart of needsFirst ? [true, false] : [false]) {
    for (const first of fromStart ? done.slice(0, 1) : done) {
      const many: Operation[] = []
      for (const one of ended) {
        if (one.call < first.call) continue
        many.push(one)
        if (best !== null && many.length >= best.many.length) break
        const back = others.filter(
          other =>
            !many.every(each => scene.before(each, other)) &&
            (fromStart || !many.every(each => scene.before(other, each))),
        )
        if (many.length > back.length + (fromStart ? 0 : 1)) best = { many: [...many], back, fromStart }
      }
    }
  }
  return best
}

/** Creates a detector for more acquires, or releases, in some interval than strict alternation allows. */
export const tooOften = (...deeds: readonly ('acquire' | 'release')[]): Shape => ({
  find(scene) {
    return firstOf(deeds, f => {
      const crowd = fewestTooMany(scene, f)
      if (crowd === null) return null
      const { many, back, fromStart } = crowd
      const other = f === 'acquire' ? 'released' : 'acquired'
      return {
        cast: [...many, ...back],
        sentence: naming =>
          capital(
            `${formatLock(many[0]!)} was ${fromStart ? `${f === 'acquire' ? 'locked' : 'free'} at the start and ` : ''}${f}d ${formatTimes(many.length)}, by ${formatClients(many, naming)}, but ${
              back.length === 0
                ? `nobody can have ${other} it`
                : `can have been ${other} only ${formatTimes(back.length)}`
            } ${fromStart ? 'by then' : 'between'}.`,
          ),
      }
    })
  },
})

const reads = (scene: Scene): readonly Operation[] =>
  answered(scene).filter(({ f, result }) => f === 'read' && typeof result === 'number')

export const countTooLow: Shape = {
  find(scene) {
    return firstOf(reads(scene), read => {
      const { min } = reach(read, scene.operations, scene.before, scene.from)
      return Number(read.result) >= min
        ? null
        : {
            cast: [read],
            sentence: naming =>
              capital(
                `${describeOperation(read, naming)}${formatCallTime(read)}, but after all that was over before, it can have been no less than ${min}.`,
              ),
          }
    })
  },
}

export const countTooHigh: Shape = {
  find(scene) {
    return firstOf(reads(scene), read => {
      const { max } = reach(read, scene.operations, scene.before, scene.from)
      return Number(read.result) <= max
        ? null
        : {
            cast: [read],
            sentence: naming =>
              capital(
                `${describeOperation(read, naming)}${formatCallTime(read)}, but with all that had begun by then, it can have been no more than ${max}.`,
              ),
          }
    })
  },
}

/** Two reads differ by an amount that the updates between them cannot explain. */
export const countJump: Shape = {
  find(scene) {
    return firstOf(reads(scene), earlier =>
      firstOf(reads(scene), later => {
        if (!scene.before(earlier, later)) return null
        const between = scene.operations.filter(one => !scene.before(one, earlier) && !scene.before(later, one))
        const { min, max } = reach(
          later,
          between.map(one => (scene.before(earlier, one) ? one : { ...one, status: 'info' as const })),
          scene.before,
          [Number(earlier.result)],
        )
        const count = Number(later.result)
        return count >= min && count <= max
          ? null
          : {
              cast: [earlier, later],
              sentence: naming =>
                capital(
                  `${describeOperation(earlier, naming)}${formatReturnTime(earlier)}, and after that ${describeOperation(later, naming)}${formatCallTime(later)}, but with what can have come between, it can have been no ${count < min ? `less than ${min}` : `more than ${max}`}.`,
                ),
            }
      }),
    )
  },
}

const dequeues = (scene: Scene): readonly Operation[] =>
  answered(scene).filter(({ f, result }) => f === 'dequeue' && result !== undefined)
const enqueues = ({ operations }: Scene, value: Json): readonly Operation[] =>
  operations.filter(({ f, arg }) => f === 'enqueue' && sameJson(arg, value))
/** Returns the largest count of `value` in any initial state. */
const waiting = ({ from }: Scene, value: Json): number =>
  from.reduce<number>(
    (max, state) => Math.max(max, (state as readonly Json[]).filter(one => sameJson(one, value)).length),
    0,
  )

/**
 * Enqueues (`remaining`) that outnumber the dequeues that may have removed their items (`removers`), so that at least
 * one item was certainly still queued.
 */
interface LeftOver {
  left: readonly Operation[]
  takers: readonly Operation[]
}

/**
 * Returns evidence that an item enqueued by `enqueued` was still queued when `op` took effect, or null if all of them
 * may have been dequeued by then.
 */
function leftOver(scene: Scene, one: Operation, put: readonly Operation[]): LeftOver | null {
  const others = scene.operations.filter(other => other !== one && other.f === 'dequeue' && !scene.before(one, other))
  // A dequeue without a result may have removed any item.
  const takers = others.filter(({ result }) => result === undefined)
  const left: Operation[] = []
  for (const [, alike] of grouped(put, ({ arg }) => JSON.stringify(arg))) {
    const taking = others.filter(({ result }) => sameJson(result, alike[0]!.arg))
    if (taking.length >= alike.length) continue
    left.push(...alike)
    takers.push(...taking)
    if (left.length > takers.length) return { left: left.slice(0, takers.length + 1), takers }
  }
  return null
}

const describeRemovals = ({ takers }: LeftOver, what: string): string =>
  takers.length === 0
    ? `nobody had taken ${what} out`
    : `at most ${takers.length === 1 ? 'one' : takers.length} of them can have been taken out`

/** The maximum number of enqueues that a sentence names. */
const NAMED_MAX = 4

/** Formats a subject and verb, such as `client 1's enqueue of 5 and client 2's enqueue of 6 were`. */
const describeEnqueues = ({ left }: LeftOver, naming: ClientNaming): string => {
  const names = left.map(one => describeAsNoun(one, naming))
  return names.length === 1
    ? `${names[0]} was`
    : names.length > NAMED_MAX
      ? `${names.length} enqueues, of which ${names[0]} is one, were`
      : `${and(names)} were`
}

export const itemFromThinAir: Shape = {
  find(scene) {
    return firstOf(dequeues(scene), one => {
      const value = one.result!
      return value === null || waiting(scene, value) > 0 || enqueues(scene, value).length > 0
        ? null
        : {
            cast: [one],
            sentence: naming =>
              capital(
                `${describeOperation(one, naming)}${formatCallTime(one)}, but nobody had enqueued ${formatValue(value)}.`,
              ),
          }
    })
  },
}

export const itemBeforeEnqueue: Shape = {
  find(scene) {
    return firstOf(dequeues(scene), one => {
      const value = one.result!
      const all = value === null ? [] : enqueues(scene, value)
      const first = all[0]
      return first === undefined || waiting(scene, value) > 0 || !all.every(other => scene.before(one, other))
        ? null
        : {
            cast: [one, first],
            sentence: naming =>
              capital(
                `${describeOperation(one, naming)}${formatReturnTime(one)} before anybody began to enqueue it: the first to do so was ${naming.client(first.client)}${formatCallTime(first)}.`,
              ),
          }
    })
  },
}

export const doubleDequeue: Shape = {
  find(scene) {
    return firstOf(dequeues(scene), ({ result }) => {
      const value = result!
      if (value === null) return null
      const taking = dequeues(scene).filter(one => sameJson(one.result, value))
      const came = enqueues(scene, value).length + waiting(scene, value)
      return taking.length <= came
        ? null
        : {
            cast: [...taking, ...enqueues(scene, value)],
            sentence: naming =>
              `${formatValue(value)} was dequeued ${formatTimes(taking.length)}, by ${formatClients(taking, naming)}, but was in the queue only ${formatTimes(came)} by then.`,
          }
    })
  },
}

/** An item was dequeued ahead of items that were enqueued before it. */
export const outOfOrder: Shape = {
  find(scene) {
    return firstOf(dequeues(scene), taken => {
      const value = taken.result!
      if (value === null || waiting(scene, value) > 0) return null
      const all = enqueues(scene, value)
      const over = leftOver(
        scene,
        taken,
        answered(scene).filter(
          one => one.f === 'enqueue' && !sameJson(one.arg, value) && all.every(later => scene.before(one, later)),
        ),
      )
      if (over === null) return null
      return {
        cast: [...over.left, ...over.takers, taken],
        sentence: naming =>
          capital(
            `${describeOperation(taken, naming)}${formatCallTime(taken)}, but ${describeEnqueues(over, naming)} over before anybody began to enqueue ${formatValue(value)}, and ${describeRemovals(over, formatValue(over.left[0]!.arg))}.`,
          ),
      }
    })
  },
}

/** A dequeue found the queue empty although an item was certainly in it. */
export const lostItem: Shape = {
  find(scene) {
    return firstOf(
      dequeues(scene).filter(({ result }) => result === null),
      empty => {
        const over = leftOver(
          scene,
          empty,
          answered(scene).filter(one => one.f === 'enqueue' && scene.before(one, empty)),
        )
        if (over === null) return null
        return {
          cast: [...over.left, ...over.takers, empty],
          sentence: naming =>
            capital(
              `${describeOperation(empty, naming)}${formatCallTime(empty)}, but ${describeEnqueues(over, naming)} over by then${over.left.length === 1 ? formatReturnTime(over.left[0]!) : ''}, and ${describeRemovals(over, 'it')}.`,
            ),
        }
      },
    )
  },
}
