// What the clients of `crdt` complain about, and the clients of a round without a stage. Their schedule fits the
// mission's test plan, so that each partition has an add on one side and a later remove of the same item on the other.
// The side that removes always gets to decide about that add, whereas bots may merge it before the adding side hears
// of the remove. So the sides take turns.
//
// There are three kinds of client:
//   - A shopper adds an item, and then reads it at other replicas. A read finds that add missing, present, or removed.
//   - Each node has a reader, who reads the items in turn and so notices a wrong merge.
//   - One client performs the removes.
//
// A replica has nothing to decide about its own updates, so the shoppers' reads go where the merges leave a gap.

import { fail } from '../../sim/model/assert.ts'
import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import { LAP_MS } from '../../sim/model/plan.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { ScriptContext, ScriptedRequest, MissionWorkload } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { covers, isSameVector, tagName } from './or-set.ts'
import type { ItemState, Tag } from './or-set.ts'
import { GROCERIES } from './state.ts'
import type { CrdtTypes, Item, Operation, OwnAdd } from './state.ts'

type Context = ScriptContext<CrdtTypes>
type NextRequest = ScriptedRequest<CrdtTypes> | null

/** One side of every planned partition. */
export const SMALL_SIDE: readonly NodeId[] = ['A', 'B']

/** A node of the small side, or an index into the other nodes, whose order depends on the seed. */
type Place = 'A' | 'B' | number

/** A time within a lap, and a place. A client whose previous request ends later than that follows up at once. */
type Visit = { atMs: SimMs; place: Place }

const at = (seconds: number, place: Place): Visit => ({ atMs: 1_000 * seconds, place })

/** What each shopper does in one lap. No read is across a partition from an add that was made during it. */
const SHOPPERS: readonly { item: Item; add?: Visit; reads: readonly Visit[] }[] = [
  { item: 'eggs', add: at(2, 2), reads: [at(2, 'A'), at(18, 'B'), at(24, 0), at(36, 1)] },
  { item: 'milk', add: at(13, 0), reads: [at(13, 4), at(136, 'B')] },
  { item: 'bread', reads: [at(38, 'A')] },
  { item: 'bread', add: at(78, 'B'), reads: [at(78, 3), at(122, 0)] },
  { item: 'eggs', add: at(97, 1), reads: [at(97, 2), at(128, 2)] },
  { item: 'milk', add: at(116, 'A'), reads: [at(116, 'B')] },
  { item: 'eggs', add: at(133, 'B'), reads: [at(133, 'A')] },
  { item: 'bread', add: at(176, 'A'), reads: [at(176, 4), at(226, 'B')] },
  { item: 'eggs', add: at(202, 2), reads: [at(202, 'B'), at(236, 0)] },
  { item: 'bread', add: at(213, 1), reads: [at(213, 0), at(288, 'B')] },
  { item: 'milk', reads: [at(236, 'A')] },
  { item: 'milk', add: at(278, 'B'), reads: [] },
]

/** The removes of one lap. Those at 0:46, 2:29 and 4:06 are concurrent with an add. */
const REMOVES: readonly { item: Item; visit: Visit }[] = [
  { item: 'bread', visit: at(22, 'B') },
  { item: 'eggs', visit: at(32, 1) },
  { item: 'milk', visit: at(46, 'A') },
  { item: 'eggs', visit: at(108, 3) },
  { item: 'bread', visit: at(126, 2) },
  { item: 'milk', visit: at(149, 4) },
  { item: 'eggs', visit: at(190, 'B') },
  { item: 'milk', visit: at(222, 'B') },
  { item: 'eggs', visit: at(233, 0) },
  { item: 'bread', visit: at(246, 'A') },
]

/** Shorter than any message takes. */
const FOLLOW_UP_MS = 500
const READ_INTERVAL_MS = 15_000
/** In a start position, each node gets one shopper from this time on, so that the first card is about the milk. */
const HEAL_READS_FROM_MS = 45_000

/** Returns the entry of a schedule for a client's next request, with its time and node. The schedule repeats. */
function nextOf<Entry extends { visit: Visit }>(schedule: readonly Entry[], { n, nowMs, nodes, sharedRng }: Context) {
  const entry = schedule[(n - 1) % schedule.length] ?? fail('the schedule is empty')
  const { atMs, place } = entry.visit
  const others = nodes.filter(node => !SMALL_SIDE.includes(node))
  const first = sharedRng.between('first other', '', 0, others.length - 1)
  return {
    entry,
    atMs: Math.max(nowMs + FOLLOW_UP_MS, Math.floor((n - 1) / schedule.length) * LAP_MS + atMs),
    node: typeof place === 'string' ? place : (others[(first + place) % others.length] ?? fail('a side is empty')),
  }
}

/** Every client's first add was at B, before the round. */
export const FIRST_ADD: Tag = { origin: 'B', count: 1 }

/** Returns the shopper's latest acknowledged add. */
function ownAddOf({ previous }: Context, item: Item): OwnAdd {
  if (previous?.reply?.kind === 'added') return { item, tag: previous.reply.tag }
  if (previous?.operation.kind === 'add') return previous.operation.previous
  return { item, tag: previous?.operation.kind === 'read-own' ? previous.operation.tag : FIRST_ADD }
}

