// The clients of `truetime`. In each period, every key gets a write and the requests that put that write to the test:
// - The writer goes on to the next node half a second after its reply, which is where an early commit shows.
// - A racer reads the key just before or after the write arrives. If it sees the write, it checks at the next node.
// - An auditor reads the key half a period later, mostly at a timestamp in the past.

import type { HistorySpec, ScriptContext, ScriptedRequest, Workload } from '../../sim/model/mission.ts'
import type { Level, NodeId, SimMs } from '../../sim/model/types.ts'
import { approximateTime } from './clock.ts'
import { INITIAL_VERSIONS, keyOf, MASTER_COUNT, mastersAmong, ownersAmong } from './state.ts'
import type { TrueTimeTypes } from './state.ts'

type NextRequest = ScriptedRequest<TrueTimeTypes>

export const DEADLINE_MS = 40_000
const FOLLOW_UP_MS = 500
const FIRST_WRITE_MS = 5_000

/** Students who do more by hand get fewer requests. */
const periodMsOf = (level: Level): number => (level === 'L0' ? 70_000 : 58_000)

/** Each key has these clients. Two writers take turns, because a write and its follow-up can outlast a period. */
const PARTS = ['even-writer', 'odd-writer', 'racer', 'auditor'] as const

/** A client, and the key that it is about. */
interface Client extends ScriptContext<TrueTimeTypes> {
  owner: NodeId
  /** Returns the owner that is this many seats further on. */
  neighbour(this: void, seats: number): NodeId
  /** Returns when the key is written in a period. */
  writeAtMs(this: void, period: number): SimMs
}

/** Returns the first period, from -1, in which a request at `offsetMs` from the write is still to come. */
function nextPeriod({ nowMs, level, writeAtMs }: Client, offsetMs: number): number {
  let period = Math.floor(nowMs / periodMsOf(level)) - 2
  while (writeAtMs(period) + offsetMs <= nowMs) period++
  return period
}

const readThrough = (node: NodeId, { owner }: Client, atMs: SimMs): NextRequest => ({
  atMs,
  node,
  operation: { kind: 'read', key: keyOf(owner) },
})

const writeAt = (node: NodeId, value: number, atMs: SimMs): NextRequest => ({
  atMs,
  node,
  operation: { kind: 'write', key: keyOf(node), value },
})

/** The key's own writers use the odd values, and the follow-ups from the previous node the even ones. */
function nextForWriter(client: Client, parity: number): NextRequest {
  const { previous, owner, neighbour, nowMs, rng, n, position } = client
  if (previous?.operation.kind === 'write' && previous.node === owner && previous.reply !== null) {
    // A start position is short, so there every write has a follow-up.
    const percent = rng.between('follow-up', String(n), 1, position === undefined ? 100 : 70)
    // Writes are more frequent at a node without a time master, where a low timestamp is furthest from true time.
    const isCutOff = !client.reachableFrom(neighbour(1)).some(node => mastersAmong(client.nodes).includes(node))
    // The first follow-ups at A and B are writes: A is the seat of solo play, and B's own write comes last in a period.
    const isFirst = n === 2 && [owner, neighbour(1)].includes(client.nodes[0] ?? '')
    if (isFirst || percent <= (isCutOff ? 50 : 20))
      return writeAt(neighbour(1), previous.operation.value + 1, nowMs + FOLLOW_UP_MS)
    if (percent <= 70) return readThrough(neighbour(1), client, nowMs + FOLLOW_UP_MS)
  }
  const first = Math.max(0, nextPeriod(client, 0))
  const period = first % 2 === parity ? first : first + 1
  return writeAt(owner, INITIAL_VERSIONS[1].value + 1 + 2 * period, client.writeAtMs(period))
}

/** How long before a write the racer's earliest read begins. */
const RACER_LEAD_MS = 1_000
/** A version is new to a read if its timestamp is at most this many seconds lower. */
const NEW_WRITE_AGE_MAX = 4

