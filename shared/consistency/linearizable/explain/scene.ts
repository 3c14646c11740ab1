import type { Json } from '../../../sim/model/json.ts'
import type { Operation } from '../../history.ts'
import type { Before } from '../order.ts'
import type { ClientNaming } from './words.ts'

/** Everything that an explanation may rely on: a witness's operations in call order, initial states and ordering. */
export interface Scene {
  operations: readonly Operation[]
  /** The possible initial states. */
  from: readonly Json[]
  before: Before
}

/** The explanation of an anomaly. `mentioned` lists the operations that the sentence mentions. */
export interface Explanation {
  cast: readonly Operation[]
  sentence(naming: ClientNaming): string
}

/**
 * A detector for one kind of anomaly. A match must follow from the subhistory's operations, results and ordering alone,
 * and must imply that no order explains the subhistory.
 */
export interface Shape {
  find(scene: Scene): Explanation | null
}

export const answered = ({ operations }: Scene): readonly Operation[] =>
  operations.filter(({ status }) => status === 'ok')

/** Returns the first non-null result of `attempt`, or null. */
export function firstOf<A, B>(list: readonly A[], look: (one: A) => B | null): B | null {
  for (const one of list) {
    const seen = look(one)
    if (seen !== null) return seen
  }
  return null
}
