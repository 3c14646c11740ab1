import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { tagName } from './or-set.ts'
import type { ItemState, Verdict } from './or-set.ts'
import { holding, english as play, some } from './play/en.ts'
import { english as positions } from './positions/en.ts'
import type { CrdtTypes, Item, Operation, OwnAdd, Question, Refusal, Reply } from './state.ts'

const lesson: Lesson = {
  brief:
    'Every node keeps a replica of one shopping list, and clients change any replica at any time. Each add gets a tag: A2 is node A’s second add of that item. Merge your peers’ replicas into yours. When only one replica has a tag, decide: is it new, or was it removed?',
  ruleCard: {
    title: 'OR-Set rules',
    rules: [
      { strong: 'Each add gets a new tag.', rest: 'An item is on the list while it has a tag.' },
      {
        strong: 'A remove deletes the tags that it sees.',
        rest: 'The version vector still counts those adds as seen.',
      },
      { strong: 'Seen but missing: drop.', rest: 'The replica that lacks the tag has removed it.' },
      { strong: 'Never seen: keep.', rest: 'The tag is new to the replica that lacks it. The add wins.' },
      { strong: 'Ignore the clocks.', rest: 'A later remove need not have seen an earlier add.' },
      { strong: 'Answer a client', rest: 'only when you have seen its own add.' },
    ],
  },
  runbook: [
    { atMs: 0, cue: 'Let everyone merge an add. Ask what the numbers below the tags mean.' },
    {
      atMs: 9_000,
      cue: 'Partition A and B from the others. Both sides go on accepting adds and removes.',
      faultType: 'partition',
      question: 'Which side of the partition may change the list?',
      answers: ['Only the majority', 'Neither side', 'Both sides'],
    },
    {
      atMs: 48_000,
      cue: 'Pause before the partition heals, and compare the lists of A and C. One wrong Drop will delete the milk everywhere.',
      question: 'One side added milk again, and the other removed it later. Who has milk after the merge?',
      answers: ['Nobody', 'Everybody', 'Only the side that added it'],
    },
    {
      atMs: 112_000,
      cue: 'Partition the cluster again. This time A adds the milk, and the other side removes it.',
      faultType: 'partition',
    },
  ],
  questions: [
    {
      question: 'Why does last-writer-wins lose the milk even with perfect clocks?',
      facts: 'add-wins',
      answers: ['The later remove had not seen the add', 'Messages were lost', 'The timestamps were equal'],
    },
    {
      question: 'A node merges the same message twice, or two messages in the opposite order. What changes?',
      facts: 'convergence',
      answers: ['Removed items return', 'Nothing', 'The last message wins'],
    },
    {
      question: 'Which request may have to wait during a partition?',
      facts: 'read-your-writes',
      answers: ['Any add', 'Any remove', 'A read by a client that added on the other side'],
    },
  ],
  glossary: {
    CRDT: 'Conflict-free replicated data type: its replicas merge in any order with the same result.',
    'OR-Set': 'Observed-remove set: a remove deletes only the adds that its replica has seen.',
    replica: 'One node’s copy of the list.',
    tag: 'The unique name of one add. A2 is node A’s second add of that item.',
    'version vector': 'For each node, how many of its adds of an item a replica has seen.',
    merge: 'To combine a peer’s tags of an item with your own.',
    concurrent: 'Two updates are concurrent if neither had seen the other, whatever the clocks say.',
    'add-wins': 'If an add and a remove are concurrent, the item stays on the list.',
    'last-writer-wins': 'Keeping the replica with the later timestamp. It discards concurrent updates.',
    gossip: 'Sending your replica to your peers at intervals, which makes up for lost messages.',
    'strong eventual consistency': 'Replicas that have received the same updates hold the same tags.',
    'read your writes': 'A client’s read reflects its own earlier updates, at any replica.',
    partition: 'A network fault that splits the nodes into groups that cannot reach each other.',
  },
}

