// Invariants that several missions share. Each is built from extractors that map a mission's facts to generic events
// (see `common/extractors.ts`). They have no text: a mission's catalogue names them and words their violations. To add
// an invariant, write one file and export it here.

export { appliedEverywhere } from './replication/applied-everywhere.ts'
export { causalDelivery } from './causality/causal-delivery.ts'
export { clockCondition } from './causality/clock-condition.ts'
export { electionSafety } from './consensus/election-safety.ts'
export { fencingMonotonic } from './locks/fencing-monotonic.ts'
export { leaderCompleteness } from './consensus/leader-completeness.ts'
export { linearizable } from './replication/linearizable.ts'
export { logMatching } from './consensus/log-matching.ts'
export { noLostCommit } from './consensus/no-lost-commit.ts'
export { writesApart } from './locks/mutual-exclusion.ts'
export { oneVote } from './consensus/one-vote.ts'
export { quorumToLead } from './consensus/quorum-to-lead.ts'
export { stateMachineSafety } from './consensus/state-machine-safety.ts'
export { strongConvergence } from './replication/convergence.ts'
export { vectorExactness } from './causality/vector-exactness.ts'
export { monotonicReads, monotonicWrites, readYourWrites, writesFollowReads } from './replication/sessions.ts'
