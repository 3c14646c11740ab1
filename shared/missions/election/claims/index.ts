import { electionSafety, oneVote, quorumToLead } from '../../../invariants/index.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import { leaderReturns } from './leader-returns.ts'
import { votes, votesAsked } from '../../voting/shown.ts'
import { leads, votesHeard } from './shown.ts'
import { stepsDown } from './steps-down.ts'
import { noStaleServe, termMonotonic } from './terms.ts'

/** All claims of the mission, in the order in which the cockpit shows them. */
export const invariants = {
  'one-vote': oneVote(votes, votesAsked) as unknown as Invariant,
  'election-safety': electionSafety(leads, votes) as unknown as Invariant,
  'term-monotonic': termMonotonic as unknown as Invariant,
  'quorum-to-lead': quorumToLead(votesHeard, leads, votes) as unknown as Invariant,
  'steps-down': stepsDown as unknown as Invariant,
  'no-stale-serve': noStaleServe as unknown as Invariant,
  'leader-returns': leaderReturns as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
export type InvariantId = keyof typeof invariants
