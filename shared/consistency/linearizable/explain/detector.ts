import type { Json } from '../../../util/json.ts'
import type { Operation } from '../../history.ts'

/** Everything that an explanation may rely on: a witness's operations in call order, and initial states. */
export interface Subhistory {
  operations: readonly Operation[]
  /** The possible initial states. */
  from: readonly Json[]
}

/** The explanation of an anomaly. `mentioned` lists the operations that the sentence mentions. */
export interface AnomalyExplanation {
  mentioned: readonly Operation[]
  sentence: string
}

/**
 * A detector for one kind of anomaly. A match must follow from the subhistory's operations, results and ordering alone,
 * and must imply that no order explains the subhistory.
 */
export type AnomalyDetector = (history: Subhistory) => AnomalyExplanation | null

export const completedOperations = ({ operations }: Subhistory): readonly Operation[] =>
  operations.filter(({ status }) => status === 'ok')

/** Returns the first non-null result of `attempt`, or null. */
export function firstNonNull<A, B>(list: readonly A[], attempt: (item: A) => B | null): B | null {
  for (const item of list) {
    const result = attempt(item)
    if (result !== null) return result
  }
  return null
}