const view = {
  tagsOf: (item: Item): string => `Tags of ${item}`,
  noTags: 'none',
  queued: 'Messages to merge',
  list: (items: readonly Item[]): string => items.join(', ') || 'empty',
  message: (from: string, item: Item, { tags }: ItemState): string => `${from} has ${holding(item, tags)}`,
  operation: (operation: Operation): string =>
    operation.kind === 'book'
      ? 'book the last seat'
      : operation.kind === 'read-own'
        ? `read ${operation.item} after adding ${tagName(operation.tag)}`
        : `${operation.kind} ${operation.item}`,
  reply(reply: Reply): string {
    switch (reply.kind) {
      case 'added':
        return `added ${reply.item} as ${tagName(reply.tag)}`
      case 'removed':
        return `removed ${reply.item}`
      case 'value':
        return holding(reply.item, reply.state.tags)
      case 'booked':
        return `booked as ${tagName(reply.tag)}`
      case 'sold-out':
        return 'sold out'
    }
  },
}

const buttons = {
  update: 'Apply and send',
  reply: 'Reply',
  answer: 'Answer',
  decide: 'Keep or drop the tag',
  verdictField: 'Decision',
  verdicts: { keep: 'Keep', drop: 'Drop' },
  originField: 'Node of the tag',
  countField: 'Number of the tag',
  merge: 'Merge the next message',
  gossip: 'Gossip an item',
  setGossip: 'Set the gossip interval',
  gossipField: 'Gossip interval',
  gossipTradeoff: 'shorter: lists agree sooner, more messages',
  sell: 'Sell the seat',
  refuseSale: 'Sold out',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'other-request': () => 'This client wants something else.',
  'other-tag': () => 'That tag needs no decision now.',
  'not-ready': () => 'No message is ready to be merged.',
}

const mergeRule = 'If the replica that lacks a tag has seen it, drop the tag. If it has never seen it, keep the tag.'

const invariants: Record<InvariantId, InvariantText> = {
  'add-wins': {
    name: 'Add wins',
    statement: 'A read shows an item exactly if the replica has received an add that no received remove had seen.',
    prevention: mergeRule,
    sentence: v =>
      v['isLost'] === true
        ? `${v['node']} told a client that it had no ${v['item']}, although no remove had seen the add ${v['tag']}.`
        : `${v['node']} showed a client ${some(String(v['item']))} with tag ${v['tag']}, although it had received a remove of that add.`,
  },
  'read-your-writes': {
    name: 'Read your writes',
    statement: 'A client never finds an item missing because its own add has not arrived.',
    prevention: 'Answer only when your version vector includes the client’s own add.',
    sentence: v =>
      `Client ${v['client']} added ${v['item']} at ${v['origin']} as ${v['tag']}. ${v['node']} had not seen that add, and told the client that it had no ${v['item']}.`,
  },
  convergence: {
    name: 'Strong convergence',
    statement: 'Replicas that have received the same updates hold the same tags.',
    prevention: mergeRule,
    sentence: v =>
      `${v['holder']} and ${v['lacking']} had received the same updates of ${v['item']}, but only ${v['holder']} held the tag ${v['tag']}.`,
  },
  'one-booking': {
    name: 'One booking per seat',
    statement: 'In the start position “The last seat”, the seat is sold at most once.',
    prevention: 'Coordinate before you sell, with a majority or one owner of the seat. No merge can undo a sale.',
    sentence: v =>
      `${v['node']} sold the last seat after ${v['first']} had sold it, ${v['assumption'] === null ? 'although it had seen' : 'without having seen'} that booking.`,
  },
}

