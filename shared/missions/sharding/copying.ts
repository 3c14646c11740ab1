import { fail } from '../../sim/model/assert.ts'
import type { ActionSpec, Rule, Mission } from '../../sim/model/mission.ts'
import type { NodeEvent, NodeId, PendingRequest, Self as AnySelf } from '../../sim/model/types.ts'
import { answer } from './actions/desk.ts'
import { requestOf } from '../usual/in-hand.ts'
import { byHeat, lineOf, noteClient, takers } from './load.ts'
import { shouldGive } from './rules.ts'
import { heldOf, rangeOf, timeOf } from './state.ts'
import type { Operation, Range, Shard, Sharding } from './types.ts'

/**
 * The other design, for the fork after a round: no range ever moves. Where the mission's rules would give one away, its
 * owner copies the hottest one to that peer, and sends reads there while its own desk has a line. It is asynchronous
 * replication from a leader (Kleppmann, 2017, chapter 5): the owner answers a write at once and sends it on, where it
 * takes the time of a second desk. Only bots play this, so its actions have no keys and no words.
 */

/** `version`: how many writes the owner had done to the range since it began to copy it. */
interface Replica {
  shard: Shard
  version: number
}
interface Follower {
  peer: NodeId
  version: number
  /** The version that the peer said it has; null before its first word. */
  confirmed: number | null
}

type Own =
  | { kind: 'copy'; range: Range; to: NodeId }
  | { kind: 'resend' }
  | { kind: 'apply' | 'note'; letter: number }
  | { kind: 'serve' | 'divert'; request: number }

interface Copying extends Omit<Sharding, 'disk' | 'message' | 'action'> {
  disk: Sharding['disk'] & { followers: { [range: Range]: Follower }; replicas: { [range: Range]: Replica } }
  message: Sharding['message'] | ({ kind: 'replica' } & Replica) | { kind: 'applied'; range: Range; version: number }
  action: Own
}
type Self = AnySelf<Copying>
type Client = PendingRequest<Operation>
type Perform<K extends Own['kind']> = ActionSpec<Copying, Own & { kind: K }>['perform']

/** The copy from which a read can be answered here. */
const replicaFor = ({ disk }: Self, { operation }: Client): Shard | undefined =>
  operation.kind === 'read' ? disk.replicas[rangeOf(operation)]?.shard : undefined
const shardFor = (self: Self, client: Client): Shard | undefined =>
  heldOf(self, rangeOf(client.operation)) ?? replicaFor(self, client)
const waiting = (self: Self): Client[] => self.requests.filter(one => shardFor(self, one) !== undefined)
const uncopied = (self: Self): Range | undefined => byHeat(self).find(range => self.disk.followers[range] === undefined)

/** The peer that can take a read off the owner. */
function followerFor({ disk }: Self, { operation }: Client): NodeId | null {
  const follower = disk.followers[rangeOf(operation)]
  return operation.kind === 'read' && follower !== undefined && follower.confirmed !== null ? follower.peer : null
}

function sendReplica(self: Self, range: Range, out: Parameters<Perform<'resend'>>[2]): void {
  const follower = self.disk.followers[range]
  const shard = heldOf(self, range)
  if (follower === undefined || shard === undefined) return
  out.send(follower.peer, {
    kind: 'replica',
    shard: { ...shard, values: { ...shard.values } },
    version: follower.version,
  })
}