function nextForRacer(client: Client): NextRequest {
  const { previous, owner, neighbour, nowMs, rng, n } = client
  const draw = (purpose: string, min: number, max: number): number => rng.between(purpose, String(n), min, max)
  const reply = previous?.node === owner ? previous.reply : null
  const hasSeenNewWrite = reply?.kind === 'value' && reply.timestamp - reply.version.timestamp <= NEW_WRITE_AGE_MAX
  if (hasSeenNewWrite && draw('again', 1, 100) <= 70) return readThrough(neighbour(1), client, nowMs + FOLLOW_UP_MS)
  const period = Math.max(0, nextPeriod(client, -RACER_LEAD_MS))
  const atMs = client.writeAtMs(period)
  // At A the first read follows the write, so that the first timestamp of solo play is the usual one, `latest`.
  const percent = n === 1 && owner === client.nodes[0] ? 100 : draw('race', 1, 100)
  if (percent <= 45) return readThrough(owner, client, atMs - 100)
  if (percent <= 75) return readThrough(neighbour(-1), client, atMs + draw('offset', -RACER_LEAD_MS, 4_000))
  return readThrough(owner, client, atMs + draw('lag', 200, 2_000))
}

function nextForAuditor(client: Client): NextRequest {
  const { owner, neighbour, level, rng, n } = client
  // A's write is the round's first, so no requests about earlier writes fill the time after it.
  if (n === 1 && owner === client.nodes[0]) {
    const timestamp = approximateTime(client.writeAtMs(0)) + rng.between('age', String(n), 0, 8)
    const atMs = client.writeAtMs(0) + Math.floor(0.3 * periodMsOf(level))
    return { atMs, node: owner, operation: { kind: 'read-at', key: keyOf(owner), timestamp } }
  }
  const offsetMs = Math.floor(0.6 * periodMsOf(level))
  const atMs = client.writeAtMs(nextPeriod(client, offsetMs)) + offsetMs
  if (rng.between('current', String(n), 1, 100) <= 25) return readThrough(neighbour(-1), client, atMs)
  const timestamp = approximateTime(atMs) - rng.between('age', String(n), 22, 42)
  return { atMs, node: owner, operation: { kind: 'read-at', key: keyOf(owner), timestamp } }
}

function script(context: ScriptContext<TrueTimeTypes>): NextRequest {
  const owners = ownersAmong(context.nodes)
  const seat = context.client % owners.length
  const neighbour = (seats: number): NodeId => owners.at((seat + seats) % owners.length) ?? ''
  // The keys take turns in reverse seat order, so that a follow-up reaches a node that has finished its own write.
  const turn = (owners.length - seat) % owners.length
  const writeAtMs = (period: number): SimMs =>
    FIRST_WRITE_MS +
    Math.floor((period + turn / owners.length) * periodMsOf(context.level)) +
    context.sharedRng.between('write', `${seat} ${period}`, 0, 3_000)
  const client = { ...context, owner: neighbour(0), neighbour, writeAtMs }
  const part = PARTS[Math.floor(context.client / owners.length)]
  if (part === 'racer') return nextForRacer(client)
  return part === 'auditor' ? nextForAuditor(client) : nextForWriter(client, part === 'even-writer' ? 0 : 1)
}

/** Models each key as a register. A read at a timestamp of the client's choice asks for an old value on purpose. */
const historySpec: HistorySpec<TrueTimeTypes> = {
  model: 'register',
  init: INITIAL_VERSIONS[1].value,
  includes: operation => operation.kind !== 'read-at',
  call: operation =>
    operation.kind === 'write'
      ? { f: 'write', key: operation.key, arg: operation.value }
      : { f: 'read', key: operation.key, arg: null },
  response: (_operation, reply) => ({ status: 'ok', result: reply.kind === 'value' ? reply.version.value : undefined }),
}

export const workload: Workload<TrueTimeTypes> = {
  clientCount: nodes => PARTS.length * (nodes - MASTER_COUNT),
  script,
  deadlineMs: DEADLINE_MS,
  detectsCrashes: true,
  history: historySpec,
  guarantee: 'linearizable',
}
