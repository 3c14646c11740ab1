import type { Translation } from '../../../i18n/catalogue.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import type { Refusal } from '../types.ts'
import { english as invariants } from './claims-en.ts'
import type { InvariantsWords } from './claims-en.ts'
import { english as facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'
import { lesson } from './lesson-en.ts'

/** Everything that somebody who plays this mission reads, in English. Another language has files of the same shape. */

const freePlaces = (places: number): string => (places === 1 ? 'One place is free' : `${places} places are free`)

const screen = {
  youAre: { till: 'you are a till', bank: 'you are the bank' },
  is: { till: 'a till', bank: 'the bank' },
  bankWith: (messages: number): string => `the bank, with ${messages} to do`,
  items: { tea: 'tea', cake: 'cake', book: 'book', hat: 'hat', lamp: 'lamp', coat: 'coat' },
  command: (item: string, amount: number): string => `pay ${item} ${amount}`,
  notSent: (purchase: string): string => `Purchase ${purchase}. You have sent nothing yet.`,
  sent: (purchase: string, tries: number, ago: string): string =>
    `Purchase ${purchase}. ${tries === 1 ? 'Charged' : `Try ${tries},`} ${ago} ago.`,
  wasBusy: (purchase: string, ago: string): string => `Purchase ${purchase}. “Busy”, ${ago} ago.`,
  isBooked: (purchase: string): string => `Purchase ${purchase}. The bank said “booked”.`,
  isBookedAgain: (purchase: string): string => `Purchase ${purchase}. Booked twice.`,
  replied: {
    paid: (purchase: string): string => `${purchase} paid`,
    unpaid: (purchase: string): string => `${purchase} not charged`,
  },
  waitEnds: (purchase: string): string => `your wait for ${purchase} ends`,
  waited: (purchase: string, time: string): string => `${purchase}: your wait of ${time} is over.`,
  waits: { title: 'How long the bank took', legend: { earlier: 'earlier', now: 'now', limit: 'your wait' } },
  booked: (bank: string, key: string): string => `${bank} booked ${key}`,
  bookedToo: (bank: string, key: string): string => `Paid twice: ${bank} booked ${key} too`,
  busy: (bank: string, key: string): string => `${bank} is too busy for ${key}`,
  charges: (till: string, amount: number, key: string): string => `${till} charges ${amount} for ${key}`,
  atDoor: {
    free: (places: number): string => `${freePlaces(places)}, so you may take it.`,
    inLine: (places: number): string => `${freePlaces(places)}, but this key waits already. Both answers are right.`,
    full: 'No place is free.',
  },
  atDesk: (key: string, twin: string | null): string =>
    `At your desk: ${key}. ${twin === null ? 'It looks like nothing in your book.' : `In your book: ${twin}.`}`,
  handled: {
    title: 'Your last letters',
    head: ['Key', 'Till', 'What you did'],
    none: 'Nobody comes to the bank. The tills are your clients.',
    how: { book: 'booked', repeat: 'said again', busy: 'busy' },
  },
}

/** The drawing of a till. */
const till = {
  noClient: 'No client. Nothing is on its way.',
  unsent: (purchase: string): string => `You have sent nothing for ${purchase}.`,
  sent: (purchase: string): string => `Your charge for ${purchase} has left.`,
  silence: (time: string): string => `You charged ${time} ago and heard nothing. Three stories fit.`,
  booked: (purchase: string): string => `The bank has answered for ${purchase}. One story fits.`,
  otherKey: (purchase: string): string => `${purchase} is booked, but you sent another key too.`,
  twice: (purchase: string, first: string, second: string): string =>
    `${purchase} is booked twice: as ${first} and as ${second}.`,
  busy: (purchase: string): string => `The bank had no place for ${purchase}.`,
  stories: {
    sent: { title: 'An answer needs time', book: 'its book', moral: 'the bank must get it, read it and answer' },
    chargeLost: { title: 'The charge got lost', book: 'not booked', moral: 'the bank knows nothing' },
    answerLost: { title: 'The answer got lost', book: 'booked', moral: 'the money has moved' },
    inLine: { title: 'It waits in line', book: 'not yet', moral: 'the money will move' },
    booked: { title: 'The answer came', book: 'booked', moral: 'the money has moved' },
    otherLost: { title: 'The other key got lost', book: 'booked', moral: 'the money has moved once' },
    otherBooked: { title: 'The other key arrives', book: 'twice', moral: 'the money moves twice' },
    twice: { title: 'A new key is a new payment', book: 'twice', moral: 'the client has paid twice' },
    busy: { title: 'This try was turned away', book: 'its book', moral: 'another try may have got through' },
    unsent: { title: 'You and the bank', book: 'its book', moral: 'you cannot see what it has booked' },
  },
}

/** The drawing of the bank. */
const bank = {
  line: (waiting: number, places: number): string =>
    `Your line: ${waiting} ${waiting > places ? 'for' : 'of'} ${places} places`,
  free: 'free',
  desk: 'Your desk',
  deskTakes: (time: string): string => `${time} a letter`,
  book: 'Your book',
  onDisk: (entries: number): string => `${entries} on disk`,
  looksLike: 'Same client, same amount. The same key?',
  summary: (key: string | null, twin: string | null): string =>
    key === null ? 'Your desk is free.' : screen.atDesk(key, twin),
}

const keys = {
  charge: 'Charge',
  withKey: (key: string): string => `with the key ${key}`,
  again: 'Try again',
  sameKey: (key: string): string => `same key, ${key}`,
  anew: 'Charge anew',
  newKey: (key: string): string => `new key, ${key}`,
  paid: 'Say: paid',
  bankTold: 'the bank said so',
  nobodyTold: 'nobody told you',
  notBooked: 'The bank has not said “booked”. Press again to say “paid” anyway.',
  unpaid: 'Say: not charged',
  setBackoff: 'Set your backoff',
  firstWait: 'First wait',
  growth: 'Each next wait',
  take: 'Take it',
  doneIn: (time: string): string => `done in ${time}`,
  full: (places: number): string => `All ${places} places are taken. Press again to take it anyway.`,
  busy: 'Say: busy',
  triesLater: (from: string): string => `${from} tries later`,
  book: 'Book it',
  moves: (amount: number): string => `moves ${amount}, says “booked”`,
  repeat: 'Only say: booked',
  movesNothing: 'moves no money',
  places: 'Places in your line',
}

/** Why an action cannot be done. */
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
  screen,
  till,
  bank,
  keys,
  refusals,
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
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
      `After ${time('firstWaitMs')} of silence, try again with the same key. Double the wait each time.`,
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

/** The words of the mission in any language. */
export type OnceWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: InvariantsWords
  readonly facts: FactWords
}
