import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import { formatSeconds } from '../../../invariants/common/format.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId, RequestId, SimMs } from '../../../sim/model/types.ts'
import type { Reply } from '../types.ts'

/** A node that runs takes a post within so long, in ms. */
export const POST_WITHIN_MS = 20_000

const showsOrphan = (reply: Reply): boolean =>
  reply.kind === 'thread' &&
  reply.posts.some(({ parent }) => parent !== null && !reply.posts.some(({ id }) => id === parent))

/**
 * No reader sees a reply without the post that it answers. Unlike a sure balance, this can be kept on both sides of a
 * cut (Lloyd, Freedman, Kaminsky and Andersen, "Don't settle for eventual", 2011). Only a thread with a gap tries it.
 */
export const replyAfterParent: Invariant<object> = {
  statement: 'The chat never shows a reply without the post that it answers.',
  severity: 'severe',
  concept: 'causality',
  prevention: 'Hold a reply back until all posts above it have arrived.',
  init: () => ({}),
  folds: {
    replied(_state, { request, reply, node, n, atMs }, judge) {
      if (showsOrphan(reply as Reply)) judge.reportViolation(request, [n], { node, atMs })
    },
  },
  coverage: exercisedByEach<NodeId>({
    replied(fact) {
      const reply = fact.reply as Reply
      return reply.kind === 'thread' && (reply.held > 0 || showsOrphan(reply)) ? fact.node : null
    },
  }),
  sentence: v => `${v['node']} showed a reply at ${formatSeconds(v['atMs'])}, without the post that it answers.`,
}

interface Posting {
  waiting: { [request: RequestId]: { node: NodeId; fact: FactNo; atMs: SimMs } }
}

function excuse({ waiting }: Posting, { node }: { node: NodeId }): void {
  for (const [request, post] of Object.entries(waiting)) if (post.node === node) delete waiting[request]
}

/**
 * Availability as Gilbert and Lynch mean it, with a bound: a node that runs takes a post, whomever it can reach. A
 * refusal is no answer. A node that crashes or stands still is excused, and so is one whose customer leaves earlier.
 */
export const chatOpen: Invariant<Posting> = {
  statement: `A node that runs takes every post within ${formatSeconds(POST_WITHIN_MS)}, in a cut too.`,
  severity: 'liveness',
  concept: 'availability',
  prevention: 'Take a post at once and pass it on later. It needs no word from any peer.',
  init: () => ({ waiting: {} }),
  folds: {
    requested({ waiting }, { request, operation, node, n, atMs }, judge) {
      if (operation.kind !== 'post') return
      waiting[request] = { node, fact: n, atMs }
      judge.checkAt(atMs + POST_WITHIN_MS, request)
    },
    acted({ waiting }, { action, request }) {
      if (action.kind === 'post' && request !== null) delete waiting[request]
    },
    expired({ waiting }, { request }) {
      delete waiting[request]
    },
    crashed: excuse,
    paused: excuse,
  },
  onCheckDue({ waiting }, request, judge) {
    const post = waiting[request]
    delete waiting[request]
    if (post !== undefined) judge.reportViolation(request, [post.fact], { node: post.node, atMs: post.atMs })
  },
  coverage: exercisedByEach<NodeId>({ requested: ({ node, operation }) => (operation.kind === 'post' ? node : null) }),
  sentence: v =>
    `${v['node']} was given a post at ${formatSeconds(v['atMs'])}, and had not taken it ${formatSeconds(POST_WITHIN_MS)} later.`,
}
