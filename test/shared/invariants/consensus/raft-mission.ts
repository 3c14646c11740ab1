import { quorumBeforeAck, quorumToLead } from '#shared/invariants/index.ts'
import { votesDelivered } from '#shared/missions/election/invariants.ts'
import { invariants, leaderEvents, persistedLogs } from '#shared/missions/replicated-log/invariants.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import type { Operation, Reply } from '#shared/missions/replicated-log/state.ts'
import { votesCast } from '#shared/missions/kit/raft.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { violationErrors } from '../contract.ts'
import type { RunFacts } from '../scripted-run.ts'

const { linearizable: _linearizable, ...raftInvariants } = invariants

const requestName = ({ client, seq }: Operation): string => `request ${seq} of client ${client}`

/**
 * The mission `replicated-log`, set up to test the shared Raft invariants. It reports violations in the invariants' own
 * sentences, also checks the two quorum invariants, and leaves out linearizability, which has its own tests.
 */
export const mission: Mission = {
  ...(replicatedLog as unknown as Mission),
  scoring: {
    ...(replicatedLog as unknown as Mission).scoring,
    invariants: {
      ...raftInvariants,
      'quorum-to-lead': quorumToLead(votesDelivered, leaderEvents, votesCast),
      'quorum-before-ack': quorumBeforeAck(
        {
          disks: persistedLogs,
          nameOf: ({ command }) => (command === null ? 'an empty entry' : requestName(command as Operation)),
        },
        { replied: ({ node, reply }) => ({ node, dependsOn: requestName((reply as Reply).operation) }) },
      ),
    },
  },
}

export const violations = ({ facts }: { facts: readonly Fact[] }): FactOf<'violated'>[] =>
  facts.filter(fact => fact.kind === 'violated')

/** Describes each violation of a run as `INVARIANT: SENTENCE`. */
export const sentences = (run: RunFacts): string[] =>
  violations(run).map(
    ({ invariant, values }) => `${invariant}: ${mission.scoring.invariants[invariant]!.sentence(values)}`,
  )

/** Lists what is wrong with the sentences and witnesses of a run's violations. */
export const witnessErrors = (run: RunFacts): string[] =>
  violations(run).flatMap(violation =>
    violationErrors(mission.scoring.invariants[violation.invariant]!, run, violation).map(
      error => `${violation.invariant}: ${error}`,
    ),
  )
