import { formatClock, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import { QUEUE_CAPACITY } from './state.ts'
import type { ActionInFact, ExactlyOnceTypes, Refusal } from './state.ts'

const lesson: Lesson = {
  brief:
    'Shops ask one bank to charge their customers (the clients). Messages get lost, so a shop may have to ask again. Each purchase has an id, called its key. Use it so that every customer pays exactly once.',
  ruleCard: {
    title: 'Rules of payment',
    rules: [
      { strong: 'Shops send at least once.', rest: 'After a timeout they retry with the same idempotency key.' },
      { strong: 'The bank charges at most once.', rest: 'Deduplication: it looks up each key in its ledger.' },
      { strong: 'Reply “paid”', rest: 'only after the bank responds “charged” for that purchase.' },
      {
        strong: 'Exponential backoff:',
        rest: time => `a shop waits ${time('initialTimeoutMs')}, then twice as long each time.`,
      },
      { strong: 'Load shedding:', rest: 'the bank queues six charges, and rejects more as “busy”.' },
    ],
  },
  roles: {
    till: {
      name: 'Shop',
      description:
        'You are a shop. You ask the bank to charge your customers (the clients), and tell them once it has. If the bank does not answer, ask again, but never make anybody pay twice.',
      ruleCard: {
        title: 'Rules of the shop',
        rules: [
          { strong: 'The purchase is the idempotency key,', rest: 'like c2-7. Use it on every attempt.' },
          { strong: 'Reply “paid”', rest: 'only after the bank responds “charged” for that purchase.' },
          { strong: 'Never reply “not charged”:', rest: 'any attempt, at any shop, may be charged.' },
          {
            strong: 'Exponential backoff:',
            rest: time =>
              `retry after ${time('initialTimeoutMs')}, then double the timeout each time. You may retry early if the customer is about to leave.`,
          },
          { strong: 'After “busy”,', rest: 'restart your timeout.' },
        ],
      },
    },
    bank: {
      name: 'Bank',
      description:
        'You are the bank. Shops ask you to charge their customers (the clients), and some ask twice. Each purchase has an id, its key. Charge each key once, and keep your queue short.',
      ruleCard: {
        title: 'Rules of the bank',
        rules: [
          { strong: 'A new key? Charge it,', rest: 'even if the client and amount are the same.' },
          { strong: 'A key already in your ledger?', rest: 'It is a duplicate. Only respond “charged”.' },
          { strong: 'Load shedding:', rest: 'six charges may wait. Reject more, or a key that is already queued.' },
          { strong: time => `Processing takes ${time('serviceTimeMs')}`, rest: 'per charge, even for a duplicate.' },
          { strong: 'A crash empties the queue.', rest: 'The ledger is on disk.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 1_000,
      cue: 'Duplicate some charges. They arrive twice although no shop has retried.',
      faultType: 'duplicate',
    },
    {
      atMs: 8_000,
      cue: 'Drop the bank’s first responses. The shops will soon time out and have to decide.',
      faultType: 'one-way',
    },
    {
      atMs: 24_000,
      cue: 'Drop 30% of all messages. Ask a shop to read its three stories aloud.',
      faultType: 'loss',
      question: 'A shop times out. What does it know about the money?',
      answers: ['It has moved', 'It has not moved', 'Nothing: both are possible'],
    },
    {
      atMs: 100_000,
      cue: 'Hold back all charges, then release them at once. The retries now fill the queue too.',
      faultType: 'hold',
      question: 'The queue is full. What helps most?',
      answers: ['A longer queue', 'Shops retry sooner', 'The bank sheds load and shops back off'],
    },
    {
      atMs: 185_000,
      cue: 'Drop only the bank’s responses. It takes the money, but no shop finds out.',
      faultType: 'one-way',
    },
    {
      atMs: 196_000,
      cue: 'Crash the bank. The retries arrive after it restarts.',
      faultType: 'crash',
      question: 'Where must the bank store the keys that it has charged?',
      answers: ['In memory', 'On disk, with the ledger entry', 'At the shops'],
    },
    {
      atMs: 245_000,
      cue: 'Drop all charges from one shop. A real shop has a circuit breaker: after repeated failures it stops sending for a while.',
      faultType: 'one-way',
    },
  ],
  questions: [
    {
      question:
        'A shop retries until it receives “charged”. What is the strongest guarantee about the delivery of its charge?',
      facts: 'no-lost-payment',
      answers: ['At most once', 'At least once', 'Exactly once'],
    },
    {
      question:
        'A client times out and goes to another shop. Which idempotency key gets every purchase charged exactly once?',
      facts: 'no-double-charge',
      answers: ['One for each attempt', 'One for each shop', 'One for each purchase', 'Client and amount'],
    },
    {
      question: 'The bank is slow, and each retry lengthens its queue. What does a shop’s circuit breaker do?',
      facts: 'charges',
      answers: ['It retries sooner', 'It stops sending for a while', 'It creates a new key'],
    },
    {
      question:
        'Kafka numbers the messages of each producer and discards a number that it has already seen. What happens exactly once?',
      facts: 'no-double-charge',
      answers: ['The sending', 'The arrival', 'The write to its log', 'An email that a consumer sends'],
    },
    {
      question:
        'Dynamo keeps both versions of a cart and merges them, so “add the hat” may arrive twice. Why does a bank need idempotency keys?',
      facts: 'no-double-charge',
      answers: ['Its network is worse', 'Paying twice is not the same as paying once', 'It has more clients'],
    },
  ],
  glossary: {
    'idempotency key':
      'An identifier for one operation. Every attempt carries the same one, so the receiver can detect duplicates.',
    idempotent: 'Having the same effect whether it is done once or several times.',
    duplicate: 'A message that repeats an earlier one, because of a retry or a network fault.',
    deduplication: 'Detecting a duplicate by its idempotency key, and responding without repeating its effect.',
    ledger: 'The bank’s record on disk of every payment, with its key. A purchase is charged once it is in the ledger.',
    timeout: 'How long a sender waits for a response. When it expires, the outcome is still unknown.',
    retry: 'Another attempt at a request that has not been confirmed.',
    'at least once': 'The sender retries until it gets a response. Nothing is lost, but a message may arrive twice.',
    'at most once': 'An operation is never performed a second time, but it may not be performed at all.',
    'exactly once':
      'At-least-once delivery with at-most-once processing. A message may arrive twice, but takes effect once. This is the mission’s guarantee.',
    backoff:
      'Waiting longer before each retry; exponential if the wait is multiplied. Real systems add random jitter to spread retries out.',
    queue: 'The charges that the bank has accepted but not yet processed, in order of arrival.',
    'load shedding':
      'Rejecting some requests under overload, so that the others are served in time. The bank’s “busy” does this.',
    backpressure:
      'A signal from an overloaded receiver that makes its senders slow down. Unlike load shedding, it rejects nothing.',
    latency: 'The time from a client’s request to its reply.',
    'circuit breaker':
      'After repeated failures, a caller stops sending for a while. It then lets one request through as a test.',
  },
}

const clock = (ms: Json | undefined): string => formatClock(Number(ms), 'm:ss')

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  'no-double-charge': {
    name: 'No double charge',
    statement: 'No purchase is charged twice.',
    prevention:
      'Use the purchase as the idempotency key on every attempt, and charge a key only if it is not in the ledger on disk.',
    sentence: v =>
      `A client paid twice: ${v['bank']} charged purchase ${v['purchase']} at ${clock(v['firstBookedAtMs'])} and again at ${clock(v['atMs'])}. ${
        v['newKey'] === null
          ? `The key was the same${v['hadCrashed'] === true ? `, and ${v['bank']} had crashed in between` : ''}.`
          : `${v['atFault']} had sent it with a new key, ${v['newKey']}.`
      }`,
  },
  'no-lost-payment': {
    name: 'No lost payment',
    statement: 'If a client is told "paid", the bank has persisted the payment.',
    prevention: 'A shop replies "paid" only after "charged". The bank responds "charged" only for a key in its ledger.',
    sentence: v =>
      `${v['till']} told a client "paid" at ${clock(v['atMs'])}, but purchase ${v['purchase']} was not charged.${
        v['atFault'] === v['till'] ? '' : ` ${v['atFault']} had confirmed it.`
      }`,
  },
  'no-hidden-charge': {
    name: 'No hidden charge',
    statement: 'If a client is told "not charged", no money moves for that purchase.',
    prevention: 'A timeout does not mean failure. Retry with the same key until the bank confirms the charge.',
    sentence: v =>
      `${v['atFault']} told a client "not charged" at ${clock(v['repliedAtMs'])}, but ${v['bank']} charged purchase ${v['purchase']} at ${clock(v['bookedAtMs'])}.`,
  },
  'short-line': {
    name: 'Bounded queue',
    statement: 'At most six charges wait in the bank’s queue.',
    prevention: 'When the queue is full, reject new charges as "busy".',
    sentence: v =>
      `${v['atFault']} accepted another charge at ${clock(v['atMs'])}, so ${v['waiting']} were waiting in its queue.`,
  },
}

const actionPhrases = {
  charge: 'sends a charge with the purchase as its idempotency key',
  retry: 'retries with the same key',
  'charge-with-new-key': 'sends a charge with a new key',
  'reply-paid': 'replies “paid”',
  'reply-not-charged': 'replies “not charged”',
  enqueue: 'adds a charge to its queue',
  reject: 'rejects a charge as “busy”',
  book: 'carries out the charge at the head of its queue',
  'ack-duplicate': 'treats the charge as a duplicate, and moves no money',
}

const facts: MissionFactText<ExactlyOnceTypes> = {
  acted: (node, action) =>
    action.kind === 'set-backoff'
      ? `${node} sets its first timeout to ${formatSecondsWithUnit(action.initialTimeoutMs)}, and its backoff multiplier to ${action.backoffMultiplier}.`
      : action.kind === 'set-queue-capacity'
        ? `${node} sets its queue capacity to ${action.queueCapacity}.`
        : `${node} ${actionPhrases[action.kind]}.`,
  sent: (from, to, message) =>
    message.kind === 'charge'
      ? `${from} asks ${to} to charge ${message.amount} under the key ${message.key}.`
      : message.kind === 'booked'
        ? `${from} tells ${to} that ${message.key} is charged.`
        : `${from} tells ${to} that it is too busy for ${message.key}.`,
  delivered: (to, from, message) =>
    message.kind === 'charge'
      ? `${to} receives a charge of ${message.amount} from ${from}, with the key ${message.key}.`
      : message.kind === 'booked'
        ? `${to} learns that ${from} has charged ${message.key}.`
        : `${to} learns that ${from} is too busy for ${message.key}.`,
  timerFired: (node, timer) =>
    timer === 'service' ? `${node} is ready to decide on the next charge.` : `${node} times out waiting for the bank.`,
}

/** Steps of a witness, which say what the ledger held. */
const evidence = {
  ledger: (bank: string, purchase: string, keys: readonly string[]): string =>
    `${bank}'s ledger on disk has ${keys.length === 1 ? '1 entry' : `${keys.length} entries`} for purchase ${purchase}, with the ${keys.length === 1 ? 'key' : 'keys'} ${keys.join(', ')}.`,
  falseBooked: (bank: string, till: string, key: string): string =>
    `${bank} tells ${till} that ${key} is charged, but its ledger on disk has no such entry.`,
  falsePaid: (till: string, purchase: string): string =>
    `${till} tells the client that ${purchase} is paid, but the bank's ledger on disk has no entry for it.`,
}

const attempts = (count: number): string => `${count} ${count === 1 ? 'attempt' : 'attempts'}`

function describeWrongMove(node: string, action: ActionInFact): string | null {
  switch (action.kind) {
    case 'charge-with-new-key':
      return `${node} sent ${action.attemptCount === 0 ? 'its first charge' : 'a retry'} for purchase ${action.key} with a new idempotency key, so the bank could not recognise a duplicate.`
    case 'reply-paid':
      return `${node} replied “paid” for purchase ${action.key} after ${attempts(action.attemptCount)} without a confirmation, although the charge could have been lost or still be queued.`
    case 'reply-not-charged':
      return `${node} replied “not charged” for purchase ${action.key} after ${attempts(action.attemptCount)}, although it could not rule out a payment.`
    case 'book':
      return `${node} charged the key ${action.key}, although that key was already in its ledger.`
    case 'ack-duplicate':
      return `${node} confirmed the key ${action.key} as a duplicate, although that key was not in its ledger.`
    case 'enqueue':
      return `${node} queued a charge instead of shedding it, although ${action.waiting} were waiting and the limit is ${QUEUE_CAPACITY}.`
    case 'set-queue-capacity':
      return `${node} set its queue capacity to ${action.queueCapacity} instead of ${QUEUE_CAPACITY}.`
    default:
      return null
  }
}

const describeHead = (key: string, similarKey: string | null): string =>
  similarKey === null ? `I am processing ${key}.` : `I am processing ${key}, and ${similarKey} is in my ledger.`

const debrief = {
  bets: {
    status: (purchase: string): string => `You have no “charged” for ${purchase}. Where is it now?`,
    statuses: { absent: 'Not at the bank', queued: 'Only in its queue', booked: 'In its ledger' },
    queueLength: 'How many charges is the bank queueing or processing now?',
    tillWaiting: 'Does a shop still wait for a payment that you have charged?',
    clients: 'How many clients wait at the shops now?',
    howMany: ['None', 'One or two', 'More'],
    noYes: ['No', 'Yes'],
  },
  actual: {
    status: {
      absent: 'The bank did not have it.',
      queued: 'It was waiting in the bank’s queue.',
      booked: 'The bank had charged it.',
    },
    queueLength: (count: number): string => `The bank had ${count} ${count === 1 ? 'charge' : 'charges'} to process.`,
    clients: (count: number): string => `${count} ${count === 1 ? 'client was' : 'clients were'} waiting.`,
    noTillWaiting: 'No shop did.',
    tillWaiting: (till: string): string => `${till} did.`,
  },
  botLog: {
    requested: (purchase: string): string => `A client comes with ${purchase}.`,
    waited: (purchase: string, time: string): string => `I have waited ${time} for ${purchase}.`,
    confirmed: (purchase: string): string => `The bank has charged ${purchase}.`,
    actions: {
      charge: 'I use that as the key.',
      retry: 'I send the same key again.',
      'charge-with-new-key': 'I charge with a key of my own.',
      'reply-paid': 'I say “paid”.',
      'reply-not-charged': 'I say “not charged”.',
    },
    enqueue: (waiting: number): string => `My queue holds ${waiting}. I accept one more.`,
    reject: (waiting: number): string => `My queue holds ${waiting}. I reject the charge.`,
    book: (key: string, similarKey: string | null): string => `${describeHead(key, similarKey)} I charge it.`,
    'ack-duplicate': (key: string, similarKey: string | null): string =>
      `${describeHead(key, similarKey)} I only say “charged”.`,
  },
}

const view = {
  peerRole: { till: 'a shop', bank: 'the bank' },
  bankBadge: (queueLength: number): string => `the bank, with ${queueLength} queued`,
  items: { tea: 'tea', cake: 'cake', book: 'book', hat: 'hat', lamp: 'lamp', coat: 'coat' },
  command: (item: string, amount: number): string => `pay ${item} ${amount}`,
  replies: {
    paid: (purchase: string): string => `${purchase} paid`,
    'not-charged': (purchase: string): string => `${purchase} not charged`,
  },
  booked: (bank: string, key: string): string => `${bank} charged ${key}`,
  bookedTwice: (bank: string, key: string): string => `Paid twice: ${bank} charged ${key} too`,
  busy: (bank: string, key: string): string => `${bank} is too busy for ${key}`,
  charge: (till: string, amount: number, key: string): string => `${till} charges ${amount} for ${key}`,
}

const buttons = {
  charge: 'Charge',
  retry: 'Retry',
  retryWithNewKey: 'Charge anew',
  paid: 'Say: paid',
  warnUnconfirmed: 'The bank has not said “charged”. Press again to say “paid” anyway.',
  unpaid: 'Say: not charged',
  setBackoff: 'Set your backoff',
  initialTimeoutField: 'First timeout',
  multiplierField: 'Backoff multiplier',
  enqueue: 'Queue it',
  warnQueueFull: (slots: number): string => `All ${slots} slots are taken. Press again to queue it anyway.`,
  reject: 'Say: busy',
  book: 'Charge it',
  ackDuplicate: 'Only say: charged',
  queueCapacity: 'Queue capacity',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'already-charged': () => 'You have charged for this client already.',
  'nothing-to-retry': () => 'Charge first.',
  'already-handled': () => 'You have already handled this message.',
  'queue-empty': () => 'Your queue is empty.',
  'still-processing': () => 'This charge is still being processed.',
  'wrong-role': () => 'That is not part of your role.',
}

export const english = {
  title: 'Did my payment go through?',
  lesson,
  view,
  play,
  buttons,
  refusals,
  misconceptions: {
    'new-key': 'A retry is a new request, so it gets a new key.',
    'key-of-the-till': 'I number my charges myself. That is good enough as a key.',
    'silence-means-no': 'No response, so the payment failed.',
    'silence-means-yes': 'No complaint, so the payment went through.',
    impatient: 'The more often I retry, the sooner I get a response.',
    'list-in-memory': 'I remember the keys that I have charged. Why look at the disk?',
    'same-amount': 'The same client and the same amount: that is the same payment.',
    'endless-line': 'With a longer queue, no charge is ever lost.',
  },
  rules: {
    charge: 'When a client wants to pay, send a charge with the purchase as its idempotency key.',
    'reply-paid': 'When the bank responds “charged” for a purchase, reply “paid” to its client.',
    retry: (time: DurationFormatter) =>
      `After ${time('initialTimeoutMs')} without a response, retry with the same key. Double the timeout each time.`,
    'enqueue-while-short': 'While the queue is short, accept every charge.',
    enqueue: 'If the queue has a free slot, accept the charge.',
    reject: 'If the queue is full, shed load: reject the charge as “busy”.',
    'book-distinct': 'Carry out a charge that resembles nothing in your ledger.',
    book: 'If a charge’s key is not in your ledger, carry it out, however similar it looks.',
    'ack-duplicate': 'If a charge’s key is already in your ledger, only respond “charged” again.',
  },
  messageLabels: { charge: 'charge', booked: 'charged', busy: 'busy' },
  invariants,
  facts,
  evidence,
  describeWrongMove,
  debrief,
  metrics: {
    charges: 'Attempts per payment',
    'pay-time': 'Median payment latency',
    'longest-line': 'Longest queue',
    recovery: 'Recovery time',
  },
}

/** The text of the mission in any language. */
export type ExactlyOnceText = TranslatedText<typeof english>
export type DebriefText = ExactlyOnceText['debrief']
