import type { Rng, Workload } from '../../sim/model/mission.ts'
import { DEPTHS, TOPICS } from './chat.ts'
import type { Cap, Operation, Post } from './types.ts'

/** The first customers chat; all others go to the bank. */
const CHATTERS = 2

/** What a customer has from its last answer: cash that it will bring back, or the last post that it read. */
type Carried = { cash?: number; read?: Post | null }

/** Reads and writes in turn. A post answers what was read, maybe at a node that has not heard of that. */
function atTheChat(author: number, n: number, rng: Rng, { read = null }: Carried): Operation {
  if ((author + n) % 2 === 0) return { kind: 'read' }
  const id = `${author + 1}-${n}`
  return {
    kind: 'post',
    post:
      read === null || read.depth + 1 === DEPTHS
        ? { id, author, parent: null, thread: id, topic: rng.between('topic', id, 0, TOPICS - 1), depth: 0 }
        : { id, author, parent: read.id, thread: read.thread, topic: read.topic, depth: read.depth + 1 },
  }
}

/**
 * One visit in three asks for the balance. What was withdrawn is brought back, to another node: the account neither
 * runs dry nor grows, however long a round is, and its parts are never where they are needed.
 */
function atTheBank(client: number, n: number, rng: Rng, { cash = 0 }: Carried): Operation {
  if (n % 3 === rng.between('balance', `${client} ${Math.floor(n / 3)}`, 0, 2)) return { kind: 'balance' }
  return cash > 0
    ? { kind: 'deposit', amount: cash }
    : { kind: 'withdraw', amount: 5 * rng.between('amount', `${client} ${n}`, 2, 7) }
}

export const workload: Workload<Cap> = {
  clientCount: nodes => CHATTERS + nodes,
  thinkTimeMs: level => (level === 'L0' ? [14_000, 22_000] : [10_000, 16_000]),
  deadlineMs: 30_000,
  operation: (client, n, rng, carried) =>
    (client < CHATTERS ? atTheChat : atTheBank)(client, n, rng, (carried ?? {}) as Carried),
  sessionFrom(reply) {
    switch (reply.kind) {
      case 'paid':
        return { cash: reply.amount }
      case 'deposited':
        return { cash: 0 }
      case 'thread': {
        const last = reply.posts.at(-1)
        return { read: last === undefined ? null : { ...last } }
      }
      default:
        return null
    }
  },
}
