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

const screen = {
  youAre: { worker: 'you are a worker', lock: 'you keep the lock', file: 'you keep the file' },
  is: { worker: 'a worker', lock: 'keeps the lock', file: 'keeps the file' },
  withToken: {
    worker: (token: number): string => `believes that it has the lock, token ${token}`,
    lock: (token: number): string => `keeps the lock, last token ${token}`,
    file: (token: number): string => `keeps the file, highest token ${token}`,
  },
  command: 'add 1',
  added: (count: number): string => `done, ${count}`,
  needsLock: 'You need the lock for this.',
  needsWork: 'It waits for your next work.',
  inWork: (count: number): string => `Your write of ${count} includes it. When that is stored, “done” goes out.`,
  leaseEnds: 'your lease ends',
  leaseOfEnds: (node: string): string => `the lease of ${node} ends`,
  now: {
    noLock: 'A client waits, and you do not have the lock.',
    refused: (token: number): string => `The file refused token ${token}. Your client still waits.`,
    forLock: 'You wait for the lock.',
    forFile: 'You wait for the answer of the file.',
    working: 'You work. Watch your lease.',
    done: 'Work done.',
    waiting: (clients: number): string =>
      clients === 0 ? 'No client waits.' : clients === 1 ? 'A client waits.' : `${clients} clients wait.`,
    runs: 'By your clock the lease still runs.',
    isOver: 'By your clock the lease is over.',
    ranOut: (node: string): string => `The lease of ${node} is over.`,
    givenBack: (node: string): string => `${node} gave the lock back.`,
    first: (node: string): string => `${node} is first in line.`,
  },
  card: {
    ask: (from: string): string => `${from} asks for the lock`,
    lockIs: (holder: string | null, waiting: number): string =>
      `${holder === null ? 'No lease runs' : `The lease of ${holder} runs`}. ${waiting} in line.`,
    wait: (from: string, place: number): string => `${from} puts you in line, place ${place}`,
    granted: (from: string, token: number): string => `${from} grants you the lock, token ${token}`,
    countFrom: 'From when do you count your lease?',
    free: (from: string, token: number): string => `${from} gives back token ${token}`,
    read: (from: string, token: number): string => `${from} reads with token ${token}`,
    write: (from: string, count: number, token: number): string => `${from} writes ${count} with token ${token}`,
    seen: (token: number): string => (token === 0 ? 'You have seen no token yet.' : `You have seen token ${token}.`),
    copy: (from: string, count: number): string => `${from} says the file holds ${count}`,
    stored: (from: string, count: number): string => `${from} has stored your ${count}`,
    tooOld: (from: string, token: number, fence: number): string =>
      `${from} refuses token ${token}: it has seen ${fence}`,
  },
  grants: {
    title: 'Your last grants',
    head: ['Token', 'To', 'The lock was'],
    none: 'None yet. Each grant gets a number: its token.',
  },
  wasFree: 'free',
  wasHeld: (node: string): string => `still with ${node}`,
  writes: {
    title: 'The last writes',
    head: ['Write', 'Token', 'What you did'],
    none: 'None yet. Each write brings the number of its lease: its token.',
  },
  wasStored: 'accepted',
  wasRefused: 'refused',
}

/** The three drawings. */
const drawn = {
  left: 'left',
  over: 'past its end',
  noLease: 'no lease',
  free: 'free',
  sinceAsked: 'gone, since your last ask',
  sinceGranted: 'gone, from when you granted',
  notThere: 'you were not there',
  leftByYours: 'left, by your clock',
  pastEnd: 'past the end',
  lockCountsLater: (lock: string): string => `gone for ${lock}: a little less`,
  holderCountsEarlier: (holder: string): string => `left for ${holder}, at most: it began earlier`,
  believed: 'You believe: the lock is yours',
  remembered: 'Your memory: the lock is yours',
  holding: (token: number, copy: number | null): string =>
    copy === null ? `Token ${token}` : `Token ${token} · the file held ${copy}`,
  reading: 'Your read is on its way',
  ready: 'No work in your hands',
  working: (count: number, time: string): string => `You work on ${count}: ${time} more`,
  done: (count: number): string => `Your work: ${count}, not written`,
  sent: (count: number): string => `You wrote ${count}. No answer yet`,
  noLock: 'You do not have the lock',
  asked: (lock: string): string => `You asked ${lock} for the lock`,
  noAnswer: 'No answer yet',
  inLine: (place: number): string => `You got place ${place} in line`,
  asksAgain: (time: string): string => `You ask again every ${time}`,
  gaveBack: (token: number): string => `You gave back token ${token}`,
  stopped: (token: number, fence: number): string => `The file refused your ${token}: it had seen ${fence}`,
  neverGranted: 'Nobody has had the lock',
  heldBy: (node: string): string => `${node} has the lock`,
  givenBack: (node: string): string => `${node} gave it back`,
  notGivenBack: (node: string): string => `${node} never gave it back`,
  lastToken: (token: number): string => `Token ${token}`,
  line: 'In line:',
  nobodyWaits: 'Nobody is in line',
  highest: (token: number): string => `The highest token you have seen: ${token}`,
  fileHolds: (count: number): string => `The file holds ${count}`,
  reads: (node: string): string => `${node} reads`,
  refused: 'refused',
  waits: 'to decide',
}

