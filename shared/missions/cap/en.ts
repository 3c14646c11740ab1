// The English text of the mission. Its shape is the type of every translation.

import type { Translation } from '../../i18n/catalogue.ts'
import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import { formatSeconds } from '../../invariants/common/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import { CONVERGE_WITHIN_MS, POST_WITHIN_MS } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import type { Action, Cap, Message, Operation, Reply } from './state.ts'

const lesson: Lesson = {
  brief:
    'Your node runs a bank and a chat. All nodes share one account: each holds a part, and lends from it. While the network works, CAP makes you give up nothing: wait a moment, and be sure. Only a partition makes you choose: answer now, or refuse. The price is on the key.',
  ruleCard: {
    title: 'Rules of the account',
    rules: [
      { strong: 'Pay from your own part.', rest: 'That is safe, in a partition too.' },
      { strong: 'Too little? Borrow', rest: 'from a peer that you hear. If none can lend, refuse.' },
      { strong: 'No cut? CAP takes nothing.', rest: 'Wait until all have answered: that is “sure”.' },
      { strong: 'A peer is silent? Mark it', rest: '“so far”, unless refusing costs less.' },
      { strong: 'The chat goes on.', rest: 'Hold a reply back until its post is here.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'CAP asks its question only during a partition. With a whole network, “sure” costs only a short wait.',
      question: 'No link is broken. What does CAP make this bank give up?',
      answers: ['Nothing', 'Some answers', 'Being sure', 'One of three, as we choose'],
    },
    {
      atMs: 12_000,
      cue: 'Cut the cluster in halves. The bank degrades: it pays less, and marks its balances. The chat goes on.',
      faultType: 'partition',
      question: 'You are cut off. Which request can you not serve, whatever you hold?',
      answers: ['A deposit', 'A small withdrawal', 'A sure balance', 'A post'],
    },
    {
      atMs: 85_000,
      cue: 'The cut has healed, and the nodes reconcile. Each list has one writer, so the longer copy is right.',
      question: 'Both sides paid and took posts. Whose work is thrown away?',
      answers: ['That of the smaller side', 'The older work', 'Nobody’s'],
    },
    {
      atMs: 145_000,
      cue: 'Cut one node off. It has no majority, and still pays from its part.',
      faultType: 'partition',
    },
    {
      atMs: 220_000,
      cue: 'Halves again. Then change the prices and play once more: with refusals at 5 and mistakes at 2, it pays to pay everybody.',
      faultType: 'partition',
      question: 'A cash machine is cut off from its bank. A client wants 20. What should it do?',
      answers: ['Always refuse', 'Always pay', 'Pay up to a limit'],
    },
  ],
  questions: [
    {
      question: 'The bank refused clients while the account had money. What did it get for that?',
      facts: 'unpaid',
      answers: ['No overdraft, ever', 'Faster answers', 'Fewer messages', 'Nothing'],
    },
    {
      question: 'When was “sure” impossible, however long a node waited?',
      facts: 'fresh-or-marked',
      answers: ['Always', 'Only during a partition', 'Only on the smaller side', 'Never'],
    },
    {
      question: 'Dynamo takes writes on both sides of a partition, and reconciles them later. What did the same here?',
      facts: 'chat-open',
      answers: ['The chat', 'The sure balance', 'The loans'],
    },
    {
      question: 'Kafka can be set to refuse a write when too few copies are in sync. What is most like that here?',
      facts: 'no-overdraft',
      answers: ['Refusing to pay without a loan', 'Saying “so far”', 'Taking every post'],
    },
    {
      question: 'What did the chat give up, to stay open?',
      facts: 'reply-after-parent',
      answers: ['Showing the newest posts', 'The order of post and reply', 'Some posts, for ever'],
    },
  ],
  glossary: {
    CAP: 'During a partition a system cannot both answer at every node and act like one copy. Without one it can.',
    partition: 'A cut in the network: some nodes run, but cannot reach each other.',
    available: 'Every node that runs gives a real answer. A refusal is none.',
    degrade: 'To offer less during a fault, and not stop altogether.',
    mark: 'To tell the client that an answer may be old.',
    reconcile: 'To bring copies together again after they went apart.',
    overdraft: 'More was paid out than the account held.',
    escrow: 'Each node gets a part of an amount, and may spend that part without asking.',
  },
}

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  'no-overdraft': {
    statement: 'All nodes together never pay out more than the account holds.',
    prevention: 'Pay only from your own part, and take what you lend out of it.',
    sentence: values =>
      `${values['node']} paid at ${formatSeconds(values['atMs'])}. By then ${values['paidOut']} had left the account, and only ${values['paidIn']} had come in. ${values['debtor']} was ${values['debt']} beyond its part.`,
  },
  'fresh-or-marked': {
    statement: 'A balance that is called sure counts every payment and deposit that was finished before the question.',
    prevention: 'Say "sure" only when every peer has sent its lists since the question. If not, mark it "so far".',
    sentence: values =>
      `${values['node']} was asked for the balance at ${formatSeconds(values['askedMs'])} and said "${values['amount']}, sure". It did not count money that ${values['maker']} had paid or taken at ${formatSeconds(values['madeMs'])}.`,
  },
  'reply-after-parent': {
    statement: 'The chat never shows a reply without the post that it answers.',
    prevention: 'Hold a reply back until all posts above it have arrived.',
    sentence: values =>
      `${values['node']} showed a reply at ${formatSeconds(values['atMs'])}, without the post that it answers.`,
  },
  'chat-open': {
    statement: `A node that runs takes every post within ${formatSeconds(POST_WITHIN_MS)}, in a cut too.`,
    prevention: 'Take a post at once and pass it on later. It needs no word from any peer.',
    sentence: values =>
      `${values['node']} was given a post at ${formatSeconds(values['atMs'])}, and had not taken it ${formatSeconds(POST_WITHIN_MS)} later.`,
  },
  'same-lists': {
    statement: `Within ${formatSeconds(CONVERGE_WITHIN_MS)} of a heal, every node has all that was done before it.`,
    prevention: 'Send your lists to all, again and again. Of two copies of a list keep the longer one.',
    sentence: values =>
      `${values['maker']} served a client at ${formatSeconds(values['madeMs'])}, and all was healed at ${formatSeconds(values['healedMs'])}. Some node still did not know of it ${formatSeconds(CONVERGE_WITHIN_MS)} later.`,
  },
}

