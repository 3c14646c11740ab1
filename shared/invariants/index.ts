// Invariants that several missions share. Each is built from extractors that map a mission's facts to generic events
// (see `common/extractors.ts`). They have no text: a mission's catalogue names them and words their violations. To add
// an invariant, write it in the file of its topic and export it here.

export { causalDelivery } from './causality/causal-delivery.ts'
export { clockCondition, vectorExactness } from './causality/clocks.ts'
export { electionSafety, oneVote, quorumToLead } from './consensus/elections.ts'
export { leaderCompleteness } from './consensus/leader-completeness.ts'
export { logMatching, noLostCommit, stateMachineSafety } from './consensus/log-safety.ts'
export { fencingMonotonic, writesApart } from './locks/fencing.ts'
export { appliedEverywhere } from './replication/applied-everywhere.ts'
export { strongConvergence } from './replication/convergence.ts'
export { linearizable } from './replication/linearizable.ts'
export { monotonicReads, monotonicWrites, readYourWrites, writesFollowReads } from './replication/sessions.ts'
