// The invariants of the shopping list. They judge a replica by the updates that have reached it, which two vectors
// record independently of any verdict: `seen` for the adds, and `observedByRemoves` for the removes.

import { exercisedByActions, sortWitness } from '../../invariants/common/extractors.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import { partitionPoint } from '../../util/collections.ts'
import { defineInvariant } from '../kit/checks.ts'
import { indexFacts } from '../kit/fact-index.ts'
import { covers, haveSameTags, includesTag, isSameVector, latestAdds, tagName } from './or-set.ts'
import type { ItemState, Tag } from './or-set.ts'
import { itemsOf, stateOf } from './state.ts'
import type { CrdtFactTypes, CrdtTypes, Disk, Item, OwnAdd } from './state.ts'

/** Returns an add that has reached a replica and that no remove there had observed, if there is one. */
export const findSurvivingAdd = ({ seen, observedByRemoves }: ItemState): Tag | undefined =>
  latestAdds(seen).findLast(tag => !covers(observedByRemoves, tag))

/**
 * A read shows an item exactly if the replica has received an add that no received remove had observed. This is the
 * specification of the OR-Set in Burckhardt et al., "Replicated Data Types: Specification, Verification, Optimality",
 * 2014.
 */
const addWins = defineInvariant<object, CrdtTypes>({
  severity: 'severe',
  init: () => ({}),
  folds: {
    replied(_state, { reply, node, n }, checker) {
      if (reply.kind !== 'value') return
      const [shown] = reply.state.tags
      const surviving = findSurvivingAdd(reply.state)
      const tag = shown ?? surviving
      if (tag === undefined || (shown !== undefined && surviving !== undefined)) return
      const values = { node, item: reply.item, tag: tagName(tag), isLost: shown === undefined }
      checker.reportViolation(Object.values(values).join(' '), [n], values)
    },
  },
  coverage: exercisedByActions<CrdtTypes>('decide'),
})

/** A client does not find an item missing merely because its own latest add has not reached the replica. */
const readYourWrites = defineInvariant<{ [client: string]: OwnAdd & { origin: NodeId; fact: FactNo } }, CrdtTypes>({
  severity: 'severe',
  init: () => ({}),
  folds: {
    replied(latest, { reply, client, node, n }, checker) {
      if (reply.kind === 'added') latest[client] = { item: reply.item, tag: reply.tag, origin: node, fact: n }
      const own = latest[client]
      if (reply.kind !== 'value' || own?.item !== reply.item) return
      if (reply.state.tags.length > 0 || covers(reply.state.seen, own.tag)) return
      const values = { node, client: client + 1, item: own.item, tag: tagName(own.tag), origin: own.origin }
      checker.reportViolation(`${node} ${own.item} ${values.tag}`, [own.fact, n], values)
    },
  },
  coverage: exercisedByActions<CrdtTypes>('answer'),
})

const haveSameUpdates = (a: ItemState, b: ItemState): boolean =>
  isSameVector(a.seen, b.seen) && isSameVector(a.observedByRemoves, b.observedByRemoves)

/** Replicas that have received the same updates hold the same tags: strong convergence (Shapiro et al., 2011). */
const convergence = defineInvariant<{ [node: NodeId]: { disk: Disk; fact: FactNo } }, CrdtTypes>({
  severity: 'minor',
  init: () => ({}),
  folds: {
    stored(replicas, { disk, node, n }, checker, { nodes }) {
      replicas[node] = { disk, fact: n }
      for (const item of itemsOf(disk))
        for (const peer of nodes) {
          const replica = replicas[peer]
          if (replica === undefined) continue
          const own = stateOf(disk, item)
          const other = stateOf(replica.disk, item)
          if (haveSameTags(own, other) || !haveSameUpdates(own, other)) continue
          const onlyOwn = own.tags.find(tag => !includesTag(other.tags, tag))
          const tag = onlyOwn ?? other.tags.find(candidate => !includesTag(own.tags, candidate))
          if (tag === undefined) continue
          const [holder, lacking] = onlyOwn === undefined ? [peer, node] : [node, peer]
          const values = { item, tag: tagName(tag), holder, lacking }
          checker.reportViolation(`${item} ${values.tag}`, sortWitness(replica.fact, n), values)
        }
    },
  },
  coverage: exercisedByActions<CrdtTypes>('decide'),
})

