import type { Translation } from '../../../i18n/catalogue.ts'
import { formatList } from '../../../i18n/format.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import { invariants } from '../claims/index.ts'
import type { InvariantId } from '../claims/index.ts'
import type { Operation, Refusal, Reply } from '../types.ts'
import { english as facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'
import { lesson } from './lesson-en.ts'

/** Everything that somebody who plays this mission reads, in English. */

const screen = {
  holds: (part: number): string => `holds ${part}`,
  held: (part: number): string => `held ${part} then`,
  statePanel: { part: 'Your part', balance: 'Balance so far' },
  silent: (peers: readonly string[]): string => `${formatList(peers)} ${peers.length === 1 ? 'is' : 'are'} silent`,
  noCut: 'You hear all. With no cut, CAP makes you give up nothing',
  command(operation: Operation): string {
    switch (operation.kind) {
      case 'withdraw':
      case 'deposit':
        return `${operation.kind} ${operation.amount}`
      case 'balance':
        return 'balance'
      case 'post':
        return 'post in chat'
      case 'read':
        return 'read chat'
    }
  },
  youHold: (part: number): string => `Your part is ${part}.`,
  lacks: (part: number, lack: number): string => `Your part is ${part}: ${lack} too little.`,
  awaits: (lender: string, lack: number): string => `You asked ${lender} for ${lack}. Wait for its answer.`,
  noLoan: (lender: string, lack: number): string => `No loan from ${lender}, and ${lack} too little. Decide now.`,
  nobodyAsked: (balance: number): string => `You count ${balance}. Nobody was asked yet.`,
  allTold: (balance: number): string => `You count ${balance}. All have answered.`,
  mayTell: (balance: number, peers: readonly string[]): string =>
    `You count ${balance}. Wait: ${formatList(peers)} may still answer.`,
  notTold: (balance: number, peers: readonly string[]): string =>
    `You count ${balance}. No answer from ${formatList(peers)}.`,
  hasGap: 'A reply is here, but its post is not.',
  needsNobody: 'This needs no word from any peer.',
  asksLists: (peer: string): string => `${peer} asks for your lists`,
  asksLoan: (peer: string, amount: number): string => `${peer} wants to borrow ${amount}`,
  askedLoan: (peer: string, amount: number): string => `${peer} asked for a loan of ${amount}`,
  lent: (peer: string, lent: number, asked: number): string =>
    lent === 0 ? `${peer} asked for ${asked}: none to spare` : `${peer} asked for ${asked}: you lent ${lent}`,
  sends: {
    news: (peer: string): string => `${peer} sends its lists`,
    lists: (peer: string): string => `${peer} answers with its lists`,
    loan: (peer: string): string => `${peer} lent what it could spare`,
  },
  replied(reply: Reply): string {
    switch (reply.kind) {
      case 'paid':
        return `paid ${reply.amount}`
      case 'deposited':
        return `took a deposit of ${reply.amount}`
      case 'posted':
        return 'took a post'
      case 'balance':
        return `${reply.amount}, ${reply.isSure ? 'sure' : 'so far'}`
      case 'thread':
        return reply.held === 0 ? 'showed the chat' : `showed the chat, ${reply.held} held back`
      case 'refused':
        return 'refused'
    }
  },
  chat: {
    title: 'At the chat',
    empty: 'Nobody has written yet.',
    missing: 'a post that has not arrived',
    held: 'Held until the post above it is here.',
    authors: ['Mia', 'Leo'],
    /** Each line answers the one before it. */
    topics: [
      ['Who has the key?', 'I do. Room 4.', 'On my way!', 'Bring coffee.'],
      ['I lost my cat.', 'Found her!', 'That is great news.', 'She is asleep now.'],
      ['Is the exam today?', 'No, on Friday.', 'What a relief.', 'Study with me?'],
      ['Pizza or soup?', 'Pizza, of course.', 'I will order two.', 'No olives, please.'],
      ['The build is red.', 'I fixed it.', 'Well done!', 'It is red again.'],
    ],
  },
  drawing: {
    title: (parts: number): string => `One account, ${parts} parts`,
    yours: 'yours to pay',
    justLent: (amount: number): string => `you just lent ${amount}`,
    wants: (amount: number): string => `customer wants ${amount}`,
    more: (lack: number): string => `${lack} more`,
    sure: (balance: number): string => `together ${balance}, and all have answered`,
    soFar: (balance: number): string => `together ${balance}, as far as you know`,
    summary: (part: number, balance: number, unknown: number): string =>
      `Your part is ${part}, of ${balance} in the account. Parts of which you have no fresh news: ${unknown}.`,
  },
}

const keys = {
  pay: 'Pay',
  earns: 'earns 1',
  earnsNothing: 'earns 0',
  costs: (price: number): string => `costs ${price}`,
  ifOverdrawn: (price: number): string => `−${price} if overdrawn`,
  ifWrong: (price: number): string => `−${price} if wrong`,
  beyondPart: (part: number): string =>
    `Your part is only ${part}. The rest may be spent already. Press again to pay anyway.`,
  borrow: 'Borrow',
  from: (peer: string, part: number): string => `${peer} holds ${part}`,
  fromPeer: 'from a peer',
  refuse: 'Refuse',
  deposit: 'Take it',
  sure: 'Say “sure”',
  soFar: 'Say “so far”',
  notTold: (peers: readonly string[]): string =>
    `${formatList(peers)} may have paid or taken money. Press again to say “sure” anyway.`,
  askAll: 'Ask all',
  forLists: 'for their lists',
  post: 'Take the post',
  show: 'Show the chat',
  holdBack: 'Hold it back',
  showAll: 'Show all',
  parentMissing: 'The reader would see a reply without its post. Press again to show it anyway.',
  lend: 'Lend',
  ofYourPart: (amount: number): string => `${amount} of your part`,
  lendAndKeep: 'Lend and keep',
  paidTwice: 'Two nodes could then pay out the same money. Press again to do it anyway.',
  tell: 'Send your lists',
  merge: 'Reconcile',
  longerStays: 'the longer list stays',
  news: 'Send news',
  toAll: 'your lists, to all',
  setPolicy: 'Set your policy',
  patience: 'Wait for “sure”',
  credit: 'Pay beyond your part',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'wants-another-thing': () => 'This client wants something else.',
  'has-enough': () => 'You need no loan for this client.',
}

export const english = {
  title: 'Answer now, or be sure?',
  lesson,
  screen,
  keys,
  refusals,
  behind: 'entries',
  prices: {
    refusedCosts: 'A refusal costs',
    markedCosts: '“So far” takes off',
    wrongCosts: 'A severe mistake costs',
  },
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
    'pays-everywhere': 'There is surely money in the account. Every node can pay.',
    'lends-and-keeps': 'What I lend is still mine, so I can still pay it out.',
    'all-sure': 'I have a copy of every list, so I know the balance.',
    'shows-all': 'Whatever has arrived can be shown.',
    'keeps-to-itself': 'My clients have their answers. The others need not know.',
    'refuses-all': 'A post that the others do not have yet is too risky to take.',
  },
  rules: {
    merge: 'Reconcile: of two copies of a list, keep the longer one.',
    tell: 'When asked for your lists, send them once they are on disk.',
    lend: 'Lend what is asked, as far as you can spare it. Take it out of your part first.',
    deposit: 'Take every deposit. It cannot cause an overdraft.',
    post: 'Take every post, in a partition too.',
    show: 'Show a thread that has no gap.',
    'hold-back': 'Hold a reply back until the post that it answers is here.',
    'ask-all': 'For a balance, ask every peer for its lists.',
    pay: 'Pay when your own part is enough.',
    borrow: 'When your part is too small, borrow from the richest peer that you hear.',
    'say-sure': 'Say “sure” when every peer has answered since the question.',
    'say-so-far': (time: DurationFormatter) => `Say “so far” when a peer is silent, or after ${time('patienceMs')}.`,
    refuse: 'Refuse when no loan can come in time, or when “so far” would cost more.',
    news: (time: DurationFormatter) =>
      `Every ${time('newsMs')}, send your lists to all, and ask again who has not answered.`,
  },
  invariants: { ...invariants } as { readonly [C in InvariantId]: InvariantText },
  facts,
  debrief,
  metrics: {
    unpaid: 'Withdrawals not paid',
    marked: 'Balances marked',
    posted: 'Posts taken',
    recovery: 'Until sure again',
  },
}

/** The words of the mission in any language. */
export type CapWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: { readonly [C in InvariantId]: InvariantText }
  readonly facts: FactWords
}
