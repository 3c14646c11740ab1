import type { Translation } from '../../../i18n/catalogue.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import { invariants } from '../claims/index.ts'
import type { InvariantId } from '../claims/index.ts'
import type { Refusal, Relation } from '../types.ts'
import { english as facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'

/**
 * Everything that somebody who plays this mission reads, in English. Another language is a file beside this one, of the
 * same shape.
 */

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

const screen = {
  emptyBook: 'an empty book',
  holds: (count: number): string => `${count} in the book`,
  verbs: { create: 'create', pay: 'pay', ship: 'ship', cancel: 'cancel' },
  did: (verb: string, order: number): string => `${verb} order ${order}`,
  /** In the book, where a line has to hold a whole stamp. */
  entry: (verb: string, order: number): string => `${verb} ${order}`,
  statuses: { none: 'none', open: 'open', paid: 'paid', shipped: 'shipped', cancelled: 'cancelled' },
  statePanel: { clock: 'Your clock', order: (order: number): string => `Order ${order}`, outbox: 'Not everywhere' },
  vector: 'Your vector',
  log: { title: 'Your book, newest first', name: 'Name', what: 'What, order', stamp: 'Stamp', none: 'Nothing yet.' },
  mayLack: (count: number): string => `may lack ${count}`,
  repeat: 'send again',
  waiting: (count: number): string => `${count} ${count === 1 ? 'operation waits' : 'operations wait'} to be applied.`,
  heldBack: (count: number): string =>
    `You hold back ${count} ${count === 1 ? 'operation' : 'operations'}: something before ${count === 1 ? 'it' : 'them'} has not arrived.`,
  sends: (peer: string, name: string, what: string): string => `${peer} sends ${name}: ${what}`,
  stamped: (stamp: string): string => `Stamped ${stamp}.`,
  restsOn: (stamp: string): string => `Stamped ${stamp}. It depends on something that you lack.`,
  haveIt: 'You have it already.',
  got: (peer: string, name: string): string => `${peer} has ${name}`,
  compare: 'which came first?',
  compares: (first: string, second: string): string => `${first} or ${second} first?`,
  bringsNothing: 'It depends on nothing before it.',
  brings: (name: string, stamp: string): string => `After ${name}, stamped ${stamp}.`,
  unknown: (name: string): string => `After ${name}, which you do not have yet.`,
  event: (name: string, what: string, stamp: string): string => `${name}, ${what}: ${stamp}`,
  tooFew: 'too few operations are known',
  placed: (name: string, stamp: string): string => `${name}, stamped ${stamp}`,
  relation: (first: string, second: string, relation: Relation): string =>
    relation === 'concurrent' ? `${first} and ${second} are concurrent` : `${first} is ${relation} ${second}`,
}

const keys = {
  stamp: 'Stamp and send',
  stampField: 'Stamp',
  as: (clock: number): string => `clock ${clock}`,
  apply: 'Apply',
  early: 'it depends on what you lack',
  lacks: (name: string): string => `${name} depends on operations that you lack. Press again to apply it anyway.`,
  ack: 'Say you have it',
  tell: (peer: string): string => `to ${peer}`,
  note: 'Note it',
  hasIt: (peer: string): string => `${peer} has it`,
  repeatEvery: 'Send again every',
  every: 'Every',
  nowEvery: (seconds: number): string => `now ${seconds} s`,
  repeat: 'Send again',
  waiting: (count: number): string => `${count} not everywhere`,
  answer: 'Answer',
  relation: 'The first is',
  before: 'before',
  after: 'after',
  concurrent: 'concurrent',
  first: (name: string): string => `${name} first`,
  neither: 'Neither',
  isBefore: (first: string, second: string): string => `${first} before ${second}`,
  isAfter: (first: string, second: string): string => `${first} after ${second}`,
  areConcurrent: 'they are concurrent',
  tooFew: 'Too few yet',
  fewer: 'two operations of two nodes are needed',
}

/** Why an action cannot be done. */
const refusals: MissionRefusalFormatters<Refusal> = {
  'asks-which-first': () => 'This client asks which came first.',
  'places-order': () => 'This client places an order.',
  'not-in-book': ({ name }) => `It builds on ${name}, which is not in your book yet.`,
  'in-book': () => 'It is in your book already.',
  'too-few-operations': () => 'Two operations of two nodes are needed.',
}

export const english = {
  title: 'Whose event came first?',
  lesson,
  screen,
  keys,
  refusals,
  timers: {} as { readonly [name: string]: string },
  behind: 'operations',
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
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
  invariants: { ...invariants } as { readonly [C in InvariantId]: InvariantText },
  facts,
  debrief,
  metrics: {
    spreading: 'Until it is everywhere',
    settled: 'Until all books agree',
    messages: 'Messages an operation',
    concurrent: 'Called concurrent',
  },
}

/** The words of the mission in any language. */
export type ClockWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: { readonly [C in InvariantId]: InvariantText }
  readonly facts: FactWords
}
