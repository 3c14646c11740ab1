// Rules out the wrong moves that did not lead to a violation. A commit that is a little early often does no harm, so
// the causal past of a violation may hold many wrong moves.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from './protocol.ts'
import type { AnswerDetails, TrueTimeFactTypes, TrueTimeTypes } from './state.ts'

export type ReplyFact = FactOf<'replied', TrueTimeTypes>

/** Returns whether a reply passed this answer on to a client. */
const carriesAnswer = ({ reply }: ReplyFact, { key, timestamp, value }: AnswerDetails): boolean =>
  reply.kind === 'value' && reply.key === key && reply.timestamp === timestamp && reply.version.value === value

export function couldCause(
  { action, request }: FactOf<'acted', TrueTimeFactTypes>,
  { invariant, because }: FactOf<'violated'>,
  facts: readonly Fact<TrueTimeTypes>[],
  mistake: Mistake,
): boolean {
  const replies = because.map(n => facts[n]).filter(fact => fact?.kind === 'replied')
  const [earlier, later] = replies
  switch (action.kind) {
    case 'commit': {
      if (invariant === 'snapshot-read' || earlier === undefined || later === undefined) return false
      const { key, version } = earlier.reply
      // If the later request was a read that could see the write, the commit was not too early for it.
      const wasVisible =
        invariant === 'no-stale-read' && later.reply.kind === 'value' && later.reply.timestamp >= version.timestamp
      return action.key === key && action.timestamp === version.timestamp && !wasVisible
    }
    case 'assign':
      if (invariant === 'snapshot-read')
        return mistake.code !== 'lowTimestamp' && replies.some(reply => reply.request === request)
      return request === later?.request && action.latest > (earlier?.reply.version.timestamp ?? Infinity)
    case 'answer-client':
    case 'answer-peer':
      return invariant !== 'external-consistency' && replies.some(reply => carriesAnswer(reply, action))
    default:
      return false
  }
}

/** A reused timestamp may also be below `latest`, and only that can violate real-time order. */
export const harmfulMistake = (mistake: Mistake, { invariant }: FactOf<'violated'>): Mistake =>
  mistake.code === 'reusedTimestamp' && invariant !== 'snapshot-read' ? { ...mistake, code: 'lowTimestamp' } : mistake
