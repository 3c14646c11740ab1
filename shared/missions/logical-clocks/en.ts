import type { Translation } from '../../i18n/catalogue.ts'
import { formatClock, formatSeconds } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import { invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import type { Action, LogicalClocksTypes, Mistake, Refusal, CausalRelation } from './state.ts'

const lesson: Lesson = {
  brief:
    'Computers share a list of events, like “pay order 2”. Each event carries a vector: how many events its computer knew from each computer. Compare vectors to tell which came first. Deliver (list) an event only after its causes.',
  ruleCard: {
    title: 'Rules of logical clocks',
    rules: [
      {
        strong: 'Add 1 to your clock at every event:',
        rest: 'when you create an operation, and when you deliver (apply) one. Holding one back is not an event.',
      },
      { strong: 'When you deliver an operation,', rest: 'take the maximum of its clock and yours, then add 1.' },
      {
        strong: 'The vector clock',
        rest: 'counts the events that you know of at each node. Take the maximum of each entry, then add 1 to yours.',
      },
      { strong: 'Hold back', rest: 'an operation until you have delivered all its dependencies.' },
      { strong: 'Retransmit', rest: 'each operation until every peer acknowledges it. Messages get lost.' },
      {
        strong: 'A lower Lamport clock does not prove "happened before".',
        rest: 'Compare the vectors: if neither is below the other, the events are concurrent.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Point out that the wall clocks all differ. Ask whose time should order the log.',
      question:
        'Two nodes each timestamp an operation at the same moment, and neither knows of the other operation. Which happened first?',
      answers: ['The one at the lower node', 'The one at the higher node', 'Neither', 'Each before the other'],
    },
    {
      atMs: 55_000,
      cue: 'Drop and reorder messages. Ask who is holding back an operation, and which dependency is missing.',
      faultType: 'loss',
    },
    {
      atMs: 135_000,
      cue: 'Partition the cluster into halves. Both sides continue, because logical clocks need no coordination.',
      faultType: 'partition',
      question: 'What will the logs of the two sides look like after the partition heals?',
      answers: [
        'The same, with all operations',
        'The same, without one side’s operations',
        'All operations, in different orders',
        'Each keeps only its own operations',
      ],
    },
    { atMs: 185_000, cue: 'The partition has healed. Let the nodes retransmit, then compare their logs.' },
    { atMs: 250_000, cue: 'Ask for two concurrent operations with different Lamport clocks.' },
  ],
  questions: [
    {
      question:
        'Find two operations where the one with the lower Lamport clock did not happen before the other. How can you tell?',
      facts: 'right-answer',
      answers: ['By their vector clocks', 'By their Lamport clocks', 'By the wall clock', 'Nobody could tell'],
    },
    {
      question: 'Where did a Lamport clock first fail to grow? Which event was counted wrongly?',
      facts: 'clock-condition',
      answers: ['Timestamping a new operation', 'Applying a received operation', 'No clock did'],
    },
    {
      question: 'Which operation was held back first, and what was it waiting for?',
      facts: 'causal-delivery',
      answers: [
        'For an operation that it depends on',
        'For an acknowledgement',
        'For a timeout',
        'Nothing was held back',
      ],
    },
    {
      question: 'After the last fault ended, how long did the logs take to converge?',
      facts: 'settled',
      answers: ['Less than 10 s', 'From 10 s to a minute', 'More than a minute', 'They never converged'],
    },
  ],
  glossary: {
    'happened before':
      'One event happened before another if it could have influenced it: it came earlier at the same node, or a chain of messages links them.',
    concurrent: 'Two events are concurrent if neither happened before the other.',
    event: 'A step at one node: timestamping a new operation, or applying a received one.',
    'wall clock': 'The physical clock of a node. The wall clocks of different nodes disagree.',
    'logical clock':
      'A counter that orders events without measuring time. Lamport clocks and vector clocks are logical clocks.',
    'Lamport clock': 'A counter that grows at every event, and jumps ahead when a message carries a higher value.',
    'vector clock':
      'One counter per node: how many events of that node are known here. A vector is below another if they differ and none of its entries is higher.',
    timestamp: 'The Lamport clock and the vector clock of an event, written as 7 [0 4 3].',
    log: 'The operations that a node has applied, sorted by Lamport clock. It determines the status of each order.',
    apply: 'To add an operation to your log.',
    deliver: 'To apply an operation that has arrived from a peer.',
    dependency: 'An operation that happened before another, and so must be applied first.',
    'hold back': 'To leave an operation in your inbox until you have applied its dependencies.',
    'causal order': 'An order in which every operation comes after its dependencies.',
    'causal consistency':
      'What clients can rely on here: every node applies operations in causal order, and reports that order correctly. It is weaker than linearizability.',
    acknowledgement: 'A message that confirms that an operation was applied. Ack for short.',
    retransmit: 'To send a message again because no acknowledgement has arrived.',
    'replication lag': 'The time from the creation of an operation until every node has applied it.',
    converge: 'Nodes have converged when their logs hold the same operations.',
  },
}

const view = {
  logLength: (count: number): string => `${count} in the log`,
  verbs: { create: 'create', pay: 'pay', ship: 'ship', cancel: 'cancel' },
  command: (verb: string, order: number): string => `${verb} order ${order}`,
  statuses: { none: 'none', open: 'open', paid: 'paid', shipped: 'shipped', cancelled: 'cancelled' },
  statePanel: { clock: 'Lamport clock', order: (order: number): string => `Order ${order}`, outbox: 'Unacknowledged' },
  mayLack: (count: number): string => `may lack ${count}`,
  operationMessage: (peer: string, name: string, command: string): string => `${peer} sends ${name}: ${command}`,
  ackMessage: (peer: string, name: string): string => `${peer} has ${name}`,
  compare: 'which came first?',
  comparePair: (first: string, second: string): string => `${first} or ${second} first?`,
  tooFew: 'too few operations are known',
  placed: (name: string, timestamp: string): string => `${name}, timestamp ${timestamp}`,
  relation: (first: string, second: string, relation: CausalRelation): string =>
    relation === 'concurrent' ? `${first} and ${second} are concurrent` : `${first} is ${relation} ${second}`,
}

const buttons = {
  timestampAndSend: 'Timestamp and send',
  timestampField: 'Timestamp',
  apply: 'Deliver',
  warnMissingDependency: (name: string): string =>
    `${name} depends on operations that you lack. Press again to deliver it anyway.`,
  acknowledge: 'Acknowledge',
  recordAck: 'Record the ack',
  changeInterval: 'Retransmit every',
  intervalField: 'Every',
  retransmit: 'Retransmit',
  answer: 'Answer',
  relationField: 'The first is',
  before: 'before',
  after: 'after',
  concurrent: 'concurrent',
  tooFew: 'Too few yet',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'not-a-place-request': () => 'This client asks which came first.',
  'not-a-compare-request': () => 'This client places an order.',
  'missing-dependency': ({ id }) => `It depends on ${id}, which is not in your log yet.`,
  'already-applied': () => 'It is in your log already.',
  'no-pair': () => 'Two operations of two nodes are needed.',
}

const describeRelation = (v: { readonly [name: string]: Json }, key: 'answer' | 'truth'): string =>
  v[key] === 'concurrent'
    ? `${v['first']} and ${v['second']} were concurrent`
    : `${v['first']} happened ${v[key]} ${v['second']}`

/** Describes an event: `A3` is the creation of the operation A3, and `A3@B` its application at B. */
function describeEvent(name: Json | undefined, node: Json | undefined): string {
  const [id, appliedAt] = String(name).split('@')
  return `${node}'s ${appliedAt === undefined ? 'creation' : 'application'} of ${id}`
}

const describeEvents = (v: { readonly [name: string]: Json }): [string, string] => [
  describeEvent(v['first'], v['firstNode']),
  describeEvent(v['second'], v['secondNode']),
]

const invariantText: { readonly [Id in InvariantId]: InvariantText } = {
  ...invariants,
  'clock-condition': {
    ...invariants['clock-condition'],
    sentence: v =>
      `${describeEvents(v).join(' happened before ')}, but their Lamport clocks are ${v['firstClock']} and ${v['secondClock']}.`,
    statement: 'If one event happened before another, it has the lower Lamport clock.',
    prevention: 'Add 1 at every event. When you apply an operation, first take the maximum of both clocks.',
  },
  'vector-exactness': {
    ...invariants['vector-exactness'],
    sentence: v =>
      v['happened'] === 'before'
        ? `${describeEvents(v).join(' happened before ')}, but the vector ${v['firstVector']} is not below ${v['secondVector']}.`
        : `${describeEvents(v).join(' and ')} were concurrent, but the vector ${v['firstVector']} is ${v['below'] === 'first' ? 'below' : 'above'} ${v['secondVector']}.`,
    prevention:
      'At every event, take the maximum of each entry of your vector and the received one, then add 1 to your entry.',
  },
  'causal-delivery': {
    ...invariants['causal-delivery'],
    prevention: 'Hold back an operation until you have applied all its dependencies.',
    sentence: v =>
      `${v['node']}'s log had ${v['operation']} but not ${v['lacks']}, on which ${v['operation']} depends.`,
  },
  'same-outcome': {
    ...invariants['same-outcome'],
    sentence: v => `${v['first']} and ${v['second']} had applied the same operations, but their order books differed.`,
  },
  'applied-everywhere': {
    ...invariants['applied-everywhere'],
    sentence: v =>
      `${v['maker']} created ${v['operation']} at ${formatClock(Number(v['madeMs']), 'm:ss')}, but ${v['node']} had not applied it ${formatSeconds(Number(v['withinMs']))} s ${v['healedMs'] === null ? 'later' : 'after the last fault ended'}.`,
  },
  'right-answer': {
    name: 'Correct causal order',
    statement:
      'A client that asks how two operations are ordered gets the correct answer: before, after or concurrent.',
    prevention: 'Compare the vector clocks. A lower Lamport clock does not mean that an event happened before another.',
    sentence: v =>
      `${v['node']} told a client that ${describeRelation(v, 'answer')}. In fact ${v['truth'] === 'concurrent' ? 'neither happened before the other' : describeRelation(v, 'truth')}.`,
  },
}

function wrongMove(node: string, kind: Action['kind'], mistake: Mistake): string {
  const verb = kind === 'apply' ? 'applied' : 'created'
  switch (mistake.code) {
    case 'wrong-clock':
      return `${node} ${verb} ${mistake.id} with Lamport clock ${mistake.clock} instead of ${mistake.correct}, which is 1 more than the highest clock that it knew.`
    case 'wrong-vector':
      return `${node} ${verb} ${mistake.id} with the vector [${mistake.vector.join(' ')}], but the events that it knew give [${mistake.correct.join(' ')}].`
    case 'missing-dependency':
      return `${node} applied ${mistake.id}, although it lacked ${mistake.missing} of the operations on which ${mistake.id} depends.`
    case 'wrong-answer':
      return `${node} answered that ${describeRelation(mistake, 'answer')}, although their vectors were ${mistake.vectors.map(vector => `[${vector.join(' ')}]`).join(' and ')}.`
  }
}

const evidence = {
  creates: (node: string, id: string, timestamp: string): string =>
    `${node} creates ${id} with timestamp ${timestamp}.`,
  applies: (node: string, id: string, timestamp: string): string =>
    `${node} applies ${id} with timestamp ${timestamp}.`,
  stored: (node: string, count: number, lastId: string | null): string =>
    lastId === null
      ? `${node}'s log on disk is empty.`
      : `${node}'s log on disk has ${operations(count)} and ends with ${lastId}.`,
}

const facts: MissionFactText<LogicalClocksTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'create-operation':
        return `${node} creates an operation.`
      case 'apply':
        return `${node} applies an operation.`
      case 'ack':
        return `${node} acknowledges a duplicate operation.`
      case 'record-ack':
        return `${node} records an acknowledgement.`
      case 'retransmit':
        return `${node} retransmits its unacknowledged operations.`
      case 'set-retransmit-interval':
        return `${node} will retransmit every ${formatSeconds(action.retransmitIntervalMs, 'whole')} s.`
      case 'answer':
        return `${node} answers: ${action.relation}.`
      case 'answer-no-pair':
        return `${node} answers that it knows too few operations.`
    }
  },
  sent: (from, to, message) =>
    message.kind === 'operation'
      ? `${from} sends ${to} the operation ${message.entry.id}: ${message.entry.verb} order ${message.entry.order}.`
      : `${from} sends ${to} an acknowledgement of ${message.id}.`,
  delivered: (to, from, message) =>
    message.kind === 'operation'
      ? `${message.entry.id} reaches ${to} from ${from}: ${message.entry.verb} order ${message.entry.order}.`
      : `${to} receives ${from}'s acknowledgement of ${message.id}.`,
  timerFired: (node, timer) =>
    timer === 'retransmit'
      ? `${node}'s retransmission timer fires.`
      : `${node} checks its waiting messages and requests.`,
}

