import type { DebriefWords } from './words/hindsight-en.ts'
import type { Entry, LogicalClocks, Relation, Stamp } from './types.ts'
import type { DebriefSpec, DecisionReview, GlobalState } from '../../sim/model/view/screen.ts'
import { applied, broughtBy, entryOf, isReady, nextStamp, pairOf } from './state.ts'
import { isDeepEqual } from '../../sim/engine/disk.ts'
import { rightAnswer } from './actions.ts'
import { messageOf, requestOf } from '../usual/in-hand.ts'
import { formatLogicalTimestamp } from '../../sim/model/fields.ts'

/** How many operations there are: each is in the book of its maker. */
const madeByAll = ({ nodes }: GlobalState<LogicalClocks>): number =>
  nodes.reduce((sum, { self }, seat) => sum + (applied(self)[seat] ?? 0), 0)

/** Two operations, that one first of which a relation says that it happened before. */
export const inOrderOf = ([one, other]: [Entry, Entry], relation: Relation): [Entry, Entry] =>
  relation === 'after' ? [other, one] : [one, other]

/** What a node believed and did, beside what was the case. */
export const debriefIn = ({ did, was, believed }: DebriefWords): DebriefSpec<LogicalClocks> => ({
  review(self, action, truth) {
    /** What is said of a stamp that was miscounted by hand; null for a right one. */
    const miscounted = (stamp: readonly number[], told: Stamp | null): Omit<DecisionReview, 'knowledge'> | null => {
      const right = nextStamp(self, told)
      return isDeepEqual(stamp, right)
        ? null
        : { actual: was.rightStamp(formatLogicalTimestamp(right)), suitedActual: false, weight: 1 }
    }
    if (action.kind === 'stamp') {
      const brought = broughtBy(requestOf(self, action.request).operation)
      const unseen = madeByAll(truth) - self.disk.log.length
      return {
        knowledge: did.stamp(action.stamp[0] ?? 0),
        ...(miscounted(action.stamp, brought?.stamp ?? null) ?? {
          actual: was.unseen(unseen),
          suitedActual: true,
          weight: Math.min(9, 1 + unseen),
        }),
      }
    }
    if (action.kind === 'apply') {
      const { body } = messageOf(self, action.letter)
      if (body.kind !== 'op') return null
      const suitedActual = isReady(self, body.entry)
      return {
        knowledge: did.apply(body.entry.name, action.stamp[0] ?? 0),
        ...(miscounted(action.stamp, body.entry.stamp) ?? {
          actual: suitedActual ? was.ready : was.early,
          suitedActual,
          weight: 1,
        }),
      }
    }
    const pair = pairOf(self)
    if (action.kind !== 'answer' || pair === null) return null
    const right = rightAnswer(self)
    const [early, late] = inOrderOf(pair, right)
    const [first, second] = inOrderOf(pair, action.relation)
    return {
      knowledge: did[action.relation === 'concurrent' ? 'concurrent' : 'before'](first.name, second.name),
      actual:
        right === 'concurrent'
          ? was.neither(first.stamp[0], second.stamp[0])
          : was.knew(late.node, early.name, late.name),
      suitedActual: action.relation === right,
      weight: right === 'concurrent' ? 8 : 5,
    }
  },
  surprise(self, truth) {
    const known = self.disk.log.length
    const all = madeByAll(truth)
    return all - known < 2
      ? null
      : {
          headline: [believed.book(known), was.all(all)],
          weight: Math.min(70, 12 * (all - known)) + Math.min(20, all - known),
        }
  },
  peer(self, peer) {
    const count = peer.disk.log.filter(({ name }) => entryOf(self, name) === undefined).length
    return { actual: was.holds(count), differs: count > 0 }
  },
})
