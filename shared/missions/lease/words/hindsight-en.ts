import type { Translation } from '../../../i18n/catalogue.ts'

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    awake: (node: string): string => `${node} has the lock. Is it awake now?`,
    newer: (token: number): string => `Has the lock given out a token above ${token}?`,
    taken: 'Does a lease run now, by the clock of the lock?',
    believers: 'How many workers believe now that the lock is theirs?',
    howMany: ['None', 'One', 'More'],
    noYes: ['No', 'Yes'],
  },
  did: {
    before: (time: string): string => `${time} before the end of your lease`,
    after: (time: string): string => `${time} after the end of your lease`,
    write: (when: string): string => `You wrote ${when}.`,
    drop: (when: string): string => `You dropped your work ${when}.`,
    begin: (time: string): string => `You began to work with ${time} left.`,
    counted: {
      ask: 'You counted your lease from your ask.',
      answer: 'You counted your lease from the arrival of the grant.',
      lock: 'You read the time of the lock on your own clock.',
    },
    grant: (holder: string | null): string =>
      holder === null
        ? 'No lease ran, and you granted the lock.'
        : `You granted the lock during the lease of ${holder}.`,
    queue: 'You put a worker in line.',
    accept: (token: number, fence: number): string => `You had seen token ${fence}, and accepted token ${token}.`,
    refuse: (token: number, fence: number): string => `You had seen token ${fence}, and refused token ${token}.`,
    margin: (time: string): string => `You chose to begin only with ${time} left.`,
    lease: (time: string): string => `You set leases to ${time}.`,
    slack: (tokens: number): string => `You let tokens pass that were up to ${tokens} too low.`,
  },
  was: {
    holder: (node: string | null): string => (node === null ? 'No lease ran.' : `${node} had the lock.`),
    stillYours: 'The lock was still yours.',
    fence: (token: number): string => `The file had seen token ${token}.`,
    overtaken: (token: number): string => `Token ${token} had reached the file before you.`,
    latestToken: (token: number): string => `Its last token was ${token}.`,
    lockCountedFirst: 'The lock had begun to count before you heard of it, on another clock.',
    hadLease: (node: string): string => `${node} was using its lease.`,
    stillBelieved: (node: string): string => `${node} still believed in the lock, but its lease was over.`,
    believers: (count: number): string =>
      count === 0 ? 'No worker believed in a lease.' : count === 1 ? 'One worker did.' : `${count} workers did.`,
    state: {
      ok: (node: string): string => `${node} was awake.`,
      paused: (node: string): string => `${node} was asleep.`,
      crashed: (node: string): string => `${node} had crashed.`,
    },
    noLease: 'It had no lease.',
    sureWith: (token: number): string => `It believed in token ${token}.`,
  },
  /** What was believed, and what was. */
  headlines: {
    late: {
      'too-old': (time: string) => [`You wrote ${time} too late.`, 'The token of the file stopped you.'],
      stored: (time: string) => [`You wrote ${time} too late.`, 'Nothing stopped you.'],
    },
    slow: ['You wrote in time, and it arrived late.', 'Only the token stopped it.'],
    slowCopy: ['You wrote in time, and a copy arrived late.', 'Only the token stopped it.'],
    notYours: (holder: string) => ['You believed that the lock was yours.', `${holder} had it.`],
    overtaken: (token: number, fence: number) => [`You came with token ${token}.`, `Token ${fence} was there first.`],
    early: (node: string, holder: string, time: string) => [
      `You gave ${node} the lock.`,
      `${holder} had it for ${time} more.`,
    ],
    twoBelieve: (holder: string, other: string) => [`For you ${holder} had the lock.`, `${other} believed in it too.`],
    asleep: (holder: string) => [`You kept the lock for ${holder}.`, `${holder} was asleep.`],
    letIn: (token: number, fence: number) => [`You accepted token ${token}.`, `You had seen token ${fence}.`],
    shutOut: (node: string) => [`You refused ${node}.`, 'No token was higher.'],
    stopped: (node: string, token: number) => [`${node} wrote with token ${token}.`, 'Your one number stopped it.'],
  },
  /** Under a headline: what an old write did, or would have done. */
  captions: {
    wouldErase: (count: number): string =>
      `Newer work had made the count ${count}. The old write would have erased it.`,
    wouldBeErased: (token: number): string =>
      `The holder of token ${token} had read the file already. It would have written over the old write.`,
    lucky: 'The file had seen no newer token. It has no clock: only a token stops a write.',
    letIn: 'The file had seen a newer token, and let your write in all the same.',
    fell: (from: number, to: number): string => `The count fell from ${from} back to ${to}: newer work was erased.`,
    didNotFall: 'The count did not fall this time. After a newer write, it would have.',
  },
  botLog: {
    mine: 'The lock is mine.',
    counts: {
      ask: 'I count from when I asked.',
      answer: 'I count from when the grant came.',
      lock: 'I count from the time in its letter.',
    },
    left: (time: string): string => `My lease has ${time} left.`,
    over: (time: string): string => `My lease ended ${time} ago.`,
    free: 'No lease runs.',
    held: (node: string, time: string): string => `The lease of ${node} has ${time} left.`,
    comes: (token: number, fence: number): string => `Token ${token} comes, and I have seen ${fence}.`,
    does: {
      ask: 'I ask for the lock.',
      begin: 'I begin.',
      write: 'I write.',
      release: 'I give it back.',
      grant: 'I grant the lock.',
      next: 'I grant the lock to the first in line.',
      queue: 'I put the worker in line.',
      accept: 'I accept.',
      refuse: 'I refuse.',
    },
  },
}

export type DebriefWords = Translation<typeof debrief>
