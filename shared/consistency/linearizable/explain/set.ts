// Anomalies of a grow-only set. A result can have thousands of elements, so explanations name only the relevant ones.

import type { Json } from '../../../util/json.ts'
import { groupBy } from '../../../util/group-by.ts'
import type { Operation } from '../../history.ts'
import { jsonKey } from '../../json.ts'
import { elementsOf, hasElement } from '../../models/set.ts'
import { completedOperations, firstNonNull } from './detector.ts'
import type { Subhistory, AnomalyDetector, AnomalyExplanation } from './detector.ts'
import { describeAsNoun, formatCallTime, formatClient, formatKey, formatReturnTime, formatValue } from './format.ts'

const reads = (history: Subhistory): readonly Operation[] =>
  completedOperations(history).filter(({ f, result }) => f === 'read' && result !== undefined)

/** Returns the completed adds whose elements are missing from a read. */
const missedBy = (history: Subhistory, read: Operation): readonly Operation[] =>
  completedOperations(history).filter(({ f, arg }) => f === 'add' && !hasElement(read.result, arg))

/** Returns an element that the read `op` contains and `other` lacks, if any. */
const onlyIn = (op: Operation, other: Operation): Json | undefined =>
  elementsOf(op.result).find(element => !hasElement(other.result, element))

/** Describes a read by selected elements, such as `client 3 read the set with 4 and without 5`. */
function describeRead(read: Operation, ...elements: readonly Json[]): string {
  const parts = elements.map(
    element => `${hasElement(read.result, element) ? 'with' : 'without'} ${formatValue(element)}`,
  )
  return `${formatClient(read)} read the set${formatKey('at', read)} ${parts.join(' and ')}${formatCallTime(read)}`
}

/**
 * Applies `detectorFor` to each element of each read, with that element's adds in call order, and returns the first
 * match. Skips elements that may have been in the initial set.
 */
function findPerElement(
  history: Subhistory,
  detectorFor: (read: Operation) => (element: Json, adds: readonly Operation[]) => AnomalyExplanation | null,
): AnomalyExplanation | null {
  const addsOf = groupBy(
    history.operations.filter(({ f }) => f === 'add'),
    ({ arg }) => jsonKey(arg),
  )
  return firstNonNull(reads(history), read => {
    const detect = detectorFor(read)
    return firstNonNull(elementsOf(read.result), element =>
      history.from.some(state => hasElement(state, element))
        ? null
        : detect(element, addsOf.get(jsonKey(element)) ?? []),
    )
  })
}

export const elementFromThinAir: AnomalyDetector = history =>
  findPerElement(
    history,
    read => (element, adds) =>
      adds.length > 0
        ? null
        : {
            mentioned: [read],
            sentence: `${describeRead(read, element)}, but nobody had added ${formatValue(element)}.`,
          },
  )

export const elementBeforeAdd: AnomalyDetector = history =>
  findPerElement(history, read => (element, adds) => {
    const [first] = adds
    if (first === undefined || !adds.every(add => history.before(read, add))) return null
    return {
      mentioned: [read, first],
      sentence: `${describeRead(read, element)} before anybody began to add it: the first to do so was ${formatClient(first)}${formatCallTime(first)}.`,
    }
  })

export const lostElement: AnomalyDetector = history =>
  firstNonNull(reads(history), read => {
    const add = missedBy(history, read).find(op => history.before(op, read))
    if (add === undefined) return null
    return {
      mentioned: [add, read],
      sentence: `${describeRead(read, add.arg)}, but ${describeAsNoun(add)} had completed by then${formatReturnTime(add)}.`,
    }
  })

export const lostInitialElement: AnomalyDetector = history =>
  firstNonNull(reads(history), read => {
    const lost = elementsOf(history.from[0]).find(
      element => !hasElement(read.result, element) && history.from.every(state => hasElement(state, element)),
    )
    if (lost === undefined) return null
    return {
      mentioned: [read],
      sentence: `${describeRead(read, lost)}, which was in it at the start.`,
    }
  })

export const setShrank: AnomalyDetector = history => {
  const all = reads(history)
  return firstNonNull(all, earlier =>
    firstNonNull(all, later => {
      const gone = history.before(earlier, later) ? onlyIn(earlier, later) : undefined
      if (gone === undefined) return null
      return {
        mentioned: [earlier, later],
        sentence: `${describeRead(earlier, gone)}, and after that ${describeRead(later, gone)}, but the set only grows.`,
      }
    }),
  )
}

/** Each of two reads contains an element that the other lacks. */
export const setsDisagree: AnomalyDetector = history => {
  const all = reads(history)
  return firstNonNull(all, op =>
    firstNonNull(all, other => {
      const onlyInFirst = onlyIn(op, other)
      const onlyInSecond = onlyIn(other, op)
      if (onlyInFirst === undefined || onlyInSecond === undefined) return null
      return {
        mentioned: [op, other],
        sentence: `${describeRead(op, onlyInFirst, onlyInSecond)}, and ${describeRead(other, onlyInSecond, onlyInFirst)}, but the set only grows.`,
      }
    }),
  )
}

/** A read contains an element but lacks one that was added before it. */
export const addsSeenOutOfOrder: AnomalyDetector = history =>
  findPerElement(history, read => {
    const missed = missedBy(history, read)
    return (element, adds) => {
      const earlier = missed.find(op => adds.every(add => history.before(op, add)))
      if (earlier === undefined) return null
      return {
        mentioned: [earlier, read],
        sentence: `${describeRead(read, element, earlier.arg)}, but ${describeAsNoun(earlier)} had completed${formatReturnTime(earlier)} before anybody began to add ${formatValue(element)}.`,
      }
    }
  })
