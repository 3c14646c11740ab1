import type { Translation } from '../../i18n/catalogue.ts'
import { formatSeconds } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import { invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import type { LogicalClocks, Refusal, Relation } from './state.ts'

const lesson: Lesson = {
  brief:
    'You keep an order book together: create, pay, ship, cancel. Every node gets some operations from its clients and the rest from its peers, in any order. Your wall clocks disagree. Use a counter instead: add 1 for every event. Never apply an operation before the operations that it depends on.',
  ruleCard: {
    title: 'Rules of the clocks',
    rules: [
      {
        strong: 'Count every event:',
        rest: 'an operation that you stamp, and one that you apply. What you hold back does not count yet.',
      },
      { strong: 'Told of something?', rest: 'Take the maximum of both clocks first, then add one.' },
      {
        strong: 'The vector',
        rest: 'counts for each node how many of its events you know of. Add one to your own entry, take the maximum of the others.',
      },
      { strong: 'Hold back', rest: 'what depends on operations that you have not applied yet.' },
      { strong: 'Send again', rest: 'until every peer has it. Messages get lost.' },
      {
        strong: 'A lower clock only proves that the other was not before it.',
        rest: 'Compare vectors: if neither is below the other, they are concurrent.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Watch the clocks on top: all differ. Ask whose time the book should use.',
      question: 'Two nodes stamp at the same moment, and neither has heard of the other. Which came first?',
      answers: ['The lower node', 'The faster clock', 'Neither', 'It cannot be known'],
    },
    {
      atMs: 55_000,
      cue: 'Let messages get lost and overtake each other. Who holds something back, and for what?',
      faultType: 'loss',
    },
    {
      atMs: 135_000,
      cue: 'Cut the cluster in halves. Both sides go on: nobody needs the other to count.',
      faultType: 'partition',
      question: 'What will the two books look like after the cut heals?',
      answers: ['The same', 'Like the larger side', 'Like the later one', 'They stay apart'],
    },
    { atMs: 185_000, cue: 'Healed. Let them send what the others lack, and compare the books.' },
    { atMs: 250_000, cue: 'Ask for two operations with different clocks that are concurrent.' },
  ],
  questions: [
    {
      question: 'Find two operations where the lower clock did not cause the other. How could you tell?',
      facts: 'right-answer',
      answers: ['By their vectors', 'By their Lamport clocks', 'By the time of day', 'Nobody could tell'],
    },
    {
      question: 'Where did a clock stand still or go back? What should have been counted?',
      facts: 'clock-condition',
      answers: ['An operation of its own', 'One that it applied', 'No clock did'],
    },
    {
      question: 'What had to be held back, and what was it waiting for?',
      facts: 'causal-delivery',
      answers: ['For an operation before it', 'For an answer', 'For a lower clock', 'Nothing was held back'],
    },
    {
      question: 'How long did it take until all books were the same again?',
      facts: 'settled',
      answers: ['Less than 10 s', 'Less than a minute', 'Longer', 'They never were'],
    },
  ],
  glossary: {
    'happened before':
      'The first event could have had an influence on the second: earlier at the same node, or through messages.',
    concurrent: 'Neither happened before the other: no chain of messages led from one to the other.',
    'Lamport clock': 'A counter that grows at every event, and jumps ahead when a message has a higher one.',
    vector: 'One number for each node: how many of its events are known here.',
    stamp: 'The clock and the vector that an event gets.',
    apply: 'To take an operation into your own book.',
    'hold back': 'To keep an operation and not apply it yet.',
    'causal order': 'Nothing is applied before what it depends on.',
  },
}

const view = {
  emptyLog: 'an empty book',
  logLength: (count: number): string => `${count} in the book`,
  verbs: { create: 'create', pay: 'pay', ship: 'ship', cancel: 'cancel' },
  command: (verb: string, order: number): string => `${verb} order ${order}`,
  /** For a row of the log, which must also fit a whole timestamp. */
  shortCommand: (verb: string, order: number): string => `${verb} ${order}`,
  statuses: { none: 'none', open: 'open', paid: 'paid', shipped: 'shipped', cancelled: 'cancelled' },
  statePanel: { clock: 'Your clock', order: (order: number): string => `Order ${order}`, outbox: 'Not everywhere' },
  vector: 'Your vector',
  log: {
    title: 'Your book, newest first',
    name: 'Name',
    operation: 'What, order',
    timestamp: 'Stamp',
    empty: 'Nothing yet.',
  },
  mayLack: (count: number): string => `may lack ${count}`,
  retransmit: 'send again',
  readyToApply: (count: number): string =>
    `${count} ${count === 1 ? 'operation waits' : 'operations wait'} to be applied.`,
  heldBack: (count: number): string =>
    `You hold back ${count} ${count === 1 ? 'operation' : 'operations'}: something before ${count === 1 ? 'it' : 'them'} has not arrived.`,
  operationMessage: (peer: string, name: string, command: string): string => `${peer} sends ${name}: ${command}`,
  deliverable: (timestamp: string): string => `Stamped ${timestamp}.`,
  missingDependency: (timestamp: string): string => `Stamped ${timestamp}. It depends on something that you lack.`,
  duplicate: 'You have it already.',
  ackMessage: (peer: string, name: string): string => `${peer} has ${name}`,
  compare: 'which came first?',
  comparePair: (first: string, second: string): string => `${first} or ${second} first?`,
  noDependency: 'It depends on nothing before it.',
  dependsOn: (name: string, timestamp: string): string => `After ${name}, stamped ${timestamp}.`,
  blockedOn: (name: string): string => `After ${name}, which you do not have yet.`,
  comparedEntry: (name: string, command: string, timestamp: string): string => `${name}, ${command}: ${timestamp}`,
  tooFew: 'too few operations are known',
  placed: (name: string, timestamp: string): string => `${name}, stamped ${timestamp}`,
  relation: (first: string, second: string, relation: Relation): string =>
    relation === 'concurrent' ? `${first} and ${second} are concurrent` : `${first} is ${relation} ${second}`,
}

const buttons = {
  timestampAndSend: 'Stamp and send',
  timestampField: 'Stamp',
  newClock: (clock: number): string => `clock ${clock}`,
  apply: 'Apply',
  missingDependency: 'it depends on what you lack',
  warnMissingDependency: (name: string): string =>
    `${name} depends on operations that you lack. Press again to apply it anyway.`,
  acknowledge: 'Say you have it',
  to: (peer: string): string => `to ${peer}`,
  recordAck: 'Note it',
  peerHasIt: (peer: string): string => `${peer} has it`,
  changeInterval: 'Send again every',
  intervalField: 'Every',
  currentInterval: (seconds: number): string => `now ${seconds} s`,
  retransmit: 'Send again',
  unacknowledged: (count: number): string => `${count} not everywhere`,
  answer: 'Answer',
  relationField: 'The first is',
  before: 'before',
  after: 'after',
  concurrent: 'concurrent',
  first: (name: string): string => `${name} first`,
  neither: 'Neither',
  isBefore: (first: string, second: string): string => `${first} before ${second}`,
  isAfter: (first: string, second: string): string => `${first} after ${second}`,
  areConcurrent: 'they are concurrent',
  tooFew: 'Too few yet',
  needsTwoOrigins: 'two operations of two nodes are needed',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'asks-which-first': () => 'This client asks which came first.',
  'places-order': () => 'This client places an order.',
  'not-in-book': ({ name }) => `It builds on ${name}, which is not in your book yet.`,
  'in-book': () => 'It is in your book already.',
  'too-few-operations': () => 'Two operations of two nodes are needed.',
}

const invariantText: { readonly [Id in InvariantId]: InvariantText } = {
  ...invariants,
  'right-answer': {
    statement: 'Whoever asks which of two operations came first is told the truth: before, after, or concurrent.',
    prevention: 'Compare the vectors. A lower Lamport stamp does not mean that it happened before.',
    sentence: v =>
      `${v['node']} said that ${v['first']} ${v['said'] === 'concurrent' ? 'and' : `happened ${v['said']}`} ${v['second']}${v['said'] === 'concurrent' ? ' were concurrent' : ''}. In truth ${v['truth'] === 'concurrent' ? 'neither happened before the other' : `${v['first']} happened ${v['truth']} ${v['second']}`}.`,
  },
}

const facts: FactText<LogicalClocks> = {
  acted(node, action) {
    switch (action.kind) {
      case 'stamp':
        return `${node} stamps an operation with ${action.stamp[0]} and sends it to all.`
      case 'apply':
        return `${node} applies an operation; its clock is ${action.stamp[0]} now.`
      case 'ack':
        return `${node} says that it has that operation already.`
      case 'note':
        return `${node} notes who has its operation.`
      case 'repeat':
        return `${node} sends again what was not acknowledged.`
      case 'set-repeat':
        return `${node} will send again every ${formatSeconds(action.repeatMs, 'whole')} s.`
      case 'answer':
        return `${node} answers: ${action.relation}.`
      case 'too-few':
        return `${node} answers that it knows too few operations.`
    }
  },
  sent: (from, to, message) =>
    message.kind === 'op'
      ? `${from} sends ${to} the operation ${message.entry.name}: ${message.entry.verb} order ${message.entry.order}.`
      : `${from} tells ${to} that it has ${message.name}.`,
  delivered: (to, from, message) =>
    message.kind === 'op'
      ? `${message.entry.name} reaches ${to} from ${from}: ${message.entry.verb} order ${message.entry.order}.`
      : `${to} hears that ${from} has ${message.name}.`,
  timerFired: (node, timer) =>
    timer === 'repeat' ? `${node} has waited long enough for acknowledgements.` : `${node} looks again at what waited.`,
}

const operations = (count: number): string => `${count} ${count === 1 ? 'operation' : 'operations'}`

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    held: (node: string): string => `You hold back an operation of ${node}. Will it be in your book in 10 s?`,
    more: (count: number): string => `Operations in your book: ${count}. Does any book have more?`,
    spread: 'Not all peers have confirmed your last operation. Is it in every book?',
  },
  decision: {
    create: (clock: number): string => `You stamped an order with clock ${clock}.`,
    apply: (name: string, clock: number): string => `You applied ${name} with clock ${clock}.`,
    before: (first: string, second: string): string => `You said that ${first} happened before ${second}.`,
    concurrent: (first: string, second: string): string => `You said that ${first} and ${second} were concurrent.`,
  },
  believed: {
    logLength: (count: number): string => `You knew ${operations(count)}.`,
  },
  actual: {
    applied: 'It was in your book.',
    notApplied: 'It was still not in your book.',
    longestLog: (count: number): string => `The longest book had ${count}.`,
    replicas: (count: number, nodes: number): string => `It was in ${count} of ${nodes} books.`,
    total: (count: number): string => `There were ${count}.`,
    concurrentWith: (count: number): string =>
      count === 0 ? 'You knew every operation so far.' : `It was concurrent with ${operations(count)} that you lacked.`,
    correctTimestamp: (timestamp: string): string => `The rule gives ${timestamp}.`,
    missingDependency: 'It had to wait for an operation that you lacked.',
    deliverable: 'You had all that it depended on.',
    happenedBefore: (node: string, first: string, second: string): string =>
      `${node} knew of ${first} when it made ${second}.`,
    concurrent: (first: number, second: number): string =>
      `Neither knew of the other, with clocks ${first} and ${second}.`,
    peerAhead: (count: number): string =>
      count === 0 ? 'It had nothing new for you.' : `It had ${operations(count)} that you lacked.`,
  },
  botLog: {
    apply: (current: number, received: number, next: number): string =>
      `My clock is ${current}. A message has ${received}. I set my clock to ${next}.`,
    applyEarly: (name: string): string => `${name} depends on something that I lack. I apply it.`,
    before: (first: string, second: string): string => `I say: ${first} happened before ${second}.`,
    concurrent: (first: string, second: string): string => `I say: ${first} and ${second} are concurrent.`,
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
    'no-max': 'I count my own events. What others count is their business.',
    'no-tick': 'Only what I do myself counts. Taking in what others did is no event.',
    'arrival-order': 'What comes first is done first.',
    'total-means-causal': 'The lower stamp came first, so it caused the other.',
  },
  rules: {
    apply: 'Apply an operation once everything that it depends on has been applied: take the maximum, and count it.',
    ack: 'When an operation comes again, say that you have it.',
    note: 'Note who has which of your operations.',
    stamp: 'Give each new order the next clock and vector. Then send it to all nodes.',
    answer: 'Asked which came first, compare the vectors.',
    repeat: (time: DurationFormatter) =>
      `Send again what some peer has not acknowledged: every ${time('repeatMs')}, or as often as you set.`,
  },
  invariants: invariantText,
  facts,
  debrief,
  metrics: {
    spreading: 'Until it is everywhere',
    settled: 'Until all books agree',
    messages: 'Messages an operation',
    concurrent: 'Called concurrent',
  },
}

/** The text of the mission in any language. */
export type LogicalClocksText = TranslatedText<typeof english>