function nextOfShopper(context: Context, { item, add, reads }: (typeof SHOPPERS)[number]): NextRequest {
  const ownAdd = ownAddOf(context, item)
  const read: Operation = { kind: 'read-own', ...ownAdd }
  if (context.position !== undefined) {
    const { client, n, nodes } = context
    const node = nodes[client]
    return node === undefined || n > 1 ? null : { atMs: HEAL_READS_FROM_MS + 1_000 * client, node, operation: read }
  }
  const schedule: { visit: Visit; operation: Operation }[] = reads.map(visit => ({ visit, operation: read }))
  if (add !== undefined) schedule.unshift({ visit: add, operation: { kind: 'add', item, previous: ownAdd } })
  const { entry, atMs, node } = nextOf(schedule, context)
  return { atMs, node, operation: entry.operation }
}

function nextOfRemover(context: Context): NextRequest {
  if (context.position !== undefined) return null
  const { entry, atMs, node } = nextOf(REMOVES, context)
  return { atMs, node, operation: { kind: 'remove', item: entry.item } }
}

function nextOfReader({ client, n, nowMs, level, position, rng }: Context, home: NodeId): NextRequest {
  const intervalMs = READ_INTERVAL_MS * (handlesMessagesManually(level) ? 2 : 1)
  const item = position === 'last-seat' ? 'booking' : (GROCERIES[(client + n) % GROCERIES.length] ?? 'milk')
  const atMs = nowMs + (n === 1 ? rng.between('first read', '', 2_000, intervalMs) : intervalMs)
  return { atMs, node: home, operation: { kind: 'read', item } }
}

/** When each node's travellers ask for the seat in `last-seat`. The first at A and at C find it free. */
const BOOKINGS_AT_MS: { readonly [node: NodeId]: readonly SimMs[] } = {
  A: [4_000, 24_000, 62_000],
  B: [20_000, 56_000],
  C: [6_000, 26_000, 66_000],
  D: [22_000, 58_000],
  E: [24_000, 60_000],
}

function nextOfTraveller({ client, n, nodes }: Context): NextRequest {
  const home = nodes[client]
  const atMs = BOOKINGS_AT_MS[home ?? '']?.[n - 1]
  return home === undefined || atMs === undefined
    ? null
    : { atMs, node: home, operation: { kind: 'book', item: 'booking' } }
}

export const scheduledClients: StageClients<CrdtTypes> = {
  clientCount: nodes => SHOPPERS.length + nodes + 1,
  script(context) {
    const { client, nodes, position } = context
    const shopper = SHOPPERS[client]
    if (shopper !== undefined)
      return position === 'last-seat' ? nextOfTraveller(context) : nextOfShopper(context, shopper)
    const home = nodes[client - SHOPPERS.length]
    return home === undefined ? nextOfRemover(context) : nextOfReader(context, home)
  },
}

// Complaints

type Finished = FinishedRequest<CrdtTypes>
/** What a read contradicts: one of the client's own updates. */
type Finding = Pick<Anomaly, 'code' | 'invariant'> & { update: Finished; tag: Tag }

/** Checks a read that lacks the item against the client's latest add. */
function findMissingAdd(history: readonly Finished[], { seen }: ItemState): Finding | null {
  const update = history.findLast(({ reply }) => reply?.kind === 'added')
  if (update?.reply?.kind !== 'added') return null
  const { tag } = update.reply
  if (!covers(seen, tag)) return { code: 'addNotSeen', invariant: 'read-your-writes', update, tag }
  const mayBeRemoved = history.some(
    ({ operation, reply }) => operation.kind === 'remove' && (reply?.kind !== 'removed' || covers(reply.seen, tag)),
  )
  return 'isOwner' in update.operation && !mayBeRemoved ? { code: 'addLost', invariant: 'add-wins', update, tag } : null
}

/** Checks a read that shows the item against the client's latest remove. Another replica may merely be stale. */
function findRemovedTag(history: readonly Finished[], node: NodeId, tag: Tag, { seen }: ItemState): Finding | null {
  const update = history.findLast(({ reply }) => reply?.kind === 'removed')
  if (update?.reply?.kind !== 'removed' || !covers(update.reply.seen, tag)) return null
  const isCertain = update.node === node && isSameVector(seen, update.reply.seen)
  return { code: 'removeLost', invariant: isCertain ? 'add-wins' : null, update, tag }
}

function findAnomaly(history: readonly Finished[]): Anomaly<CrdtTypes> | null {
  const harmed = history.at(-1)
  if (harmed?.reply?.kind !== 'value') return null
  const { item, state } = harmed.reply
  const [shown] = state.tags
  const found =
    shown === undefined ? findMissingAdd(history, state) : findRemovedTag(history, harmed.node, shown, state)
  if (found === null) return null
  const { code, invariant, update, tag } = found
  const values = { item, tag: tagName(tag), origin: update.node, node: harmed.node }
  return { code, values, invariant, harmed, evidence: [update] }
}

export const workload: MissionWorkload<CrdtTypes> = {
  ...scheduledClients,
  deadlineMs: 30_000,
  detectsCrashes: true,
  findAnomaly,
  guarantee: { name: 'strong eventual consistency', invariants: ['add-wins', 'read-your-writes', 'convergence'] },
}