const verbs: { [K in Own['kind']]: Perform<K> } = {
  copy(self, { range, to }, out) {
    self.disk.followers[range] = { peer: to, version: 0, confirmed: null }
    self.memory.crowdedAtMs = null
    delete self.memory.offeredAtMs[to]
    out.sync()
    sendReplica(self, range, out)
  },
  resend(self, _action, out) {
    for (const [range, { version, confirmed }] of Object.entries(self.disk.followers))
      if (confirmed !== version) sendReplica(self, Number(range), out)
  },
  apply(self, { letter: message }, out) {
    const { from, body } = self.inbox.find(({ n }) => n === message) ?? fail('no such letter')
    if (body.kind !== 'replica') return
    const { disk, memory, clockMs } = self
    const { shard, version } = body
    const writes = version - (disk.replicas[shard.range]?.version ?? version)
    if (writes < 0) return
    disk.replicas[shard.range] = { shard, version }
    memory.deskFreeAtMs = Math.max(memory.deskFreeAtMs, clockMs) + writes * timeOf(self, 'deskMs')
    memory.busyAtMs = clockMs
    out.sync()
    out.send(from, { kind: 'applied', range: shard.range, version })
  },
  note({ inbox, disk }, { letter }) {
    const message = inbox.find(({ n }) => n === letter)?.body
    const follower = message?.kind === 'applied' ? disk.followers[message.range] : undefined
    if (message?.kind === 'applied' && follower !== undefined)
      follower.confirmed = Math.max(follower.confirmed ?? 0, message.version)
  },
  serve(self, { request }, out) {
    const client = requestOf(self, request)
    const shard = shardFor(self, client) ?? fail('no such range here')
    const follower = client.operation.kind === 'write' ? self.disk.followers[shard.range] : undefined
    if (follower !== undefined) follower.version++
    answer(self, client, shard, out)
    if (follower !== undefined) sendReplica(self, shard.range, out)
  },
  divert(self, { request }, out) {
    const client = requestOf(self, request)
    const to = followerFor(self, client) ?? fail('no copy to read from')
    noteClient(self, rangeOf(client.operation), to)
    out.redirect(client, to)
  },
}

const rule = (on: Rule<Copying>['on'], act: (self: Self, event: NodeEvent<Copying>) => Own[]): Rule<Copying> => ({
  on,
  category: 'routine',
  sentence: '',
  when: () => true,
  act,
})

const rules = {
  apply: rule(['message replica'], (_self, event) =>
    event.on === 'message' ? [{ kind: 'apply', letter: event.message.n }] : [],
  ),
  note: rule(['message applied'], (_self, event) =>
    event.on === 'message' ? [{ kind: 'note', letter: event.message.n }] : [],
  ),
  divert: rule(['request'], (self, event) =>
    event.on === 'request' && lineOf(self).length > 1 && followerFor(self, event.request) !== null
      ? [{ kind: 'divert', request: event.request.n }]
      : [],
  ),
  serve: rule(['request', 'timer desk'], self => {
    const [first] = waiting(self)
    return first !== undefined && self.clockMs >= self.memory.deskFreeAtMs ? [{ kind: 'serve', request: first.n }] : []
  }),
  copy: rule(['timer surplus'], self => {
    const [range, to] = [uncopied(self), takers(self)[0]]
    return range !== undefined && to !== undefined && shouldGive(self) ? [{ kind: 'copy', range, to }] : []
  }),
  resend: rule(['timer tell'], ({ disk }) => (Object.keys(disk.followers).length > 0 ? [{ kind: 'resend' }] : [])),
}

/** The mission with copies instead of moves. Desks, customers, maps, offers of help and claims are as they were. */
export function withCopies(sharding: Mission<Sharding>): Mission {
  // Whatever reads a node of the mission can read one of this design, which only has more.
  const base = sharding as unknown as Mission<Copying>
  const { redirect, volunteer, offer, tell } = base.rules
  if (!redirect || !volunteer || !offer || !tell) return fail('a rule that both designs share is missing')
  const sendOn: Rule<Copying> = {
    ...redirect,
    act: (self, event, rng) =>
      redirect.act(self, event, rng).filter(one => 'request' in one && !replicaFor(self, requestOf(self, one.request))),
  }
  const keyless = Object.entries(verbs).map(([kind, perform]) => [
    kind,
    { fields: {}, label: () => kind, offered: () => false, perform },
  ])
  const copying: Mission<Copying> = {
    ...base,
    initialState(...given) {
      const { disk, memory } = base.initialState(...given)
      return { disk: { ...disk, followers: {}, replicas: {} }, memory }
    },
    messages: {
      ...base.messages,
      replica: { glyph: 'R', family: 'order', name: 'REPLICA', subject: one => `${one.shard.range} ${one.version}` },
      applied: { glyph: 'P', family: 'answer', name: 'APPLIED', subject: one => `${one.range} ${one.version}` },
    },
    actions: { ...base.actions, ...Object.fromEntries(keyless) },
    timers: self => ({ ...base.timers(self), desk: waiting(self).length === 0 ? null : self.memory.deskFreeAtMs }),
    rules: { ...rules, redirect: sendOn, volunteer, offer, tell },
  }
  return copying as unknown as Mission
}