const facts: MissionFactText<CrdtTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'update':
        return `${node} applies the client’s update and sends the changed item.`
      case 'reply':
        return `${node} answers a read from its replica.`
      case 'answer':
        return `${node} answers a client that presents its own add.`
      case 'decide':
        return `${node} ${action.verdict === 'keep' ? 'keeps' : 'drops'} the tag ${tagName(action)}.`
      case 'merge':
        return `${node} merges a received item into its replica.`
      case 'gossip':
        return `${node} gossips an item.`
      case 'set-gossip':
        return `${node} changes its gossip interval.`
      case 'sell':
        return `${node} sells the last seat.`
      case 'refuse-sale':
        return `${node} replies that the flight is sold out.`
    }
  },
  sent: (from, to, { item, state }) => `${from} tells ${to} that it has ${holding(item, state.tags)}.`,
  delivered: (to, from, { item, state }) => `${to} learns that ${from} has ${holding(item, state.tags)}.`,
  timerFired: (node, timer) =>
    timer === 'gossip'
      ? `${node}’s gossip timer fires.`
      : `${node} turns to ${timer === 'merge' ? 'the next step of a merge' : 'a waiting read'}.`,
}

const wrongMoves = {
  drop: (node: string, { item, tag, holder, from }: Question): string =>
    `${node} dropped ${some(item)} with tag ${tagName(tag)}, although ${holder === 'own' ? from : 'it'} had never seen that tag.`,
  keep: (node: string, { item, tag, holder, from }: Question): string =>
    `${node} kept ${some(item)} with tag ${tagName(tag)}, although ${holder === 'own' ? from : 'it'} had seen that tag and deleted it.`,
  answer: (node: string, { item, tag }: OwnAdd): string =>
    `${node} answered a client that had added ${item} as ${tagName(tag)}, before it had seen that add.`,
  sell: (node: string): string => `${node} sold the seat although its replica had a booking.`,
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    noneSomeAll: ['None', 'Some', 'All'],
    whoHasMilk: 'How many replicas have milk on their list right now?',
    allSame: 'Do all replicas hold the same tags as yours right now?',
  },
  actual: {
    haveMilk: (count: number, total: number): string => `${count} of ${total} replicas had milk.`,
    same: (count: number, total: number): string => `${count} of ${total} replicas had your tags.`,
  },
  botLog: {
    decide: ({ tag, holder, from, isSeen, isMissingFromLater }: Question, verdict: Verdict): string =>
      `${holder === 'own' ? `${from}’s` : 'My'} ${isMissingFromLater ? 'later ' : ''}replica lacks ${tagName(tag)} and has ${isSeen ? '' : 'not '}seen it. I ${verdict} it.`,
    answer: (isSeen: boolean): string => `I have ${isSeen ? '' : 'not '}seen the client’s own add. I answer.`,
  },
}

export const english = {
  title: 'Was it added or removed?',
  lesson,
  view,
  buttons,
  refusals,
  misconceptions: {
    'last-writer-wins': 'The replica that was changed later is the right one.',
    'missing-means-removed': 'If my peer lacks a tag, it must have removed it.',
    union: 'To lose nothing, I keep every tag that either side has.',
    'answers-at-once': 'A replica is always available, so I can answer every read at once.',
  },
  rules: {
    update: 'An add creates a new tag, and a remove deletes the item’s tags. Persist, then send the item.',
    reply: 'Answer a read from your own replica, without asking any peer.',
    answer: 'Answer a client that presents its own add once you have seen that add.',
    merge: 'When every tag is decided, merge: keep the shared tags, and take the maximum of the vectors.',
    decide: mergeRule,
    gossip: (time: DurationFormatter) => `Every ${time('gossipIntervalMs')}, send the next item to all peers.`,
    sell: 'If a client wants to book a seat, sell it only if your replica has no booking.',
  },
  messageLabels: { state: 'gossip' },
  invariants,
  assumptions: { 'no-coordination': 'each replica can decide alone' },
  facts,
  stored: (node: string, item: Item, { tags }: ItemState): string =>
    `${node}’s replica on disk has ${holding(item, tags)}.`,
  wrongMoves,
  play,
  positions,
  debrief,
  metrics: {
    'read-time': 'Read latency',
    divergence: 'Time with different lists',
    messages: 'Messages sent',
    recovery: 'Recovery time',
  },
}

/** The text of the mission in any language. */
export type CrdtText = TranslatedText<typeof english>
