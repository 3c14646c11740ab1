// A lock holder whose write arrives after its lease has ended, and the fencing token that stops it (Kleppmann, "How to
// do distributed locking", 2016). The mission's counter is the number of the last ticket sold.

import { texts as t } from '#text/puzzles/lease'
import { formatByKind } from '../../i18n/message.ts'
import { INITIAL_COUNT, driftMarginMs, parseRole } from '../../missions/lease/state.ts'
import type { LeaseTypes, Self } from '../../missions/lease/state.ts'
import type { NodeId, Roles, SimMs } from '../../sim/model/types.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { ScriptedRequest } from '../../sim/model/workload.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, PuzzleText, PuzzleTimer, ReplyCondition } from '../puzzle.ts'

const ROLES: Roles = { A: 'worker', B: 'lock', C: 'file', D: 'worker' }
const WORK_MS = 3_000
const CHECKS_LAST = { workMs: WORK_MS, sendMs: 0 }

const toneOf = (worker: NodeId) => (worker === 'A' ? 'active' : 'rival')

function describeWorker({ id, memory: { lease }, requests, timings }: Self): LaneState {
  if (lease === null) return { label: requests.length > 0 ? t.states.waiting : '', tone: 'idle' }
  if (lease.batch === null) return { label: t.states.reading, tone: toneOf(id) }
  return { label: timings.sendMs > 0 ? t.states.checked : t.states.working, tone: toneOf(id) }
}

const describeLock = ({ disk: { grant }, clockMs }: Self): LaneState =>
  grant?.releasedAtMs === null && clockMs < grant.grantedAtMs + grant.leaseMs + driftMarginMs(grant.leaseMs)
    ? { label: t.states.locked(grant), tone: toneOf(grant.node) }
    : { label: t.states.free, tone: 'idle' }

/** `fence` names the token against which the storage checks. Without it, tokens have no effect and are not drawn. */
function withStorage(rule: PuzzleText, fence?: 'lastWriteToken' | 'fence') {
  function describeStorage({ disk }: Self): LaneState {
    const { count, lastWriteToken, lastWriteByWorker } = disk
    const writer = Object.keys(lastWriteByWorker).find(node => lastWriteByWorker[node]?.token === lastWriteToken)
    const label = fence ? t.states.fenced({ count, token: disk[fence] }) : t.states.stored({ count })
    return { label, tone: writer === undefined ? 'idle' : toneOf(writer) }
  }
  const describe = { worker: describeWorker, lock: describeLock, file: describeStorage }
  const labels: PuzzleLabels<LeaseTypes> = {
    role: node => t.roles[parseRole(ROLES[node])],
    state: self => describe[parseRole(self.role)](self),
    message: body => formatByKind(fence ? { ...t.messages, ...t.fencedMessages } : t.messages, body),
    request: () => t.request,
    reply: reply => ('count' in reply ? t.reply(reply) : ''),
  }
  return {
    labels,
    rules: [t.rules.lock, t.rules.worker, t.rules.check, rule],
    legend: fence ? t.fencedLegend : t.legend,
  }
}

const leaseOf = (node: NodeId): PuzzleTimer<LeaseTypes> => ({
  node,
  label: t.timers.lease,
  read: ({ memory: { lease } }) => lease && { dueMs: lease.expiresAtMs, limitMs: lease.durationMs },
})

const lockTimeout: PuzzleTimer<LeaseTypes> = {
  node: 'B',
  label: t.timers.lock,
  read({ disk: { grant } }) {
    if (grant?.releasedAtMs !== null) return null
    const limitMs = grant.leaseMs + driftMarginMs(grant.leaseMs)
    return { dueMs: grant.grantedAtMs + limitMs, limitMs }
  },
}

const buyTicket = (atMs: SimMs, node: NodeId): ScriptedRequest<LeaseTypes> => ({
  atMs,
  node,
  operation: { kind: 'increment', dependencies: ['B', 'C'] },
})

function getsFirstTicket(client: number): ReplyCondition<LeaseTypes> {
  const count = INITIAL_COUNT + 1
  const text = t.condition({ client: client + 1, count })
  return {
    text,
    question: t.question({ client: client + 1 }),
    client,
    reply: { kind: 'incremented', count },
    label: t.reply({ count }),
  }
}