const keys = {
  to: (node: string): string => `to ${node}`,
  token: (token: number): string => `token ${token}`,
  ask: 'Ask for the lock',
  askAgain: (lock: string): string => `Ask ${lock} again`,
  newLease: 'for a new lease',
  take: 'Take the lease',
  reads: 'reads the file',
  starts: {
    ask: { label: 'Your ask', consequence: 'when it left' },
    answer: { label: 'This card', consequence: 'when it came' },
    lock: { label: 'Its clock', consequence: 'as it says' },
  },
  decline: 'Hand it back',
  note: 'Note it',
  fileSays: (count: number): string => `the file says ${count}`,
  changes: (from: number, to: number): string => `from ${from} to ${to}`,
  begin: 'Begin work',
  takes: (clients: number, time: string): string => `adds ${clients}, takes ${time}`,
  finish: 'Finish the work',
  write: (count: number): string => `Write ${count}`,
  toFile: (file: string, token: number): string => `to ${file}, token ${token}`,
  answer: 'Say: done',
  toClients: 'to your clients',
  release: 'Give it back',
  drops: (count: number | null, lock: string): string =>
    count === null ? `frees the lock at ${lock}` : `drops the ${count}`,
  lose: 'Give up the lock',
  repeat: 'Send it again',
  margin: 'Begin only with so much left',
  marginPrice: 'more: you give leases back unused',
  grant: 'Grant',
  queue: 'Put in line',
  place: (place: number): string => `place ${place}`,
  next: (node: string): string => `Grant to ${node}`,
  sayAgain: 'Say it again',
  takeBack: 'Take it back',
  isFree: 'the lock is free',
  lease: 'Length of a lease',
  leasePrice: 'longer: all wait for a sleeper',
  show: 'Show it',
  accept: 'Accept',
  refuse: 'Refuse',
  tooOld: (node: string): string => `tell ${node}: too old`,
  slack: 'Older tokens that still pass',
  slackPrice: 'more: old holders get in',
}

/** Why an action cannot be done. */
const refusals: MissionRefusalFormatters<Refusal> = {
  'not-now': () => 'That is not your next step any more.',
  'old-letter': () => 'This letter asks nothing of you any more.',
  'not-first': () => 'That worker is no longer the first in line.',
  'other-role': () => 'That is not a part of your role.',
}

export const english = {
  title: 'Is the lock still mine?',
  lesson,
  screen,
  drawn,
  keys,
  refusals,
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
    'no-fence': 'Who writes has the lock. Why should the file check?',
    'fence-writes-only': 'Only writes change the file, so only their tokens count.',
    'check-then-act': 'I looked at my lease before I began. That is enough.',
    'counts-from-the-answer': 'My lease begins when the grant arrives.',
    'other-clock': 'The lock says when my lease began. I read that on my own clock.',
    'early-regrant': 'The holder is silent, so it is dead and the lock is free.',
  },
  rules: {
    ask: 'When a client waits, ask for the lock.',
    take: 'Count your lease from your last ask, and read the file.',
    decline: 'Hand back a grant that you do not need.',
    note: 'Note what the file holds. If it has your unanswered write, say “done”.',
    'begin-first': (time: DurationFormatter) => `After your read, begin if ${time('marginMs')} of the lease are left.`,
    begin: (time: DurationFormatter) => `If more clients wait and ${time('marginMs')} are left, begin again.`,
    finish: (time: DurationFormatter) => `After ${time('workMs')} your work is done.`,
    write: 'Write only while your lease runs.',
    answer: 'When the file has stored your write, say “done”.',
    lose: 'When the file refuses your token, give up the lock and your work.',
    renew: 'If the lease is over or too short, drop your work and ask again.',
    release: 'When no client waits, give the lock back.',
    repeat: (time: DurationFormatter) => `After ${time('againMs')} without an answer, send it again.`,
    'grant-again': 'The same ask gets the same token.',
    'take-back': 'When the holder gives the lock back, it is free.',
    'hand-on': 'When the lock comes back, grant it to the first in line.',
    grant: 'If no lease runs and nobody is in line, grant the lock.',
    queue: 'While a lease runs or others wait, put the worker in line.',
    next: 'When the lease is given back or over, grant the lock to the first in line.',
    show: 'Answer a read, and keep its token if it is the highest.',
    'refuse-read': 'Refuse a read with a token below the highest.',
    'answer-again': 'A letter that comes again gets the same answer, and changes nothing.',
    accept: 'Accept a write if you have seen no higher token.',
    refuse: 'Refuse a write with a token below the highest.',
  },
  invariants,
  facts,
  debrief,
  metrics: {
    'add-time': 'Time to add',
    unused: 'Leases without a write',
    'let-in': 'Old writes let in',
    recovery: 'Time to recover',
  },
}

/** The words of the mission in any language. */
export type LeaseWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: InvariantsWords
  readonly facts: FactWords
}
