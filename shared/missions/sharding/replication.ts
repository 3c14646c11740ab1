// The counterfactual design, with which the debrief replays a round: asynchronous single-leader replication (Kleppmann,
// "Designing Data-Intensive Applications", 2017, chapter 5) instead of rebalancing.
//
// No shard ever moves. Where the mission's rules would move one, the owner replicates its hottest unreplicated shard to
// that peer, and then redirects reads there whenever it has a queue. The owner answers a write without waiting for the
// follower, so reads from the follower can be stale. Each write also costs the follower one service time.
//
// Only bots play this design, so it has no buttons and no text. The module is loaded on demand.

import { fail } from '../../sim/model/assert.ts'
import type { ActionSpec, Mission, Rule } from '../../sim/model/mission.ts'
import type { Effects } from '../../sim/model/mission-model.ts'
import type { NodeId, PendingRequest, Self as NodeSelf } from '../../sim/model/types.ts'
import { messageOf, requestOf, ruleBuilder } from '../kit/protocol.ts'
import type { MessageRef } from '../kit/protocol.ts'
import {
  queueOf,
  rankMoveRecipients,
  recordRequest,
  serveRequest,
  shardsHottestFirst,
  shouldMoveShard,
} from './protocol.ts'
import { heldShard, shardIdOf } from './state.ts'
import type { Operation, Shard, ShardId, ShardingTypes } from './state.ts'

interface Replica {
  shard: Shard
  /** The number of writes that the owner had applied to the shard since it began to replicate it. */
  version: number
}

/** What a shard's owner knows about its follower. */
interface Follower {
  peer: NodeId
  /** The owner's current version. */
  version: number
  /** The highest version that the follower has acknowledged, or null if there is none yet. */
  ackedVersion: number | null
}

type Action =
  | { kind: 'replicate'; shardId: ShardId; to: NodeId }
  | { kind: 'resend-replicas' }
  | { kind: 'apply-replica'; message: MessageRef<'replica'> }
  | { kind: 'record-replica-ack'; message: MessageRef<'applied'> }
  | { kind: 'serve'; request: number }
  | { kind: 'redirect-to-follower'; request: number }

interface Replication extends Omit<ShardingTypes, 'disk' | 'message' | 'action'> {
  disk: ShardingTypes['disk'] & {
    followers: { [shardId: ShardId]: Follower }
    replicas: { [shardId: ShardId]: Replica }
  }
  message:
    | ShardingTypes['message']
    | ({ kind: 'replica' } & Replica)
    | { kind: 'applied'; shardId: ShardId; version: number }
  action: Action
}

type Self = NodeSelf<Replication>

// Queries

/** Returns the local replica that can serve a request. Replicas serve only reads. */
const replicaFor = ({ disk }: Self, { operation }: PendingRequest<Operation>): Shard | undefined =>
  operation.kind === 'read' ? disk.replicas[shardIdOf(operation)]?.shard : undefined

const shardFor = (self: Self, request: PendingRequest<Operation>): Shard | undefined =>
  heldShard(self, shardIdOf(request.operation)) ?? replicaFor(self, request)

const servableRequests = (self: Self): PendingRequest<Operation>[] =>
  self.requests.filter(request => shardFor(self, request) !== undefined)

/** Returns the follower to which the owner can redirect a request: one that has acknowledged a version. */
function followerFor({ disk }: Self, { operation }: PendingRequest<Operation>): NodeId | null {
  const follower = disk.followers[shardIdOf(operation)]
  return operation.kind === 'read' && follower !== undefined && follower.ackedVersion !== null ? follower.peer : null
}

// Actions

function sendReplica(self: Self, shardId: ShardId, out: Effects<Replication>): void {
  const follower = self.disk.followers[shardId]
  const shard = heldShard(self, shardId)
  if (follower === undefined || shard === undefined) return
  out.send(follower.peer, {
    kind: 'replica',
    shard,
    version: follower.version,
  })
}

const botAction = <A extends Action>(perform: ActionSpec<Replication, A>['perform']): ActionSpec<Replication, A> => ({
  fields: {},
  label: () => '',
  isOffered: () => false,
  perform,
})

