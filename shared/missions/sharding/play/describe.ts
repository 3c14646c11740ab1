// Puts a node's badge, its messages and the facts into words.

import type { KitText } from '#text/missions/kit'
import type { BadgesText, ShardingText } from '#text/missions/sharding'
import { formatByKind } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { linearizabilityText } from '../../kit/linearizability.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { LOST_SHARD_GRACE_MS, violatedShardId } from '../invariants.ts'
import { storesShard } from '../protocol.ts'
import { heldShard } from '../state.ts'
import type { Disk, Message, Self, ShardId, ShardingFactTypes, ShardingTypes } from '../state.ts'

const ownedShardIds = ({ shards }: Disk): ShardId[] => shards.map(({ shardId }) => shardId)

/** Returns the arguments of the message that lists shards. */
const shardList = (shardIds: readonly ShardId[]) => ({ count: shardIds.length, shardIds: shardIds.join(' ') })

/** Returns a message's fields as its text names them. */
const argumentsOf = (message: Message) => (message.kind === 'move' ? { kind: message.kind, ...message.shard } : message)

/** Describes a step of a witness by what it shows about the violation's shard. Returns null otherwise. */
function describeQuestionEvidence(
  fact: Fact<ShardingFactTypes>,
  violation: FactOf<'violated'>,
  { evidence, view }: ShardingText,
): string | null {
  const shardId = violatedShardId(violation)
  if (fact.kind === 'replied')
    return evidence.replied({
      node: fact.node,
      client: fact.client + 1,
      shard: shardId,
      epoch: fact.reply.epoch,
      reply: formatByKind(view.reply, fact.reply),
    })
  if (fact.kind !== 'stored') return null
  const shard = heldShard(fact, shardId)
  if (shard !== undefined) return evidence.owns({ node: fact.node, shard: shardId, epoch: shard.epoch })
  return storesShard(fact, shardId) ? null : evidence.lacks({ node: fact.node, shard: shardId })
}

function describeFact(fact: Fact<ShardingFactTypes>, { facts, evidence, badges }: ShardingText): string | null {
  if (fact.kind !== 'stored') return describeFactByKind(facts, fact, { message: argumentsOf })
  return evidence.stored({ node: fact.node, shardList: badges.shards(shardList(ownedShardIds(fact.disk))) })
}

const badge = ({ disk }: { disk: Disk }): Badge<BadgesText> => ({
  fill: disk.shards.length === 0 ? 'empty' : 'third',
  label: disk.shards.length === 0 ? '' : String(disk.shards.length),
  summary: { code: 'shards', ...shardList(ownedShardIds(disk)) },
})

function lane({ disk, memory }: Self): Lane<BadgesText> {
  const { outgoingMove } = disk
  if (outgoingMove !== null) {
    const { shard, to } = outgoingMove
    return { fill: 'full', label: `${shard.shardId}→${to}`, summary: { code: 'moving' } }
  }
  const shards = shardList(ownedShardIds(disk))
  return memory.overloadedAtMs === null
    ? { fill: 'empty', label: '', summary: { code: 'shards', ...shards } }
    : { fill: 'third', label: '', summary: { code: 'overloaded' } }
}

export const createView = (t: ShardingText, kit: KitText): ViewDefinition<ShardingTypes> => ({
  describeMessage: (_self, { from, body }) => formatByKind(t.view.message, { ...argumentsOf(body), peer: from }),
  describeReply: reply => formatByKind(t.view.reply, reply),
  describeOperation: operation => formatByKind(t.view.operation, operation),
  describeFact: (fact: Fact<ShardingFactTypes>, violation?: FactOf<'violated'>) =>
    (violation && describeQuestionEvidence(fact, violation, t)) ?? describeFact(fact, t),
  badge,
  lane,
  invariants: {
    ...t.invariants,
    linearizable: linearizabilityText(kit, t.invariants.linearizable),
    'no-lost-range': withArguments(t.invariants['no-lost-range'], () => ({ lostShardGraceMs: LOST_SHARD_GRACE_MS })),
  },
})
