// The clients of the mission: two chat users, and one bank client for each node.

import type { HistorySpec, Workload, Rng } from '../../sim/model/mission.ts'
import type { Json } from '../../sim/model/types.ts'
import type { CapTypes, Operation, Post, Reply } from './state.ts'

const CHAT_CLIENTS = 2
/** The text catalogues have this many conversations, each of `THREAD_LENGTH` posts. */
const TOPICS = 5
const THREAD_LENGTH = 4

type LastRead = Pick<Post, 'id' | 'thread' | 'topic' | 'depth'>

/**
 * Returns what a client remembers from a reply for its next request (its session): the cash that a bank client holds,
 * or the last post that a chat client read, as a tuple.
 */
function sessionFrom(reply: Reply): Json | null {
  switch (reply.kind) {
    case 'paid':
      return reply.amount
    case 'deposited':
      return 0
    case 'thread': {
      const post = reply.posts.at(-1)
      return post === undefined ? [] : [post.id, post.thread, post.topic, post.depth]
    }
    default:
      return null
  }
}

function parseLastRead(session: Json | null): LastRead | null {
  if (!Array.isArray(session) || session.length === 0) return null
  const [id, thread, topic, depth] = session
  return { id: String(id), thread: String(thread), topic: Number(topic), depth: Number(depth) }
}

/** Alternates reads and posts. A post replies to the last one read, possibly at a node that lacks it. */
function chatOperation(author: number, n: number, rng: Rng, parent: LastRead | null): Operation {
  if ((author + n) % 2 === 0) return { kind: 'read' }
  const id = `${author + 1}-${n}`
  return {
    kind: 'post',
    post:
      parent === null || parent.depth + 1 === THREAD_LENGTH
        ? { id, author, parent: null, thread: id, topic: rng.between('topic', id, 0, TOPICS - 1), depth: 0 }
        : { id, author, parent: parent.id, thread: parent.thread, topic: parent.topic, depth: parent.depth + 1 },
  }
}

/**
 * Reads the balance once in three requests, and otherwise withdraws money and deposits it again at another node. The
 * balance therefore stays level in a round of any length, while the shares drift away from where they are needed.
 */
function bankOperation(client: number, n: number, rng: Rng, cash: number): Operation {
  if (n % 3 === rng.between('balance', `${client} ${Math.floor(n / 3)}`, 0, 2)) return { kind: 'balance' }
  return cash > 0
    ? { kind: 'deposit', amount: cash }
    : { kind: 'withdraw', amount: 5 * rng.between('amount', `${client} ${n}`, 2, 7) }
}

/**
 * Models the account as a counter of its net change since the start of the round, because the opening balance depends
 * on the size of the cluster. A balance marked as possibly stale has no result, so it matches any state. The chat is
 * not part of the history: it promises only causal order, which `reply-after-parent` checks.
 */
const history: HistorySpec<CapTypes> = {
  model: 'counter',
  init: 0,
  includes: ({ kind }) => kind !== 'post' && kind !== 'read',
  call: operation =>
    'amount' in operation
      ? { f: operation.kind === 'deposit' ? 'increment' : 'decrement', key: null, arg: operation.amount }
      : { f: 'read', key: null, arg: null },
  response: (_operation, reply) => ({
    status: reply.kind === 'refused' ? 'fail' : 'ok',
    result: reply.kind === 'balance' && reply.isConsistent ? reply.netChange : undefined,
  }),
}

export const workload: Workload<CapTypes> = {
  clientCount: nodes => CHAT_CLIENTS + nodes,
  thinkTimeMs: level => (level === 'L0' ? [14_000, 22_000] : [10_000, 16_000]),
  deadlineMs: 30_000,
  operation: (client, n, rng, session) =>
    client < CHAT_CLIENTS
      ? chatOperation(client, n, rng, parseLastRead(session))
      : bankOperation(client, n, rng, typeof session === 'number' ? session : 0),
  sessionFrom,
  history,
  guarantee: 'linearizable',
  outcome: ({ kind }) => (kind === 'refused' ? 'refused' : 'served'),
}
