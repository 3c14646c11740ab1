import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import { formatSeconds } from '../../../invariants/common/format.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { FactNo, NodeId, RequestId, SimMs } from '../../../sim/model/types.ts'
import type { Reply } from '../types.ts'
import { noteAnswer } from './answered.ts'
import type { Answered } from './answered.ts'

interface State {
  answered: Answered
  /** The last question for the balance of each customer, with what had been answered by then. */
  questions: { [client: string]: { request: RequestId; fact: FactNo; atMs: SimMs; answered: Answered } }
}

/** At a node that is paused a question began when it was asked, not when it was taken up. */
function noteQuestion(
  state: State,
  { customer: client, request, operation, n, atMs }: FactOf<'asked' | 'requested'>,
): void {
  if (operation.kind === 'balance' && state.questions[client]?.request !== request)
    state.questions[client] = { request, fact: n, atMs, answered: { ...state.answered } }
}

/** Whether an answer is a balance without a mark. */
export const isSure = (reply: Reply): reply is Extract<Reply, { kind: 'balance' }> =>
  reply.kind === 'balance' && reply.isSure

/**
 * A balance that is called sure counts every payment and deposit that was answered, anywhere, before it was asked for.
 * No node that is cut off can promise this and answer (Gilbert and Lynch, "Brewer's conjecture and the feasibility of
 * consistent, available, partition-tolerant web services", 2002). One that is marked "so far" promises nothing.
 */
export const freshOrMarked: Invariant<State> = {
  statement: 'A balance that is called sure counts every payment and deposit that was finished before the question.',
  severity: 'severe',
  concept: 'consistency',
  prevention: 'Say "sure" only when every peer has sent its lists since the question. If not, mark it "so far".',
  init: () => ({ answered: {}, questions: {} }),
  folds: {
    asked: noteQuestion,
    requested: noteQuestion,
    replied(state, fact, judge, cluster) {
      noteAnswer(state.answered, fact, ['paid', 'deposited'])
      const reply = fact.reply as Reply
      const question = state.questions[fact.customer]
      if (!isSure(reply) || question?.request !== fact.request) return
      for (const maker of cluster.nodes) {
        const made = question.answered[maker]
        if (made === undefined || made.entry <= (reply.counts[maker] ?? 0)) continue
        judge.reportViolation(fact.request, [made.fact, question.fact, fact.n], {
          node: fact.node,
          amount: reply.amount,
          askedMs: question.atMs,
          maker,
          madeMs: made.atMs,
        })
        return
      }
    },
  },
  coverage: exercisedByEach<NodeId>({ replied: ({ node, reply }) => (isSure(reply as Reply) ? node : null) }),
  sentence: v =>
    `${v['node']} was asked for the balance at ${formatSeconds(v['askedMs'])} and said "${v['amount']}, sure". It did not count money that ${v['maker']} had paid or taken at ${formatSeconds(v['madeMs'])}.`,
}
