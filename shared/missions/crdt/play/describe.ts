// Puts a node's badge, its messages, the facts and the violations into words, for the instructor and the replay.

import type { BadgesText, CrdtText, PlayText } from '#text/missions/crdt'
import { formatText } from '../../../i18n/message.ts'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { tagName } from '../or-set.ts'
import type { Tag } from '../or-set.ts'
import { itemsOf, stateOf } from '../state.ts'
import type { Action, CrdtTypes, Disk, Item, Message, Operation, Reply, Self } from '../state.ts'

/** Returns the arguments of a message about what a replica holds, such as "milk with tag A2" or "no milk". */
export const holdingOf = (item: Item, tags: readonly Tag[], { items }: PlayText) => ({
  ...items[item],
  tags: tags.map(tagName),
  tagCount: tags.length,
})

function summarizeList([first, second, third]: readonly Item[]): Coded<BadgesText> {
  if (first === undefined) return { code: 'empty' }
  if (second === undefined) return { code: 'oneItem', first }
  return third === undefined ? { code: 'twoItems', first, second } : { code: 'allItems' }
}

/** Shows the node's list, so that a class can compare the replicas. A crashed node's memory is an empty object. */
function badge({ disk, memory }: { disk: Disk; memory: Partial<Self['memory']> }): Badge<BadgesText> {
  const queued = memory.queue?.length ?? 0
  return {
    fill: queued === 0 ? 'empty' : 'third',
    label: queued === 0 ? '' : String(queued),
    summary: summarizeList(itemsOf(disk).filter(item => stateOf(disk, item).tags.length > 0)),
  }
}

/** Shows only the list, so that replicas differ where their lanes do. */
const lane = (self: Self): Lane<BadgesText> => ({ ...badge(self), fill: 'empty', label: '' })

/** In a witness, a disk write names the item of the violation. */
function describeFact(fact: Fact<CrdtTypes>, violation: FactOf<'violated'> | undefined, t: CrdtText): string | null {
  if (fact.kind === 'stored') {
    const { node, disk } = fact
    const item = itemsOf(disk).find(candidate => candidate === violation?.values['item'])
    return item === undefined ? null : t.facts.stored({ node, ...holdingOf(item, stateOf(disk, item).tags, t.play) })
  }
  return describeFactByKind(t.facts, fact, {
    action: (action: Action) => (action.kind === 'decide' ? { ...action, tag: tagName(action) } : action),
    message: ({ kind, item, state }: Message) => ({ kind, ...holdingOf(item, state.tags, t.play) }),
  })
}

function describeOperation(operation: Operation, { view, play }: CrdtText): string {
  const names = play.items[operation.item]
  return operation.kind === 'read-own'
    ? view.operation[operation.kind]({ ...names, tag: tagName(operation.tag) })
    : formatText(view.operation[operation.kind], names)
}

function describeReply(reply: Reply, { view: { reply: t }, play }: CrdtText): string {
  switch (reply.kind) {
    case 'added':
      return t.added({ ...play.items[reply.item], tag: tagName(reply.tag) })
    case 'removed':
      return t.removed(play.items[reply.item])
    case 'value':
      return t.value(holdingOf(reply.item, reply.state.tags, play))
    case 'booked':
      return t.booked({ tag: tagName(reply.tag) })
    case 'sold-out':
      return t['sold-out']
  }
}

/** Returns the arguments for a violation that names an item. */
const itemNames =
  ({ items }: PlayText) =>
  ({ item }: { item: Item }) =>
    items[item]

export const createView = (t: CrdtText): ViewDefinition<CrdtTypes> => ({
  describeMessage: (_self, { from, body }) =>
    t.view.message({ from, ...holdingOf(body.item, body.state.tags, t.play) }),
  describeReply: reply => describeReply(reply, t),
  describeOperation: operation => describeOperation(operation, t),
  describeFact: (fact, violation) => describeFact(fact, violation, t),
  badge,
  lane,
  invariants: {
    ...t.invariants,
    'add-wins': withArguments(t.invariants['add-wins'], itemNames(t.play)),
    'read-your-writes': withArguments(t.invariants['read-your-writes'], itemNames(t.play)),
    convergence: withArguments(t.invariants.convergence, itemNames(t.play)),
  },
})
