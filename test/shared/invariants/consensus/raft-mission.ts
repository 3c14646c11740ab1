import { quorumBeforeAck, quorumToLead } from '#shared/invariants/index.ts'
import { votesHeard } from '#shared/missions/election/claims/shown.ts'
import { claims, disks, leads } from '#shared/missions/replicated-log/claims.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import type { Operation, Reply } from '#shared/missions/replicated-log/types.ts'
import { votes } from '#shared/missions/voting/shown.ts'
import type { Claim } from '#shared/sim/model/claim.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { ofBreach } from '../contract.ts'
import type { Told } from '../stage.ts'

const { linearizable: _linearizable, ...raftInvariants } = claims

const requestName = ({ customer: client, number }: Operation): string => `request ${number} of client ${client}`

/**
 * The mission `replicated-log`, set up to test the shared Raft invariants. It reports violations in the invariants' own
 * sentences, also checks the two quorum invariants, and leaves out linearizability, which has its own tests.
 */
export const mission: Mission = {
  ...(replicatedLog as unknown as Mission),
  claims: {
    ...raftInvariants,
    'quorum-to-lead': quorumToLead(votesHeard, leads, votes) as unknown as Claim,
    'quorum-before-ack': quorumBeforeAck(
      { disks, nameOf: ({ command }) => (command === null ? 'an empty entry' : requestName(command as Operation)) },
      { replied: ({ node, reply }) => ({ node, rests: requestName((reply as Reply).operation) }) },
    ) as unknown as Claim,
  },
}

export const violations = ({ facts }: { facts: readonly Fact[] }): FactOf<'breached'>[] =>
  facts.filter(fact => fact.kind === 'breached')

/** Describes each violation of a run as `INVARIANT: SENTENCE`. */
export const sentences = (run: Told): string[] =>
  violations(run).map(({ claim, values }) => `${claim}: ${mission.claims[claim]!.sentence(values)}`)

/** Lists what is wrong with the sentences and witnesses of a run's violations. */
export const witnessErrors = (run: Told): string[] =>
  violations(run).flatMap(violation =>
    ofBreach(mission.claims[violation.claim]!, run, violation).map(error => `${violation.claim}: ${error}`),
  )
