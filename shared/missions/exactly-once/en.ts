import { formatSecondsWithUnit } from '../../i18n/format.ts'
import { formatSeconds } from '../../invariants/common/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import type { ExactlyOnce, Refusal } from './state.ts'

const lesson: Lesson = {
  brief:
    'One of you is the bank, the others are tills. A client wants to pay, and a till sends the charge to the bank. Often the till hears nothing. Was the charge lost, or the answer? Every purchase must be paid exactly once. And every new try makes the line at the bank longer.',
  ruleCard: {
    title: 'Rules of the shop',
    rules: [
      { strong: 'Tills send at least once.', rest: 'After silence they try again, with the same idempotency key.' },
      { strong: 'The bank books at most once.', rest: 'It looks each key up in its book.' },
      { strong: 'Say “paid”', rest: 'only after the bank said “booked”.' },
      { strong: 'Backoff:', rest: time => `a till waits ${time('initialTimeoutMs')}, then twice as long each time.` },
      { strong: 'Backpressure:', rest: 'the bank lets six letters wait, and says “busy” to more.' },
    ],
  },
  roles: {
    till: {
      name: 'Till',
      description: 'You are a till: get each purchase paid once, even when the bank is silent.',
      ruleCard: {
        title: 'Rules of the till',
        rules: [
          { strong: 'The purchase is the idempotency key,', rest: 'like c2-7. Use it at every try.' },
          { strong: 'Say “paid”', rest: 'only after the bank said “booked”.' },
          { strong: 'Never say “not charged”', rest: 'after a charge has left.' },
          {
            strong: 'Backoff:',
            rest: time => `try again after ${time('initialTimeoutMs')}, then wait twice as long each time.`,
          },
          { strong: 'After “busy”,', rest: 'begin your wait again.' },
        ],
      },
    },
    bank: {
      name: 'Bank',
      description: 'You are the bank: book each key once, and keep your line short.',
      ruleCard: {
        title: 'Rules of the bank',
        rules: [
          { strong: 'A new key? Book it,', rest: 'even if client and amount are the same.' },
          { strong: 'A key from your book?', rest: 'Only say “booked” again.' },
          { strong: 'Backpressure:', rest: 'six letters may wait. Say “busy” to more, or to a key that waits.' },
          { strong: time => `The desk takes ${time('serviceTimeMs')}`, rest: 'for each letter, repeated ones too.' },
          { strong: 'A crash empties the line.', rest: 'The book is on disk.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 1_000,
      cue: 'Let the network copy some charges. No till has tried twice, and still they come twice.',
      faultType: 'duplicate',
    },
    { atMs: 8_000, cue: 'Lose the first answers of the bank. Soon the tills must decide.', faultType: 'one-way' },
    {
      atMs: 24_000,
      cue: 'Lose three messages in ten. Let a till read its three stories aloud.',
      faultType: 'loss',
      question: 'A till hears nothing. Has the money moved?',
      answers: ['Yes', 'No', 'The till cannot know'],
    },
    {
      atMs: 100_000,
      cue: 'Hold back all charges, then let them go at once. Every retry now stands in the line too.',
      faultType: 'hold',
      question: 'The line is full. What helps most?',
      answers: ['A longer line', 'Tills try sooner', 'The bank says “busy”, tills wait longer'],
    },
    {
      atMs: 185_000,
      cue: 'Lose only the answers of the bank. It books, and no till hears of it.',
      faultType: 'one-way',
    },
    {
      atMs: 196_000,
      cue: 'Crash the bank. The retries come when it is back.',
      faultType: 'crash',
      question: 'Where must the bank keep the keys that it has booked?',
      answers: ['In memory', 'On disk, with the booking', 'The tills keep them'],
    },
    {
      atMs: 245_000,
      cue: 'Lose all charges of one till. A real one has a circuit breaker: after many failures it stops calling for a while.',
      faultType: 'one-way',
    },
  ],
  questions: [
    {
      question: 'A till tries again until it hears “booked”. How often does its charge arrive?',
      facts: 'no-lost-payment',
      answers: ['At most once', 'At least once', 'Exactly once'],
    },
    {
      question: 'A client comes back to another till. Which key keeps them from paying twice?',
      facts: 'no-double-charge',
      answers: ['One for each try', 'One for each till', 'One for each purchase', 'Client and amount'],
    },
    {
      question:
        'The bank is slow, and each retry makes its line longer. What does a circuit breaker in a till do then?',
      facts: 'charges',
      answers: ['It tries again sooner', 'It stops calling for a while', 'It makes a new key'],
    },
    {
      question:
        'Kafka numbers the messages of each producer and drops a number that it has seen. What happens exactly once?',
      facts: 'no-double-charge',
      answers: ['The sending', 'The arrival', 'The write to its log', 'A mail that a consumer sends'],
    },
    {
      question:
        'Dynamo keeps both versions of a cart and merges them, so “add the hat” may come twice. Why does a bank need keys?',
      facts: 'no-double-charge',
      answers: ['Its network is worse', 'To pay 40 twice is not like paying once', 'It has more clients'],
    },
  ],
  glossary: {
    'idempotency key': 'The name of one piece of work. It is the same at every try, so a repetition can be seen.',
    idempotent: 'To do it twice has the same effect as to do it once.',
    'at least once': 'Send until you get an answer. Nothing is lost, but it may arrive twice.',
    'at most once': 'Never do it a second time. Nothing is doubled, but it may be lost.',
    'exactly once': 'Sent at least once, booked at most once. The message may come twice; its effect counts once.',
    backoff: 'To wait longer before each new try. Real systems add a random part, jitter, so that tries do not meet.',
    backpressure: 'A busy receiver tells its senders to slow down.',
    'circuit breaker':
      'After many failures a caller stops calling for a while. Then it lets one call through as a test.',
  },
}

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  'no-double-charge': {
    statement: 'No purchase is booked twice.',
    prevention: 'Use the purchase as the key at every try, and book only a key that is not in the book on disk.',
    sentence: v =>
      `${v['bank']} booked ${v['purchase']} at ${formatSeconds(v['firstMs'])} and again at ${formatSeconds(v['atMs'])}. ${
        v['newKey'] === null ? 'The key was the same.' : `${v['payer']} had sent it with a new key, ${v['newKey']}.`
      }`,
  },
  'no-lost-payment': {
    statement: 'If a client is told "paid", the payment is on the disk of the bank.',
    prevention: 'A till says "paid" only after "booked". The bank says "booked" only of a key in its book.',
    sentence: v =>
      `${v['till']} said "paid" at ${formatSeconds(v['atMs'])}, but ${v['purchase']} was not booked.${
        v['payer'] === v['till'] ? '' : ` ${v['payer']} had said that it was.`
      }`,
  },
  'no-hidden-charge': {
    statement: 'If a client is told "not charged", no money moves for that purchase.',
    prevention: 'Silence does not mean no. Try again with the same key until the bank answers.',
    sentence: v =>
      `${v['payer']} said "not charged" at ${formatSeconds(v['deniedMs'])}. ${v['bank']} booked ${v['purchase']} at ${formatSeconds(v['bookedMs'])}.`,
  },
  'short-line': {
    statement: 'At most six letters wait behind the desk of the bank.',
    prevention: 'When every place is taken, say "busy".',
    sentence: v =>
      `${v['payer']} took one more letter at ${formatSeconds(v['atMs'])}, so ${v['waiting']} waited behind its desk.`,
  },
}

const actionPhrases = {
  charge: 'charges, with the purchase as its key',
  again: 'charges again, with the same key',
  'new-key': 'charges with a new key',
  paid: 'says “paid”',
  unpaid: 'says “not charged”',
  take: 'takes a charge into its line',
  busy: 'turns a charge away',
  book: 'books the charge at its desk',
  repeat: 'takes the charge at its desk for a repetition, and moves no money',
}

const facts: FactText<ExactlyOnce> = {
  acted: (node, action) =>
    action.kind === 'set-backoff'
      ? `${node} sets its first wait to ${formatSecondsWithUnit(action.firstWaitMs)}, and each next one to ${action.growth} times the last.`
      : action.kind === 'set-places'
        ? `${node} lets ${action.places} wait in its line from now on.`
        : `${node} ${actionPhrases[action.kind]}.`,
  sent: (from, to, message) =>
    message.kind === 'charge'
      ? `${from} asks ${to} to book ${message.amount} under the key ${message.key}.`
      : message.kind === 'booked'
        ? `${from} tells ${to} that ${message.key} is booked.`
        : `${from} tells ${to} that it is too busy for ${message.key}.`,
  delivered: (to, from, message) =>
    message.kind === 'charge'
      ? `${to} gets a charge of ${message.amount} from ${from}, with the key ${message.key}.`
      : message.kind === 'booked'
        ? `${to} hears that ${from} has booked ${message.key}.`
        : `${to} hears that ${from} is too busy for ${message.key}.`,
  timerFired: (node, timer) =>
    timer === 'desk' ? `${node} has read the letter at its desk.` : `${node} has waited long enough for the bank.`,
}

const describeHead = (key: string, similarKey: string | null): string =>
  similarKey === null ? `${key} is at my desk.` : `${key} is at my desk, and ${similarKey} is in my book.`

const debrief = {
  bets: {
    status: (purchase: string): string => `You have no “booked” for ${purchase}. Where is it now?`,
    statuses: { absent: 'Not at the bank', queued: 'In its line', booked: 'In its book' },
    queueLength: 'How many letters are at the bank now, in its line and at its desk?',
    tillWaiting: 'Does a till still wait for a payment that you have booked?',
    clients: 'How many clients wait at the tills now?',
    howMany: ['None', 'One or two', 'More'],
    noYes: ['No', 'Yes'],
  },
  decision: {
    again: (purchase: string, time: string): string => `After ${time} you sent ${purchase} again, with the same key.`,
    'new-key': (purchase: string, time: string): string => `After ${time} you sent ${purchase} with a new key.`,
    paid: (purchase: string, time: string): string => `After ${time} you said “paid” for ${purchase}.`,
    unpaid: (purchase: string, time: string): string => `After ${time} you said “not charged” for ${purchase}.`,
    take: 'You took one more letter.',
    busy: 'You said “busy”.',
    book: (key: string): string => `You booked ${key}.`,
    repeat: (key: string): string => `You said “booked” for ${key}, and moved no money.`,
    backoff: (time: string, multiplier: number): string =>
      `You set a first wait of ${time}, and then ${multiplier}× each time.`,
    queueCapacity: (capacity: number): string => `You set the places in your line to ${capacity}.`,
  },
  actual: {
    status: {
      absent: 'The bank did not have it.',
      queued: 'It was waiting in the line of the bank.',
      booked: 'The bank had booked it.',
    },
    newPurchase: 'It was a new purchase.',
    keyInLedger: 'Its key was in your book.',
    otherKey: 'You had booked that purchase under another key.',
    queueLength: (count: number): string => `The bank had ${count} ${count === 1 ? 'letter' : 'letters'} to do.`,
    clients: (count: number): string => `${count} ${count === 1 ? 'client was' : 'clients were'} waiting.`,
    noTillWaiting: 'No till did.',
    tillWaiting: (till: string): string => `${till} did.`,
    peerBooked: (key: string): string => `It had booked ${key}.`,
    peerWaiting: (key: string): string => `It still waited for ${key}.`,
  },
  /** Each is a pair: what the node believed, and what was true. */
  surprises: {
    newKey: (purchase: string) => [`You gave ${purchase} a new key.`, 'The client paid twice.'],
    paid: (purchase: string) => [`You said “paid” for ${purchase}.`, 'The bank had not booked it.'],
    falseConfirmation: (purchase: string) => [`The bank said “booked” for ${purchase}.`, 'It had moved no money.'],
    unpaid: (purchase: string) => [`You said “not charged” for ${purchase}.`, 'The client paid for it.'],
    retryStorm: (count: number) => ['You tried again and again.', `${count} copies stood in the line.`],
    alreadyBooked: (purchase: string) => [`You heard nothing of ${purchase}.`, 'The money had moved.'],
    missedDuplicate: (key: string) => [`You booked ${key} as new.`, 'It was in your book already.'],
    falseDuplicate: (key: string) => [`You took ${key} for a repetition.`, 'Nobody had paid for it.'],
    twoKeys: ['You saw two keys.', 'It was one purchase.'],
    longQueue: (waiting: number) => [
      'You had a place for everybody.',
      `${waiting} waited, and the desk was no faster.`,
    ],
    tillWaiting: (purchase: string, till: string) => [`For you ${purchase} was done.`, `${till} was still waiting.`],
  },
  botLog: {
    requested: (purchase: string): string => `A client comes with ${purchase}.`,
    waited: (purchase: string, time: string): string => `I have waited ${time} for ${purchase}.`,
    confirmed: (purchase: string): string => `The bank has booked ${purchase}.`,
    actions: {
      charge: 'I use that as the key.',
      again: 'I send the same key again.',
      'new-key': 'I charge with a key of my own.',
      paid: 'I say “paid”.',
      unpaid: 'I say “not charged”.',
    },
    take: (waiting: number): string => `My line has ${waiting}. I take one more.`,
    busy: (waiting: number): string => `My line has ${waiting}. I say “busy”.`,
    book: (key: string, similarKey: string | null): string => `${describeHead(key, similarKey)} I book it.`,
    repeat: (key: string, similarKey: string | null): string => `${describeHead(key, similarKey)} I only say “booked”.`,
  },
}

const freeSlots = (slots: number): string => (slots === 1 ? 'One place is free' : `${slots} places are free`)

const view = {
  role: { till: 'you are a till', bank: 'you are the bank' },
  peerRole: { till: 'a till', bank: 'the bank' },
  bankBadge: (queueLength: number): string => `the bank, with ${queueLength} to do`,
  items: { tea: 'tea', cake: 'cake', book: 'book', hat: 'hat', lamp: 'lamp', coat: 'coat' },
  command: (item: string, amount: number): string => `pay ${item} ${amount}`,
  notSent: (purchase: string): string => `Purchase ${purchase}. You have sent nothing yet.`,
  sent: (purchase: string, attemptCount: number, ago: string): string =>
    `Purchase ${purchase}. ${attemptCount === 1 ? 'Charged' : `Try ${attemptCount},`} ${ago} ago.`,
  rejected: (purchase: string, ago: string): string => `Purchase ${purchase}. “Busy”, ${ago} ago.`,
  confirmed: (purchase: string): string => `Purchase ${purchase}. The bank said “booked”.`,
  confirmedTwice: (purchase: string): string => `Purchase ${purchase}. Booked twice.`,
  replies: {
    paid: (purchase: string): string => `${purchase} paid`,
    unpaid: (purchase: string): string => `${purchase} not charged`,
  },
  countdown: (purchase: string): string => `your wait for ${purchase} ends`,
  timedOut: (purchase: string, time: string): string => `${purchase}: your wait of ${time} is over.`,
  roundTrips: { title: 'How long the bank took', legend: { earlier: 'earlier', now: 'now', limit: 'your wait' } },
  booked: (bank: string, key: string): string => `${bank} booked ${key}`,
  bookedTwice: (bank: string, key: string): string => `Paid twice: ${bank} booked ${key} too`,
  busy: (bank: string, key: string): string => `${bank} is too busy for ${key}`,
  charge: (till: string, amount: number, key: string): string => `${till} charges ${amount} for ${key}`,
  admission: {
    free: (slots: number): string => `${freeSlots(slots)}, so you may take it.`,
    alreadyQueued: (slots: number): string =>
      `${freeSlots(slots)}, but this key waits already. Both answers are right.`,
    full: 'No place is free.',
  },
  processing: (key: string, similarKey: string | null): string =>
    `At your desk: ${key}. ${similarKey === null ? 'It looks like nothing in your book.' : `In your book: ${similarKey}.`}`,
  responses: {
    title: 'Your last letters',
    head: ['Key', 'Till', 'What you did'],
    empty: 'Nobody comes to the bank. The tills are your clients.',
    outcomes: { booked: 'booked', duplicate: 'said again', rejected: 'busy' },
  },
}

const tillDrawing = {
  noClient: 'No client. Nothing is on its way.',
  unsent: (purchase: string): string => `You have sent nothing for ${purchase}.`,
  sent: (purchase: string): string => `Your charge for ${purchase} has left.`,
  noResponse: (time: string): string => `You charged ${time} ago and heard nothing. Three stories fit.`,
  booked: (purchase: string): string => `The bank has answered for ${purchase}. One story fits.`,
  otherKey: (purchase: string): string => `${purchase} is booked, but you sent another key too.`,
  doubleCharge: (purchase: string, first: string, second: string): string =>
    `${purchase} is booked twice: as ${first} and as ${second}.`,
  busy: (purchase: string): string => `The bank had no place for ${purchase}.`,
  scenarios: {
    sent: { title: 'An answer needs time', ledger: 'its book', caption: 'the bank must get it, read it and answer' },
    chargeLost: { title: 'The charge got lost', ledger: 'not booked', caption: 'the bank knows nothing' },
    responseLost: { title: 'The answer got lost', ledger: 'booked', caption: 'the money has moved' },
    queued: { title: 'It waits in line', ledger: 'not yet', caption: 'the money will move' },
    booked: { title: 'The answer came', ledger: 'booked', caption: 'the money has moved' },
    otherKeyLost: { title: 'The other key got lost', ledger: 'booked', caption: 'the money has moved once' },
    otherKeyBooked: { title: 'The other key arrives', ledger: 'twice', caption: 'the money moves twice' },
    doubleCharge: { title: 'A new key is a new payment', ledger: 'twice', caption: 'the client has paid twice' },
    busy: { title: 'This try was turned away', ledger: 'its book', caption: 'another try may have got through' },
    unsent: { title: 'You and the bank', ledger: 'its book', caption: 'you cannot see what it has booked' },
  },
}

const bankDrawing = {
  queue: (waiting: number, slots: number): string =>
    `Your line: ${waiting} ${waiting > slots ? 'for' : 'of'} ${slots} places`,
  free: 'free',
  processing: 'Your desk',
  serviceTime: (time: string): string => `${time} a letter`,
  ledger: 'Your book',
  onDisk: (entries: number): string => `${entries} on disk`,
  compareKeys: 'Same client, same amount. The same key?',
  summary: (key: string | null, similarKey: string | null): string =>
    key === null ? 'Your desk is free.' : view.processing(key, similarKey),
}

const buttons = {
  charge: 'Charge',
  withKey: (key: string): string => `with the key ${key}`,
  retry: 'Try again',
  sameKey: (key: string): string => `same key, ${key}`,
  retryWithNewKey: 'Charge anew',
  newKey: (key: string): string => `new key, ${key}`,
  paid: 'Say: paid',
  confirmed: 'the bank said so',
  unconfirmed: 'nobody told you',
  warnUnconfirmed: 'The bank has not said “booked”. Press again to say “paid” anyway.',
  unpaid: 'Say: not charged',
  setBackoff: 'Set your backoff',
  initialTimeoutField: 'First wait',
  multiplierField: 'Each next wait',
  enqueue: 'Take it',
  doneIn: (time: string): string => `done in ${time}`,
  warnQueueFull: (slots: number): string => `All ${slots} places are taken. Press again to take it anyway.`,
  reject: 'Say: busy',
  retriesLater: (from: string): string => `${from} tries later`,
  book: 'Book it',
  movesMoney: (amount: number): string => `moves ${amount}, says “booked”`,
  ackDuplicate: 'Only say: booked',
  movesNoMoney: 'moves no money',
  queueCapacity: 'Places in your line',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'charged-already': () => 'You have charged for this client already.',
  'charge-first': () => 'Charge first.',
  'answered-already': () => 'You have dealt with this letter already.',
  'desk-empty': () => 'No letter is at your desk.',
  'still-reading': () => 'Your desk is still reading this letter.',
  'other-role': () => 'That is not a part of your role.',
}

export const english = {
  title: 'Did my payment go through?',
  lesson,
  view,
  tillDrawing,
  bankDrawing,
  buttons,
  refusals,
  misconceptions: {
    'new-key': 'A new try is a new request, so it gets a new key.',
    'key-of-the-till': 'I number my charges myself. That is key enough.',
    'silence-means-no': 'No answer, so the payment failed.',
    'silence-means-yes': 'No complaint, so the payment went through.',
    impatient: 'The more often I ask, the sooner I get an answer.',
    'list-in-memory': 'I remember the keys that I have booked. Why look at the disk?',
    'same-amount': 'The same client and the same amount: that is the same payment.',
    'endless-line': 'A longer line loses nobody.',
  },
  rules: {
    charge: 'When a client asks, send a charge with the purchase as its key.',
    paid: 'When the bank has said “booked”, say “paid”.',
    again: (time: DurationFormatter) =>
      `After ${time('initialTimeoutMs')} of silence, try again with the same key. Double the wait each time.`,
    'take-plain': 'While the line is short, take every charge.',
    take: 'While a place is free, take the charge.',
    busy: 'When every place is taken, say “busy”.',
    'book-plain': 'Book a charge that looks like nothing in your book.',
    book: 'If its key is not in your book, book it, however alike it looks.',
    repeat: 'If its key is in your book, only say “booked” again.',
  },
  invariants,
  facts,
  debrief,
  metrics: {
    charges: 'Tries per payment',
    'pay-time': 'Time to pay',
    'longest-line': 'Longest line',
    recovery: 'Time to recover',
  },
}

/** The text of the mission in any language. */
export type ExactlyOnceText = TranslatedText<typeof english>
export type DebriefText = ExactlyOnceText['debrief']