type Win = Evidence<LeaseTypes>

/** Finds the write of the earlier lease, which the storage accepted after the next holder had read the old number. */
function findStaleWrite(win: Win) {
  const accepted = win.sent('write-ack').map(({ body }) => body.token)
  const [stale, newer] = win
    .delivered('write')
    .filter(({ body }) => body.count === INITIAL_COUNT + 1 && accepted.includes(body.token))
    .toSorted((a, b) => a.body.token - b.body.token)
  if (stale === undefined || newer === undefined || stale.from === newer.from) return undefined
  const sent = win.sent('write').find(({ message }) => message === stale.message)
  const read = win.delivered('read').find(({ n, body }) => n < stale.n && body.token === newer.body.token)
  if (sent === undefined || read === undefined) return undefined
  const { memory, clockMs } = win.stateBefore(sent)
  const values = { worker: stale.from, token: stale.body.token, other: newer.from, otherToken: newer.body.token }
  return { sent, read, stale, newer, values, wasSentInLease: clockMs < (memory.lease?.expiresAtMs ?? 0) }
}

function explainEarlyCheck(win: Win): Explanation | undefined {
  const found = findStaleWrite(win)
  if (found === undefined || found.wasSentInLease) return undefined
  const { sent, values } = found
  const check = win.facts('acted', sent.node).findLast(({ n, action }) => n < sent.n && action.kind === 'write')
  const pause = check && win.facts('paused', sent.node).find(({ n }) => n > check.n && n < sent.n)
  return pause && { at: sent, flaw: t.rules.check, text: t.gcPause, values }
}

function explainLateArrival(win: Win): Explanation | undefined {
  const found = findStaleWrite(win)
  if (found === undefined || !found.wasSentInLease) return undefined
  return { at: found.stale, flaw: t.rules.noFence, text: t.slowWrite, values: found.values }
}

function explainUnfencedRead(win: Win): Explanation | undefined {
  const found = findStaleWrite(win)
  if (found === undefined || found.newer.n < found.stale.n) return undefined
  return { at: found.read, flaw: t.rules.fenceWrites, text: t.halfFence, values: found.values }
}

export const gcPause = defineSeries<LeaseTypes>({
  missionId: 'lease',
  setup: {
    ...withStorage(t.rules.noFence),
    nodes: 4,
    roles: ROLES,
    durationMs: 30_000,
    latenciesMs: [1_000, 1_500, 2_000],
    misconceptions: ['no-fence'],
    timings: { leaseMs: 12_000, workMs: 0, sendMs: WORK_MS, marginMs: 0, retryMs: NEVER_MS },
    requests: [buyTicket(1_000, 'A'), buyTicket(14_000, 'D')],
    tools: { pause: 16_000 },
    conditions: [getsFirstTicket(0), getsFirstTicket(1)],
    invariant: 'no-lost-update',
    timers: [leaseOf('A'), lockTimeout, leaseOf('D')],
  },
  puzzles: [
    { id: 'gc-pause', attack: ['pause A 8400'], explain: explainEarlyCheck, text: t.gcPause },
    {
      id: 'slow-write',
      timings: CHECKS_LAST,
      tools: { pause: 16_000, delay: 14_000 },
      attack: ['delay A>C write 1 101 #1'],
      explain: explainLateArrival,
      text: t.slowWrite,
    },
    {
      id: 'half-fence',
      ...withStorage(t.rules.fenceWrites, 'lastWriteToken'),
      // The second restores the check of writes, so that only reads go unchecked.
      misconceptions: ['no-fence', 'fence-writes-only'],
      timings: CHECKS_LAST,
      tools: { pause: 4_000, delay: 14_000 },
      stepMs: 2_000,
      attack: ['delay A>C write 1 101 #1', 'pause D 18400'],
      explain: explainUnfencedRead,
      text: t.halfFence,
    },
  ],
  // Each puzzle keeps its own time for the check of the lease, because the fence makes either safe.
  fix: withStorage(t.rules.fenceAll, 'fence'),
  ending: t.ending,
  source: {
    title: 'etcd issue 11457: Document that locks aren’t really locks',
    url: 'https://github.com/etcd-io/etcd/issues/11457',
  },
})