const view = {
  share: (share: number): string => `holds ${share}`,
  lastKnownShare: (share: number): string => `held ${share} then`,
  statePanel: { share: 'Your part', balance: 'Balance so far' },
  silent: (peers: readonly string[]): string => `${formatList(peers)} ${peers.length === 1 ? 'is' : 'are'} silent`,
  noPartition: 'You hear all. With no cut, CAP makes you give up nothing',
  operation(operation: Operation): string {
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
  yourShare: (share: number): string => `Your part is ${share}.`,
  shortfall: (share: number, needed: number): string => `Your part is ${share}: ${needed} too little.`,
  awaitingLoan: (lender: string, needed: number): string => `You asked ${lender} for ${needed}. Wait for its answer.`,
  noLoan: (lender: string, needed: number): string => `No loan from ${lender}, and ${needed} too little. Decide now.`,
  notQueried: (balance: number): string => `You count ${balance}. Nobody was asked yet.`,
  allAnswered: (balance: number): string => `You count ${balance}. All have answered.`,
  awaitingPeers: (balance: number, peers: readonly string[]): string =>
    `You count ${balance}. Wait: ${formatList(peers)} may still answer.`,
  unanswered: (balance: number, peers: readonly string[]): string =>
    `You count ${balance}. No answer from ${formatList(peers)}.`,
  parentMissing: 'A reply is here, but its post is not.',
  needsNoPeer: 'This needs no word from any peer.',
  requestsLedgers: (peer: string): string => `${peer} asks for your lists`,
  requestsLoan: (peer: string, amount: number): string => `${peer} wants to borrow ${amount}`,
  requestedLoan: (peer: string, amount: number): string => `${peer} asked for a loan of ${amount}`,
  lent: (peer: string, lent: number, asked: number): string =>
    lent === 0 ? `${peer} asked for ${asked}: none to spare` : `${peer} asked for ${asked}: you lent ${lent}`,
  sends: {
    news: (peer: string): string => `${peer} sends its lists`,
    lists: (peer: string): string => `${peer} answers with its lists`,
    loan: (peer: string): string => `${peer} lent what it could spare`,
  },
  reply(reply: Reply): string {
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
    /** Each post replies to the previous one. */
    topics: [
      ['Who has the key?', 'I do. Room 4.', 'On my way!', 'Bring coffee.'],
      ['I lost my cat.', 'Found her!', 'That is great news.', 'She is asleep now.'],
      ['Is the exam today?', 'No, on Friday.', 'What a relief.', 'Study with me?'],
      ['Pizza or soup?', 'Pizza, of course.', 'I will order two.', 'No olives, please.'],
      ['The build is red.', 'I fixed it.', 'Well done!', 'It is red again.'],
    ],
  },
  drawing: {
    title: (shares: number): string => `One account, ${shares} parts`,
    yours: 'yours to pay',
    justLent: (amount: number): string => `you just lent ${amount}`,
    withdrawal: (amount: number): string => `customer wants ${amount}`,
    shortfall: (needed: number): string => `${needed} more`,
    sureBalance: (balance: number): string => `together ${balance}, and all have answered`,
    knownBalance: (balance: number): string => `together ${balance}, as far as you know`,
    summary: (share: number, balance: number, unknown: number): string =>
      `Your part is ${share}, of ${balance} in the account. Parts of which you have no fresh news: ${unknown}.`,
  },
}

const buttons = {
  pay: 'Pay',
  earns: 'earns 1',
  earnsNothing: 'earns 0',
  costs: (price: number): string => `costs ${price}`,
  ifOverdrawn: (price: number): string => `−${price} if overdrawn`,
  ifWrong: (price: number): string => `−${price} if wrong`,
  warnBeyondShare: (share: number): string =>
    `Your part is only ${share}. The rest may be spent already. Press again to pay anyway.`,
  borrow: 'Borrow',
  lenderShare: (peer: string, share: number): string => `${peer} holds ${share}`,
  fromAPeer: 'from a peer',
  refuse: 'Refuse',
  deposit: 'Take it',
  replySure: 'Say “sure”',
  replyMarked: 'Say “so far”',
  warnUnanswered: (peers: readonly string[]): string =>
    `${formatList(peers)} may have paid or taken money. Press again to say “sure” anyway.`,
  queryPeers: 'Ask all',
  forLedgers: 'for their lists',
  post: 'Take the post',
  show: 'Show the chat',
  holdBack: 'Hold it back',
  showAll: 'Show all',
  warnParentMissing: 'The reader would see a reply without its post. Press again to show it anyway.',
  lend: 'Lend',
  ofYourShare: (amount: number): string => `${amount} of your part`,
  lendAndKeep: 'Lend and keep',
  warnDoubleSpend: 'Two nodes could then pay out the same money. Press again to do it anyway.',
  sendLedgers: 'Send your lists',
  merge: 'Reconcile',
  newerWins: 'the longer list stays',
  gossip: 'Send news',
  toAll: 'your lists, to all',
  setPolicy: 'Set your policy',
  balanceTimeoutField: 'Wait for “sure”',
  creditField: 'Pay beyond your part',
}

const refusals: MissionRefusalFormatters<Cap['refusal']> = {
  'wants-another-thing': () => 'This client wants something else.',
  'has-enough': () => 'You need no loan for this client.',
}

const actionPhrases: { readonly [K in Exclude<Action['kind'], 'borrow' | 'set-policy'>]: string } = {
  pay: 'pays',
  refuse: 'refuses its client',
  deposit: 'takes a deposit',
  'ask-all': 'asks all for their lists',
  'say-sure': 'tells the balance as sure',
  'say-so-far': 'tells the balance, marked "so far"',
  post: 'takes a post',
  show: 'shows the chat',
  'hold-back': 'shows the chat, and holds a reply back',
  'show-all': 'shows every post that it has of a thread',
  lend: 'lends what it can',
  'lend-and-keep': 'lends, and still counts the money as its own',
  tell: 'answers with its lists',
  merge: 'reconciles the lists',
  news: 'sends its lists to all',
}

function messagePhrase(message: Message): string {
  switch (message.kind) {
    case 'news':
      return 'news of the account and the chat'
    case 'ask-lists':
      return 'a question for the lists'
    case 'lists':
      return 'the lists that were asked for'
    case 'ask-loan':
      return `a request for a loan of ${message.amount}`
    case 'loan':
      return 'the answer about a loan'
  }
}

const facts: FactText<Cap> = {
  acted(node, action) {
    if (action.kind === 'borrow') return `${node} asks ${action.from} for a loan.`
    return action.kind === 'set-policy'
      ? `${node} now waits ${formatSecondsWithUnit(action.patienceMs, 'whole')} to be sure, and pays up to ${action.credit} beyond its part.`
      : `${node} ${actionPhrases[action.kind]}.`
  },
  sent: (from, to, message) => `${from} sends ${to} ${messagePhrase(message)}.`,
  delivered: (to, from, message) => `${to} gets from ${from} ${messagePhrase(message)}.`,
  timerFired: (node, timer) => (timer === 'news' ? `${node} is due to send news.` : `${node} has waited long enough.`),
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    lessOrMore: ['Less', 'The same', 'More'],
    share: (peer: string, share: number): string => `${peer} is silent. It held ${share}. What does it hold now?`,
    balance: (balance: number): string => `You count ${balance} in the account. What is really in it?`,
    posts: 'Has another node taken a post that you do not have?',
    reach: 'Could you get a sure balance now?',
  },
  decision: {
    pay: (amount: number, share: number): string => `You paid ${amount}, with a part of ${share}.`,
    borrow: (amount: number, peer: string): string => `You asked ${peer} for a loan of ${amount}.`,
    refuseWithdrawal: (amount: number, share: number): string =>
      `You refused to pay ${amount}, with a part of ${share}.`,
    replySure: (balance: number, missing: number): string =>
      `You said “${balance}, sure” with ${missing === 0 ? 'all answers' : `${missing} ${missing === 1 ? 'answer' : 'answers'} missing`}.`,
    replyMarked: (balance: number): string => `You said “${balance}, so far”.`,
    refuseBalance: 'You refused to tell the balance.',
    refuseOther: 'You turned a client away.',
    'hold-back': 'You held a reply back.',
    'show-all': 'You showed a reply without its post.',
    lendAndKeep: 'You lent money, and kept it in your part.',
    setCredit: (credit: number): string => `You let your node pay ${credit} beyond its part.`,
  },
  believed: {
    balance: (balance: number): string => `You counted ${balance}.`,
    share: (share: number): string => `You thought ${share} was yours.`,
    reply: 'You had only the reply.',
    chat: 'Your chat looked whole.',
  },
  actual: {
    balance: (balance: number): string => `The account held ${balance}.`,
    overdrawn: (amount: number): string => `It was overdrawn by ${amount}.`,
    lentAway: (amount: number): string => `You had lent ${amount} away.`,
    share: (peer: string, share: number): string => `${peer} held ${share}.`,
    peerShare: (share: number): string => `It held ${share}.`,
    unreachable: (peer: string): string => `${peer} was out of reach.`,
    reachable: (count: number, nodes: number): string => `You could reach ${count} of ${nodes} nodes.`,
    missingPosts: (count: number): string => `You lacked ${count} ${count === 1 ? 'post' : 'posts'}.`,
    couldWait: 'Nothing was cut: you could wait, and be sure.',
    allAnswered: 'All had answered: you could say “sure”.',
    timeForLoan: 'There was still time for a loan.',
    upToDate: 'It counted all that was finished before the question.',
    parentElsewhere: 'Its post was at another node.',
    neededNoPeer: 'That request needed no other node.',
    countedTwice: 'Two nodes counted the same money.',
    neverOverdrawn: 'So it could never overdraw the account.',
    mayOverdraw: (credit: number): string => `So it could overdraw the account by ${credit}.`,
  },
  botLog: {
    pay: (share: number, amount: number): string => `My part is ${share}. I pay ${amount}.`,
    replySure: (answered: number, peers: number): string =>
      `${answered} of ${peers} peers have answered. I say “sure”.`,
    replyMarked: (answered: number, peers: number): string =>
      `${answered} of ${peers} peers have answered. I say “so far”.`,
    lend: 'A peer asks for a loan. What I lend leaves my part.',
    'lend-and-keep': 'A peer asks for a loan. I lend, and my part stays as it is.',
    'hold-back': 'A reply is here before its post. I show the rest.',
    'show-all': 'A reply is here before its post. I show what I have.',
    refusePost: 'A client brings a post. I refuse it.',
    noGossip: 'My lists are on my disk. I send them to nobody.',
  },
}

export const english = {
  title: 'Answer now, or be sure?',
  lesson,
  view,
  buttons,
  refusals,
  progressUnit: 'entries',
  prices: {
    refusedCosts: 'A refusal costs',
    markedCosts: '“So far” takes off',
    wrongCosts: 'A severe mistake costs',
  },
  misconceptions: {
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
    'say-so-far': (time: DurationFormatter) =>
      `Say “so far” when a peer is silent, or after ${time('balanceTimeoutMs')}.`,
    refuse: 'Refuse when no loan can come in time, or when “so far” would cost more.',
    news: (time: DurationFormatter) =>
      `Every ${time('gossipIntervalMs')}, send your lists to all, and ask again who has not answered.`,
  },
  invariants,
  facts,
  debrief,
  metrics: {
    unpaid: 'Withdrawals not paid',
    marked: 'Balances marked',
    posted: 'Posts taken',
    recovery: 'Until sure again',
  },
}

export type CapText = TranslatedText<typeof english>
export type DebriefText = Translation<typeof debrief>
