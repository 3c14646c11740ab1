// Anomalies of a grow-only set. A result can have thousands of elements, so explanations name only the relevant ones.

import { capital } from '../../../i18n/format.ts'
import type { Json } from '../../../sim/model/json.ts'
import { grouped } from '../../grouped.ts'
import type { Operation } from '../../history.ts'
import { identityOf } from '../../json.ts'
import { elementsOf, has } from '../../models/set.ts'
import { answered, firstOf } from './scene.ts'
import type { Scene, Shape, Telling } from './scene.ts'
import { atWords, nounWords, overWords, place, valueWords } from './words.ts'
import type { Words } from './words.ts'

const reads = (scene: Scene): readonly Operation[] =>
  answered(scene).filter(({ f, result }) => f === 'read' && result !== undefined)

/** Returns the completed adds whose elements are missing from a read. */
const missedBy = (scene: Scene, read: Operation): readonly Operation[] =>
  answered(scene).filter(({ f, arg }) => f === 'add' && !has(read.result, arg))

/** Returns an element that the read `op` contains and `other` lacks, if any. */
const onlyIn = (one: Operation, other: Operation): Json | undefined =>
  elementsOf(one.result).find(element => !has(other.result, element))

/** Describes a read by selected elements, such as `client 3 read the set with 4 and without 5`. */
function readWords(read: Operation, words: Words, ...elements: readonly Json[]): string {
  const told = elements.map(element => `${has(read.result, element) ? 'with' : 'without'} ${valueWords(element)}`)
  return `${words.client(read.client)} read the set${place('at', read)} ${told.join(' and ')}${atWords(read)}`
}

/**
 * Applies `detectorFor` to each element of each read, with that element's adds in call order, and returns the first
 * match. Skips elements that may have been in the initial set.
 */
function firstOfAdded(
  scene: Scene,
  lookAt: (read: Operation) => (element: Json, adds: readonly Operation[]) => Telling | null,
): Telling | null {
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
              sentence: words =>
                capital(`${readWords(read, words, element)}, but nobody had added ${valueWords(element)}.`),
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
        sentence: words =>
          capital(
            `${readWords(read, words, element)} before anybody began to add it: the first to do so was ${words.client(first.client)}${atWords(first)}.`,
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
        sentence: words =>
          capital(
            `${readWords(read, words, add.arg)}, but ${nounWords(add, words)} was over by then${overWords(add)}.`,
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
        sentence: words => capital(`${readWords(read, words, lost)}, which was in it at the start.`),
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
          sentence: words =>
            capital(
              `${readWords(earlier, words, gone)}, and after that ${readWords(later, words, gone)}, but the set only grows.`,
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
          sentence: words =>
            capital(
              `${readWords(one, words, here, there)}, and ${readWords(other, words, there, here)}, but the set only grows.`,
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
          sentence: words =>
            capital(
              `${readWords(read, words, element, earlier.arg)}, but ${nounWords(earlier, words)} was over${overWords(earlier)} before anybody began to add ${valueWords(element)}.`,
            ),
        }
      }
    }),
}
