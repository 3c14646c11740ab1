import type { Extractor } from '../../invariants/common/extractors.ts'
import type { ApplyEvent, CommitEvent, DiskLog } from '../../invariants/consensus/logs.ts'
import type { LeaderEvent } from '../../invariants/consensus/terms.ts'
import {
  electionSafety,
  leaderCompleteness,
  linearizable,
  logMatching,
  noLostCommit,
  oneVote,
  stateMachineSafety,
} from '../../invariants/index.ts'
import type { Invariant } from '../../sim/model/invariant.ts'
import type { HistorySpec } from '../../sim/model/mission.ts'
import { votes, votesAsked } from '../voting/shown.ts'
import type { Acted, Disk, Message, ReplicatedLog } from './types.ts'

export const disks: Extractor<DiskLog> = { stored: ({ node, disk }) => ({ node, entries: (disk as Disk).log }) }

export const leads: Extractor<LeaderEvent> = {
  sent: ({ node, body }) => (body.kind === 'append' ? { node, term: (body as Message).term } : null),
}

const commits: Extractor<CommitEvent> = {
  acted(fact) {
    const action = fact.action as Acted
    return action.kind === 'commit' ? { node: fact.node, index: action.index, term: action.term } : null
  },
}

const applies: Extractor<ApplyEvent[]> = {
  acted(fact) {
    const action = fact.action as Acted
    if (action.kind !== 'apply') return null
    return action.commands.map((command, n) => ({ node: fact.node, index: action.after + n + 1, command }))
  },
}

/** To its customers the cluster is one register for each key, which holds 0 until it is written. */
export const history: HistorySpec<ReplicatedLog> = {
  model: 'register',
  init: 0,
  call: operation => ({
    f: operation.kind,
    key: operation.key,
    arg: operation.kind === 'write' ? operation.value : null,
  }),
  response: ({ kind }, { value }) => ({ status: 'ok', result: kind === 'write' ? undefined : (value ?? 0) }),
}

/** All claims of the mission, each resting on those before it. The cockpit shows them in this order. */
export const invariants = {
  'one-vote': oneVote(votes, votesAsked) as unknown as Invariant,
  'election-safety': electionSafety(leads, votes) as unknown as Invariant,
  'log-matching': logMatching(disks) as unknown as Invariant,
  'leader-completeness': leaderCompleteness(disks, leads, commits) as unknown as Invariant,
  'no-lost-commit': noLostCommit(disks, commits) as unknown as Invariant,
  'state-machine-safety': stateMachineSafety(applies) as unknown as Invariant,
  linearizable: linearizable(history, {
    prevention: 'Answer only by an entry that is safely committed: for reads as for writes.',
  }) as unknown as Invariant,
} as const satisfies { readonly [id: string]: Invariant }
export type InvariantId = keyof typeof invariants