const actions: Mission<Replication>['protocol']['actions'] = {
  replicate: botAction((self, { shardId, to }, out) => {
    self.disk.followers[shardId] = { peer: to, version: 0, ackedVersion: null }
    self.memory.overloadedAtMs = null
    delete self.memory.offersReceived[to]
    out.sync()
    sendReplica(self, shardId, out)
  }),
  'resend-replicas': botAction((self, _action, out) => {
    for (const [shardId, { version, ackedVersion }] of Object.entries(self.disk.followers))
      if (ackedVersion !== version) sendReplica(self, Number(shardId), out)
  }),
  'apply-replica': botAction((self, action, out) => {
    const { from, body } = messageOf(self, action.message)
    const { shard, version } = body
    const { disk, memory, clockMs } = self
    const newWrites = version - (disk.replicas[shard.shardId]?.version ?? version)
    if (newWrites < 0) return
    disk.replicas[shard.shardId] = { shard, version }
    memory.nextServiceAtMs = Math.max(memory.nextServiceAtMs, clockMs) + newWrites * self.timings.serviceTimeMs
    memory.idleTimerStartedAtMs = clockMs
    out.sync()
    out.send(from, { kind: 'applied', shardId: shard.shardId, version })
  }),
  'record-replica-ack': botAction((self, action) => {
    const { shardId, version } = messageOf(self, action.message).body
    const follower = self.disk.followers[shardId]
    if (follower !== undefined) follower.ackedVersion = Math.max(follower.ackedVersion ?? 0, version)
  }),
  serve: botAction((self, action, out) => {
    const request = requestOf(self, action.request)
    const shard = shardFor(self, request) ?? fail('the node does not serve this shard')
    const follower = request.operation.kind === 'write' ? self.disk.followers[shard.shardId] : undefined
    if (follower !== undefined) follower.version++
    serveRequest(self, request, shard, out)
    if (follower !== undefined) sendReplica(self, shard.shardId, out)
  }),
  'redirect-to-follower': botAction((self, action, out) => {
    const request = requestOf(self, action.request)
    const to = followerFor(self, request) ?? fail('no follower can serve this request')
    recordRequest(self, shardIdOf(request.operation), to)
    out.redirect(request, to)
  }),
}

// Rules

const rule = ruleBuilder<Replication>()

const rules = {
  'apply-replica': rule({
    on: ['message replica'],
    category: 'routine',
    act: (_self, { message }) => [{ kind: 'apply-replica', message: message.n }],
  }),
  'record-replica-ack': rule({
    on: ['message applied'],
    category: 'routine',
    act: (_self, { message }) => [{ kind: 'record-replica-ack', message: message.n }],
  }),
  'redirect-to-follower': rule({
    on: ['request'],
    category: 'routine',
    act: (self, { request }) =>
      queueOf(self).length > 1 && followerFor(self, request) !== null
        ? [{ kind: 'redirect-to-follower', request: request.n }]
        : [],
  }),
  serve: rule({
    on: ['request', 'timer service'],
    category: 'routine',
    act(self) {
      const [next] = servableRequests(self)
      return next !== undefined && self.clockMs >= self.memory.nextServiceAtMs
        ? [{ kind: 'serve', request: next.n }]
        : []
    },
  }),
  replicate: rule({
    on: ['timer rebalance'],
    category: 'routine',
    act(self) {
      const shardId = shardsHottestFirst(self).find(id => self.disk.followers[id] === undefined)
      const [to] = rankMoveRecipients(self)
      return shardId !== undefined && to !== undefined && shouldMoveShard(self)
        ? [{ kind: 'replicate', shardId, to }]
        : []
    },
  }),
  'resend-replicas': rule({
    on: ['timer gossip'],
    category: 'routine',
    act: ({ disk }) => (Object.keys(disk.followers).length > 0 ? [{ kind: 'resend-replicas' }] : []),
  }),
}

/** Returns the mission with replication instead of moves. Its workload, gossip, offers and invariants are unchanged. */
export function withReplication(sharding: Mission<ShardingTypes>): Mission {
  // This design only adds disk keys and kinds of message, which the inherited functions ignore. The compiler cannot
  // check that, because `Mission` both reads and produces these types.
  const base = sharding as unknown as Mission<Replication>
  const inherited = (id: string): Rule<Replication> => base.protocol.rules[id] ?? fail(`there is no rule ${id}`)
  const redirect = inherited('redirect')
  const redirectUnlessReplicated: Rule<Replication> = {
    ...redirect,
    act: (self, event, rng) =>
      redirect
        .act(self, event, rng)
        .filter(action => 'request' in action && !replicaFor(self, requestOf(self, action.request))),
  }
  const replication: Mission<Replication> = {
    ...base,
    protocol: {
      ...base.protocol,
      initialState(node) {
        const { disk, memory } = base.protocol.initialState(node)
        return { disk: { ...disk, followers: {}, replicas: {} }, memory }
      },
      messages: {
        ...base.protocol.messages,
        replica: {
          label: 'replica',
          family: 'order',
          subject: ({ shard, version }) => `${shard.shardId} ${version}`,
        },
        applied: {
          label: 'applied',
          family: 'answer',
          subject: ({ shardId, version }) => `${shardId} ${version}`,
        },
      },
      actions: { ...base.protocol.actions, ...actions },
      timers: self => ({
        ...base.protocol.timers(self),
        service: servableRequests(self).length === 0 ? null : self.memory.nextServiceAtMs,
      }),
      rules: {
        ...Object.fromEntries(Object.entries(rules).map(([id, definition]) => [id, { ...definition, sentence: '' }])),
        redirect: redirectUnlessReplicated,
        'send-offer': inherited('send-offer'),
        'gossip-map': inherited('gossip-map'),
      },
    },
  }
  return replication as unknown as Mission
}
