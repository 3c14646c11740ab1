// Puts a node's badge, its messages and the facts into words. A node shows only what it knows.

import type { BadgesText, ElectionText, FactsText, ViewText } from '#text/missions/election'
import type { KitText } from '#text/missions/kit'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { InboxMessage } from '../../../sim/model/types.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { majority } from '../../kit/protocol.ts'
import { ROLE_FILL } from '../../kit/raft.ts'
import { describeFactByKind } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import type { ElectionTypes, Message, Self } from '../state.ts'

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'request-vote':
      return t.voteRequested({ node: from, term: body.term })
    case 'vote':
      return body.granted ? t.voteGranted({ node: from, term: body.term }) : t.voteDenied({ node: from })
    case 'heartbeat':
      return t.heartbeat({ node: from, term: body.term })
    case 'heartbeat-ack':
      return t.heartbeatAcked({ node: from, seq: body.seq })
  }
}

/** Summarises a node's true state for the instructor view. A crashed node's memory is empty. */
function badge(self: Self): Badge<BadgesText> {
  const { term, votedFor } = self.disk
  const memory: Partial<Self['memory']> = self.memory
  const { role = 'follower' } = memory
  const following: Coded<BadgesText> = votedFor === null ? { code: 'follower' } : { code: 'voted', node: votedFor }
  return {
    fill: ROLE_FILL[role],
    isLeader: role === 'leader',
    label: `T${term}`,
    summary: role === 'follower' ? following : { code: role, term },
    quorumSize: majority(self),
  }
}

const lane = ({ disk: { term }, memory: { role } }: Self): Lane<BadgesText> => ({
  fill: ROLE_FILL[role],
  isLeader: role === 'leader',
  label: `T${term}`,
  summary: { code: 'role', role },
})

function describeFact(fact: Fact<ElectionTypes>, t: FactsText): string | null {
  if (fact.kind === 'chosen') return t.clusterTimeoutSet({ node: fact.by, ms: fact.values['clusterTimeoutMs'] ?? 0 })
  return describeFactByKind(t, fact)
}

export const createView = (
  { view: t, facts, invariants }: ElectionText,
  kit: KitText,
): ViewDefinition<ElectionTypes> => ({
  describeMessage: (_self, message) => describeMessage(message, t),
  describeReply: t.served,
  describeOperation: t.request,
  describeFact: fact => describeFact(fact, facts),
  badge,
  lane,
  invariants: { ...kit.raft.invariants, ...invariants },
})
