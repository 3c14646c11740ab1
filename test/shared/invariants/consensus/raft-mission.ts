import { quorumToLead } from '#shared/invariants/index.ts'
import { quorumBeforeAck } from '../replication/quorum-before-ack.ts'
import { votesDelivered } from '#shared/missions/election/invariants.ts'
import { leaderEvents, persistedLogs } from '#shared/missions/replicated-log/invariants.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import type { Operation, Reply } from '#shared/missions/replicated-log/state.ts'
import { votesCast } from '#shared/missions/kit/raft.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { violationErrors } from '../contract.ts'
import type { RunFacts } from '../scripted-run.ts'
import { withPlaceholderText } from '../scripted-run.ts'
import { missionTextErrors } from '../mission-text.ts'

const { linearizable: _linearizable, ...raftInvariants } = replicatedLog.scoring.invariants

const requestName = ({ client, seq }: Operation): string => `request ${seq} of client ${client}`

/**
 * The mission `replicated-log`, set up to test the shared Raft invariants. It also checks the two quorum invariants,
 * and leaves out linearizability, which has its own tests.
 */
export const mission: Mission = {
  ...(replicatedLog as unknown as Mission),
  scoring: {
    ...(replicatedLog as unknown as Mission).scoring,
    invariants: {
      ...raftInvariants,
      'quorum-to-lead': withPlaceholderText(quorumToLead(votesDelivered, leaderEvents, votesCast)),
      'quorum-before-ack': withPlaceholderText(
        quorumBeforeAck(
          {
            disks: persistedLogs,
            nameOf: ({ command }) => (command === null ? 'an empty entry' : requestName(command as Operation)),
          },
          { replied: ({ node, reply }) => ({ node, dependsOn: requestName((reply as Reply).operation) }) },
        ),
      ),
    },
  },
}

export const violations = ({ facts }: { facts: readonly Fact[] }): FactOf<'violated'>[] =>
  facts.filter(fact => fact.kind === 'violated')

/** Returns the invariant and the values of each violation of a run. */
export const reported = (run: RunFacts) => violations(run).map(({ invariant, values }) => ({ invariant, values }))

/** Lists what is wrong with the sentences and witnesses of a run's violations. */
export const witnessErrors = (run: RunFacts): string[] => [
  ...missionTextErrors(run.facts),
  ...violations(run).flatMap(violation =>
    violationErrors(mission.scoring.invariants[violation.invariant]!, run, violation).map(
      error => `${violation.invariant}: ${error}`,
    ),
  ),
]
