import { findTaskFor, mayCommit } from '#shared/missions/truetime/queries.ts'
import type { TrueTimeTypes } from '#shared/missions/truetime/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A write is in commit wait. */
export const isCentralDecision: CentralDecision<TrueTimeTypes> = (self, { event }) => {
  const task = findTaskFor(self, event)
  return task?.step === 'commit' && !mayCommit(self, task)
}