/**
 * The last seat is sold once. No merge can ensure this, because two states that each satisfy it can merge into one that
 * does not (Bailis et al., "Coordination Avoidance in Database Systems", 2014). A sale is therefore charged to a
 * decision only if the seller had seen an earlier booking.
 */
const oneBooking = defineInvariant<{ sales: { tag: Tag; fact: FactNo }[] }, CrdtTypes>({
  position: 'last-seat',
  severity: 'severe',
  init: () => ({ sales: [] }),
  folds: {
    replied({ sales }, { reply, node, n }, checker) {
      if (reply.kind !== 'booked') return
      const known = sales.find(({ tag }) => covers(reply.seen, tag))
      const earlier = known ?? sales[0]
      sales.push({ tag: reply.tag, fact: n })
      if (earlier === undefined) return
      const assumption = known === undefined ? 'no-coordination' : null
      checker.reportViolation(tagName(reply.tag), [earlier.fact, n], { node, first: earlier.tag.origin, assumption })
    },
  },
  coverage: exercisedByActions<CrdtTypes>('sell'),
})

/** The instructor view lists the invariants in this order. */
export const invariants = {
  'add-wins': addWins,
  'read-your-writes': readYourWrites,
  convergence,
  'one-booking': oneBooking,
}

const statesSent = indexFacts<Fact<CrdtTypes>>(fact => (fact.kind === 'sent' ? `${fact.node} ${fact.body.item}` : null))

/** Returns the first state that was sent after seeing an add. A node never forgets an add that it has sent. */
function findAnnouncement(facts: readonly Fact<CrdtTypes>[], item: Item, add: Tag): Fact<CrdtTypes> | undefined {
  const firsts = NODE_IDS.flatMap(node => {
    const sent = statesSent(facts, `${node} ${item}`)
    return sent[partitionPoint(sent, fact => fact.kind === 'sent' && !covers(fact.body.state.seen, add))] ?? []
  })
  return firsts.toSorted((a, b) => a.n - b.n)[0]
}

/** Returns whether one of the adds in `seen` had seen a tag when it was made, and so replaced it. */
const isReplaced = (facts: readonly Fact<CrdtTypes>[], { item, tag }: OwnAdd, seen: ItemState['seen']): boolean =>
  latestAdds(seen).some(later => {
    if (later.origin === tag.origin) return later.count > tag.count
    const announcement = findAnnouncement(facts, item, later)
    if (announcement?.kind !== 'sent') return false
    const { state } = announcement.body
    return includesTag(state.tags, later) && !includesTag(state.tags, tag) && covers(state.seen, tag)
  })

/** Returns whether a wrong move concerns the item of a violation, and errs in the same direction. */
export function couldCause(
  { action }: FactOf<'acted', CrdtFactTypes>,
  { invariant, values, because }: FactOf<'violated'>,
  facts: readonly Fact<CrdtTypes>[],
): boolean {
  if (invariant === 'one-booking')
    return action.kind === 'sell' || (action.kind === 'decide' && action.verdict === 'drop')
  if (invariant === 'read-your-writes') return action.kind === 'answer' && tagName(action.tag) === values['tag']
  if (action.kind !== 'decide' || action.item !== values['item']) return false
  const read = facts[because[0] ?? -1]
  if (read?.kind !== 'replied' || read.reply.kind !== 'value') return tagName(action.tag) === values['tag']
  const { tags, seen, observedByRemoves } = read.reply.state
  return action.verdict === 'keep'
    ? includesTag(tags, action.tag)
    : tags.length === 0 &&
        covers(seen, action.tag) &&
        !covers(observedByRemoves, action.tag) &&
        !isReplaced(facts, action, seen)
}
