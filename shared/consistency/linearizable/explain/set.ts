// Anomalies of a grow-only set. A result can have thousands of elements, so explanations name only the relevant ones.

import { capital } from '../../../i18n/format.ts'
import type { Json } from '../../../sim/model/json.ts'
import { grouped } from '../../grouped.ts'
import type { Operation } from '../../history.ts'
import { identityOf } from '../../json.ts'
import { elementsOf, has } from '../../models/set.ts'
import { answered, firstOf } from './scene.ts'
import type { Scene, Shape, Explanation } from './scene.ts'
import { formatCallTime, describeAsNoun, formatReturnTime, place, formatValue } from './words.ts'
import type { ClientNaming } from './words.ts'

const reads = (scene: Scene): readonly Operation[] =>
  answered(scene).filter(({ f, result }) => f === 'read' && result !== undefined)

/** Returns the completed adds whose elements are missing from a read. */
const missedBy = (scene: Scene, read: Operation): readonly Operation[] =>
  answered(scene).filter(({ f, arg }) => f === 'add' && !has(read.result, arg))

/** Returns an element that the read `op` contains and `other` lacks, if any. */
const onlyIn = (one: Operation, other: Operation): Json | undefined =>
  elementsOf(one.result).find(element => !has(other.result, element))

/** Describes a read by selected elements, such as `client 3 read the set with 4 and without 5`. */
function describeRead(read: Operation, naming: ClientNaming, ...elements: readonly Json[]): string {
  const parts = elements.map(element => `${has(read.result, element) ? 'with' : 'without'} ${formatValue(element)}`)
  return `${naming.client(read.client)} read the set${place('at', read)} ${parts.join(' and ')}${formatCallTime(read)}`
}

/**
 * Applies `detectorFor` to each element of each read, with that element's adds in call order, and returns the first
 * match. Skips elements that may have been in the initial set.
 */
function firstOfAdded(
  scene: Scene,
  lookAt: (read: Operation) => (element: Json, adds: readonly Operation[]) => Explanation | null,
): Explanation | null {
  const addsOf = grouped(
    scene.operations.filter(({ f }) => f === 'add'),
    ({ arg }) => identityOf(arg),
  )
  return firstOf(reads(scene), read => {
    const look = lookAt(read)
    return firstOf(elementsOf(read.result), element =>
      scene.from.some(state => has(state, element)) ? null : look(element, addsOf.get(identityOf(element)) ?? []),
    )
  })
}

export const elementFromThinAir: Shape = {
  find: scene =>
    firstOfAdded(
      scene,
      read => (element, adds) =>
        adds.length > 0
          ? null
          : {
              cast: [read],
              sentence: naming =>
                capital(`${describeRead(read, naming, element)}, but nobody had added ${formatValue(element)}.`),
            },
    ),
}

export const elementBeforeAdd: Shape = {
  find: scene =>
    firstOfAdded(scene, read => (element, adds) => {
      const [first] = adds
      if (first === undefined || !adds.every(add => scene.before(read, add))) return null
      return {
        cast: [read, first],
        sentence: naming =>
          capital(
            `${describeRead(read, naming, element)} before anybody began to add it: the first to do so was ${naming.client(first.client)}${formatCallTime(first)}.`,
          ),
      }
    }),
}

export const lostElement: Shape = {
  find: scene =>
    firstOf(reads(scene), read => {
      const add = missedBy(scene, read).find(one => scene.before(one, read))
      if (add === undefined) return null
      return {
        cast: [add, read],
        sentence: naming =>
          capital(
            `${describeRead(read, naming, add.arg)}, but ${describeAsNoun(add, naming)} was over by then${formatReturnTime(add)}.`,
          ),
      }
    }),
}

export const lostFromStart: Shape = {
  find: scene =>
    firstOf(reads(scene), read => {
      const lost = elementsOf(scene.from[0]).find(
        element => !has(read.result, element) && scene.from.every(state => has(state, element)),
      )
      if (lost === undefined) return null
      return {
        cast: [read],
        sentence: naming => capital(`${describeRead(read, naming, lost)}, which was in it at the start.`),
      }
    }),
}

export const setShrank: Shape = {
  find(scene) {
    const all = reads(scene)
    return firstOf(all, earlier =>
      firstOf(all, later => {
        const gone = scene.before(earlier, later) ? onlyIn(earlier, later) : undefined
        if (gone === undefined) return null
        return {
          cast: [earlier, later],
          sentence: naming =>
            capital(
              `${describeRead(earlier, naming, gone)}, and after that ${describeRead(later, naming, gone)}, but the set only grows.`,
            ),
        }
      }),
    )
  },
}

/** Each of two reads contains an element that the other lacks. */
export const setsDisagree: Shape = {
  find(scene) {
    const all = reads(scene)
    return firstOf(all, one =>
      firstOf(all, other => {
        const here = onlyIn(one, other)
        const there = onlyIn(other, one)
        if (here === undefined || there === undefined) return null
        return {
          cast: [one, other],
          sentence: naming =>
            capital(
              `${describeRead(one, naming, here, there)}, and ${describeRead(other, naming, there, here)}, but the set only grows.`,
            ),
        }
      }),
    )
  },
}

/** A read contains an element but lacks one that was added before it. */
export const addOrder: Shape = {
  find: scene =>
    firstOfAdded(scene, read => {
      const missed = missedBy(scene, read)
      return (element, adds) => {
        const earlier = missed.find(one => adds.every(add => scene.before(one, add)))
        if (earlier === undefined) return null
        return {
          cast: [earlier, read],
          sentence: naming =>
            capital(
              `${describeRead(read, naming, element, earlier.arg)}, but ${describeAsNoun(earlier, naming)} was over${formatReturnTime(earlier)} before anybody began to add ${formatValue(element)}.`,
            ),
        }
      }
    }),
}