const operations = (count: number): string => `${count} ${count === 1 ? 'operation' : 'operations'}`

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    held: (node: string): string => `You hold back an operation from ${node}. Will it be in your log in 10 s?`,
    more: (count: number): string => `Operations in your log: ${count}. Does any log have more?`,
    spread: 'Not all peers have acknowledged your last operation. Is it in every log?',
  },
  actual: {
    applied: 'It was in your log.',
    notApplied: 'It was still not in your log.',
    longestLog: (count: number): string => `The longest log had ${count}.`,
    replicas: (count: number, nodes: number): string => `It was in ${count} of ${nodes} logs.`,
    concurrent: (first: number, second: number): string =>
      `Neither knew of the other, with clocks ${first} and ${second}.`,
  },
  botLog: {
    apply: (current: number, received: number, next: number): string =>
      `My clock is ${current}. A message has ${received}. I set my clock to ${next}.`,
    applyEarly: (name: string): string => `${name} depends on something that I lack. I apply it.`,
    before: (first: string, second: string): string => `I answer: ${first} happened before ${second}.`,
    concurrent: (first: string, second: string): string => `I answer: ${first} and ${second} are concurrent.`,
  },
}

export type DebriefText = Translation<typeof debrief>

export const english = {
  title: 'Whose event came first?',
  lesson,
  view,
  buttons,
  refusals,
  progressUnit: 'operations',
  misconceptions: {
    'wall-clock': 'My clock tells the time. What else would a timestamp be?',
    'no-max': 'I count my own events. The clocks of other nodes do not affect mine.',
    'no-tick': 'Only my own operations are events. Applying a received one does not add to my clock.',
    'arrival-order': 'I apply operations in the order in which they arrive.',
    'total-means-causal': 'The operation with the lower Lamport clock happened before the other.',
  },
  rules: {
    apply:
      'Apply an operation once you have applied its dependencies. Take the maximum of both timestamps, entry by entry. Then add 1 to the Lamport clock and to your own entry.',
    'deliver-held': 'Deliver an operation that you held back once you have applied its dependencies.',
    ack: 'When you receive a duplicate operation, acknowledge it again.',
    'record-ack': 'Record which peers have acknowledged each of your operations.',
    'create-operation': 'Add 1 to your Lamport clock and to your own entry. Then send the new operation to all peers.',
    answer: 'When a client asks which operation came first, compare the vector clocks.',
    'answer-no-pair': 'A comparison needs operations from two nodes. If you have none, say so.',
    retransmit: (time: DurationFormatter) =>
      `Retransmit unacknowledged operations every ${time('retransmitIntervalMs')}, or at the interval that you set.`,
  },
  messageLabels: { operation: 'operation', ack: 'ack' },
  invariants: invariantText,
  facts,
  evidence,
  wrongMove,
  debrief,
  play,
  metrics: {
    spreading: 'Replication lag',
    settled: 'Time to converge',
    messages: 'Messages per operation',
    concurrent: 'Answered as concurrent',
  },
}

/** The text of the mission in any language. */
export type LogicalClocksText = TranslatedText<typeof english>
