// Anomalies of a grow-only set. A result can have thousands of elements, so explanations name only the relevant ones.

import type { Json } from '../../../util/json.ts'
import { groupBy } from '../../../util/group-by.ts'
import type { Operation } from '../../history.ts'
import { jsonKey } from '../../json.ts'
import { elementsOf, hasElement } from '../../models/set.ts'
import { completedOperations, firstNonNull } from './detector.ts'
import type { Subhistory, AnomalyDetector, AnomalyExplanation } from './detector.ts'
import { formatCallTime, describeAsNoun, formatReturnTime, formatKey, formatValue } from './format.ts'
import type { ClientNaming } from './format.ts'

const reads = (history: Subhistory): readonly Operation[] =>
  completedOperations(history).filter(({ f, result }) => f === 'read' && result !== undefined)

/** Returns the completed adds whose elements are missing from a read. */
const missedBy = (history: Subhistory, read: Operation): readonly Operation[] =>
  completedOperations(history).filter(({ f, arg }) => f === 'add' && !hasElement(read.result, arg))

/** Returns an element that the read `op` contains and `other` lacks, if any. */
const onlyIn = (op: Operation, other: Operation): Json | undefined =>
  elementsOf(op.result).find(element => !hasElement(other.result, element))

/** Describes a read by selected elements, such as `client 3 read the set with 4 and without 5`. */
function describeRead(read: Operation, naming: ClientNaming, ...elements: readonly Json[]): string {
  const parts = elements.map(
    element => `${hasElement(read.result, element) ? 'with' : 'without'} ${formatValue(element)}`,
  )
  return `${naming.client(read.client)} read the set${formatKey('at', read)} ${parts.join(' and ')}${formatCallTime(read)}`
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

export const elementFromThinAir: AnomalyDetector = {
  find: history =>
    findPerElement(
      history,
      read => (element, adds) =>
        adds.length > 0
          ? null
          : {
              mentioned: [read],
              sentence: naming =>
                `${describeRead(read, naming, element)}, but nobody had added ${formatValue(element)}.`,
            },
    ),
}

export const elementBeforeAdd: AnomalyDetector = {
  find: history =>
    findPerElement(history, read => (element, adds) => {
      const [first] = adds
      if (first === undefined || !adds.every(add => history.before(read, add))) return null
      return {
        mentioned: [read, first],
        sentence: naming =>
          `${describeRead(read, naming, element)} before anybody began to add it: the first to do so was ${naming.client(first.client)}${formatCallTime(first)}.`,
      }
    }),
}

export const lostElement: AnomalyDetector = {
  find: history =>
    firstNonNull(reads(history), read => {
      const add = missedBy(history, read).find(op => history.before(op, read))
      if (add === undefined) return null
      return {
        mentioned: [add, read],
        sentence: naming =>
          `${describeRead(read, naming, add.arg)}, but ${describeAsNoun(add, naming)} had completed by then${formatReturnTime(add)}.`,
      }
    }),
}

export const lostInitialElement: AnomalyDetector = {
  find: history =>
    firstNonNull(reads(history), read => {
      const lost = elementsOf(history.from[0]).find(
        element => !hasElement(read.result, element) && history.from.every(state => hasElement(state, element)),
      )
      if (lost === undefined) return null
      return {
        mentioned: [read],
        sentence: naming => `${describeRead(read, naming, lost)}, which was in it at the start.`,
      }
    }),
}

export const setShrank: AnomalyDetector = {
  find(history) {
    const all = reads(history)
    return firstNonNull(all, earlier =>
      firstNonNull(all, later => {
        const gone = history.before(earlier, later) ? onlyIn(earlier, later) : undefined
        if (gone === undefined) return null
        return {
          mentioned: [earlier, later],
          sentence: naming =>
            `${describeRead(earlier, naming, gone)}, and after that ${describeRead(later, naming, gone)}, but the set only grows.`,
        }
      }),
    )
  },
}

/** Each of two reads contains an element that the other lacks. */
export const setsDisagree: AnomalyDetector = {
  find(history) {
    const all = reads(history)
    return firstNonNull(all, op =>
      firstNonNull(all, other => {
        const onlyInFirst = onlyIn(op, other)
        const onlyInSecond = onlyIn(other, op)
        if (onlyInFirst === undefined || onlyInSecond === undefined) return null
        return {
          mentioned: [op, other],
          sentence: naming =>
            `${describeRead(op, naming, onlyInFirst, onlyInSecond)}, and ${describeRead(other, naming, onlyInSecond, onlyInFirst)}, but the set only grows.`,
        }
      }),
    )
  },
}

/** A read contains an element but lacks one that was added before it. */
export const addsSeenOutOfOrder: AnomalyDetector = {
  find: history =>
    findPerElement(history, read => {
      const missed = missedBy(history, read)
      return (element, adds) => {
        const earlier = missed.find(op => adds.every(add => history.before(op, add)))
        if (earlier === undefined) return null
        return {
          mentioned: [earlier, read],
          sentence: naming =>
            `${describeRead(read, naming, element, earlier.arg)}, but ${describeAsNoun(earlier, naming)} had completed${formatReturnTime(earlier)} before anybody began to add ${formatValue(element)}.`,
        }
      }
    }),
}
