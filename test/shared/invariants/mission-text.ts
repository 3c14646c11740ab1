import type { Fact } from '#shared/sim/model/facts.ts'
import { violationTextErrors } from '../missions/violation-text.ts'

/** For each shared invariant, a mission that has text for it and its id there, or null if no mission uses it. */
export const TEXT_SOURCES: { readonly [id: string]: readonly [mission: string, invariant: string] | null } = {
  'applied-everywhere': ['logical-clocks', 'applied-everywhere'],
  'causal-delivery': ['logical-clocks', 'causal-delivery'],
  'clock-condition': ['logical-clocks', 'clock-condition'],
  'vector-exactness': ['logical-clocks', 'vector-exactness'],
  'strong-convergence': ['logical-clocks', 'same-outcome'],
  'election-safety': ['election', 'election-safety'],
  'one-vote': ['election', 'one-vote'],
  'quorum-to-lead': ['election', 'quorum-to-lead'],
  'fencing-monotonic': ['lease', 'fencing-monotonic'],
  'writes-apart': ['lease', 'writes-apart'],
  'leader-completeness': ['replicated-log', 'leader-completeness'],
  'log-matching': ['replicated-log', 'log-matching'],
  'no-lost-commit': ['replicated-log', 'no-lost-commit'],
  'state-machine-safety': ['replicated-log', 'state-machine-safety'],
  linearizable: ['quorum-store', 'linearizable'],
  'monotonic-reads': ['quorum-store', 'monotonic-reads'],
  'monotonic-writes': ['quorum-store', 'monotonic-writes'],
  'read-your-writes': ['quorum-store', 'read-your-writes'],
  'writes-follow-reads': ['quorum-store', 'writes-follow-reads'],
  'quorum-before-ack': null,
}

/** Formats each violation of a shared invariant with a mission's text, in every language, and lists the errors. */
export const missionTextErrors = (facts: readonly Fact[]): string[] =>
  facts.flatMap(fact => {
    if (fact.kind !== 'violated') return []
    const source = TEXT_SOURCES[fact.invariant]
    if (source === undefined) return [`${fact.invariant} is missing from TEXT_SOURCES`]
    if (source === null) return []
    const [mission, invariant] = source
    return violationTextErrors(mission, { invariant, values: fact.values })
  })
