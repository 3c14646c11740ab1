import type { Translation } from '../../../i18n/catalogue.ts'

const looked = (key: string, twin: string | null): string =>
  twin === null ? `${key} is at my desk.` : `${key} is at my desk, and ${twin} is in my book.`

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    story: (purchase: string): string => `You have no “booked” for ${purchase}. Where is it now?`,
    fates: { nowhere: 'Not at the bank', inLine: 'In its line', booked: 'In its book' },
    line: 'How many letters are at the bank now, in its line and at its desk?',
    unheard: 'Does a till still wait for a payment that you have booked?',
    clients: 'How many clients wait at the tills now?',
    howMany: ['None', 'One or two', 'More'],
    noYes: ['No', 'Yes'],
  },
  did: {
    again: (purchase: string, time: string): string => `After ${time} you sent ${purchase} again, with the same key.`,
    'new-key': (purchase: string, time: string): string => `After ${time} you sent ${purchase} with a new key.`,
    paid: (purchase: string, time: string): string => `After ${time} you said “paid” for ${purchase}.`,
    unpaid: (purchase: string, time: string): string => `After ${time} you said “not charged” for ${purchase}.`,
    take: 'You took one more letter.',
    busy: 'You said “busy”.',
    book: (key: string): string => `You booked ${key}.`,
    repeat: (key: string): string => `You said “booked” for ${key}, and moved no money.`,
    backoff: (time: string, growth: number): string =>
      `You set a first wait of ${time}, and then ${growth}× each time.`,
    places: (places: number): string => `You set the places in your line to ${places}.`,
  },
  was: {
    fate: {
      nowhere: 'The bank did not have it.',
      inLine: 'It was waiting in the line of the bank.',
      booked: 'The bank had booked it.',
    },
    newPurchase: 'It was a new purchase.',
    inBook: 'Its key was in your book.',
    otherKey: 'You had booked that purchase under another key.',
    messages: (count: number): string => `The bank had ${count} ${count === 1 ? 'letter' : 'letters'} to do.`,
    clients: (count: number): string => `${count} ${count === 1 ? 'client was' : 'clients were'} waiting.`,
    allHeard: 'No till did.',
    unheard: (till: string): string => `${till} did.`,
    hadBooked: (key: string): string => `It had booked ${key}.`,
    waitedFor: (key: string): string => `It still waited for ${key}.`,
  },
  /** What was believed, and what was. */
  headlines: {
    newKey: (purchase: string) => [`You gave ${purchase} a new key.`, 'The client paid twice.'],
    paid: (purchase: string) => [`You said “paid” for ${purchase}.`, 'The bank had not booked it.'],
    misled: (purchase: string) => [`The bank said “booked” for ${purchase}.`, 'It had moved no money.'],
    unpaid: (purchase: string) => [`You said “not charged” for ${purchase}.`, 'The client paid for it.'],
    impatient: (copies: number) => ['You tried again and again.', `${copies} copies stood in the line.`],
    moved: (purchase: string) => [`You heard nothing of ${purchase}.`, 'The money had moved.'],
    bookedTwice: (key: string) => [`You booked ${key} as new.`, 'It was in your book already.'],
    lookedAlike: (key: string) => [`You took ${key} for a repetition.`, 'Nobody had paid for it.'],
    twoKeys: ['You saw two keys.', 'It was one purchase.'],
    longLine: (waiting: number) => ['You had a place for everybody.', `${waiting} waited, and the desk was no faster.`],
    unheard: (purchase: string, till: string) => [`For you ${purchase} was done.`, `${till} was still waiting.`],
  },
  botLog: {
    comes: (purchase: string): string => `A client comes with ${purchase}.`,
    waited: (purchase: string, time: string): string => `I have waited ${time} for ${purchase}.`,
    heard: (purchase: string): string => `The bank has booked ${purchase}.`,
    does: {
      charge: 'I use that as the key.',
      again: 'I send the same key again.',
      'new-key': 'I charge with a key of my own.',
      paid: 'I say “paid”.',
      unpaid: 'I say “not charged”.',
    },
    take: (waiting: number): string => `My line has ${waiting}. I take one more.`,
    busy: (waiting: number): string => `My line has ${waiting}. I say “busy”.`,
    book: (key: string, twin: string | null): string => `${looked(key, twin)} I book it.`,
    repeat: (key: string, twin: string | null): string => `${looked(key, twin)} I only say “booked”.`,
  },
}

export type DebriefWords = Translation<typeof debrief>
