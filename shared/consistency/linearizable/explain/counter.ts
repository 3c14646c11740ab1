// Anomalies of a counter.

import { precedes } from '../../history.ts'
import type { Operation } from '../../history.ts'
import { counterBounds } from '../relaxation-rules.ts'
import { completedOperations, firstNonNull } from './detector.ts'
import type { Subhistory, AnomalyDetector } from './detector.ts'
import { describeOperation, formatCallTime, formatReturnTime } from './format.ts'

const reads = (history: Subhistory): readonly Operation[] =>
  completedOperations(history).filter(({ f, result }) => f === 'read' && typeof result === 'number')

export const countTooLow: AnomalyDetector = history => {
  return firstNonNull(reads(history), read => {
    const { min } = counterBounds(read, history.operations, history.from)
    if (Number(read.result) >= min) return null
    return {
      mentioned: [read],
      sentence: `${describeOperation(read)}${formatCallTime(read)}, but given the operations completed by then, the value was at least ${min}.`,
    }
  })
}

export const countTooHigh: AnomalyDetector = history => {
  return firstNonNull(reads(history), read => {
    const { max } = counterBounds(read, history.operations, history.from)
    if (Number(read.result) <= max) return null
    return {
      mentioned: [read],
      sentence: `${describeOperation(read)}${formatCallTime(read)}, but given the operations begun by then, the value was at most ${max}.`,
    }
  })
}

/** Two reads differ by an amount that the updates between them cannot explain. */
export const countJump: AnomalyDetector = history => {
  return firstNonNull(reads(history), earlier =>
    firstNonNull(reads(history), later => {
      if (!precedes(earlier, later)) return null
      const between = history.operations.filter(op => !precedes(op, earlier) && !precedes(later, op))
      const { min, max } = counterBounds(
        later,
        between.map(op => (precedes(earlier, op) ? op : { ...op, status: 'info' as const })),
        [Number(earlier.result)],
      )
      const count = Number(later.result)
      if (count >= min && count <= max) return null
      return {
        mentioned: [earlier, later],
        sentence: `${describeOperation(earlier)}${formatReturnTime(earlier)}, and after that ${describeOperation(later)}${formatCallTime(later)}, but given the operations in between, the value was ${count < min ? `at least ${min}` : `at most ${max}`}.`,
      }
    }),
  )
}
