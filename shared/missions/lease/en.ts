import { formatSecondsWithUnit } from '../../i18n/format.ts'
import { formatSeconds } from '../../invariants/common/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import type { Action, Lease, Message } from './state.ts'

const lesson: Lesson = {
  brief:
    'One of you keeps a lock, one keeps a file, and the others work. Clients want one more on the count in the file. A worker gets the lock, reads, works and writes. The lock is a lease: it ends by itself. But a worker may fall asleep, wake up, and still believe that the lock is its own.',
  ruleCard: {
    title: 'Rules of the lease',
    rules: [
      { strong: 'The lock is a lease:', rest: time => `it ends by itself after ${time('leaseMs')}.` },
      { strong: 'A worker counts from its ask,', rest: 'the lock from its grant. So the worker stops first.' },
      { strong: 'Write only while it lasts.', rest: 'Look at the clock just before.' },
      { strong: 'Each grant has a higher token.', rest: 'It travels with every read and write.' },
      { strong: 'The file refuses', rest: 'a token below one that it has seen.' },
    ],
  },
  roles: {
    worker: {
      name: 'Worker',
      description: 'You are a worker: get the lock, and write only while your lease lasts.',
      ruleCard: {
        title: 'Rules of the worker',
        rules: [
          { strong: 'The lock is a lease:', rest: time => `${time('leaseMs')} from your last ask.` },
          { strong: 'Write only while it lasts.', rest: 'If it is over, ask again.' },
          {
            strong: time => `Work takes ${time('workMs')}.`,
            rest: time => `Begin with ${time('marginMs')} left, or ask again.`,
          },
          { strong: 'No client waits?', rest: 'Give the lock back: others wait.' },
          { strong: 'A write can arrive late.', rest: 'Its token, the number of your lease, stops it.' },
        ],
      },
    },
    lock: {
      name: 'Lock',
      description: 'You keep the lock: one lease at a time, and the next one as soon as you may.',
      ruleCard: {
        title: 'Rules of the lock',
        rules: [
          { strong: 'A lease lasts', rest: time => `${time('leaseMs')} from your grant, or until it is given back.` },
          { strong: 'While it runs,', rest: 'put others in line. A silent holder may be alive.' },
          { strong: 'When it is over,', rest: 'grant at once, to the first in line.' },
          { strong: 'Each grant has a higher token.', rest: 'The last one is on disk.' },
        ],
      },
    },
    file: {
      name: 'File',
      description: 'You keep the file: let no old holder write. You have one number for that.',
      ruleCard: {
        title: 'Rules of the file',
        rules: [
          { strong: 'Each lease has a token,', rest: 'a number higher than the last.' },
          { strong: 'A read shows a token too.', rest: 'The reader builds on what it saw.' },
          { strong: 'Refuse a token below the highest.', rest: 'You need no clock.' },
          { strong: 'Accept all others,', rest: 'and soon: the lease is running.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Let the network copy the letters to the file. A copy changes nothing, if it comes in time.',
      faultType: 'duplicate',
    },
    {
      atMs: 1_000,
      cue: 'Make some letters to the file slow. They will come when the lock has moved on.',
      faultType: 'latency',
    },
    {
      atMs: 20_000,
      cue: 'Pause the holder while it works. Let the keeper of the lock say what it sees.',
      faultType: 'pause',
      question: 'The holder is silent. When may the lock go to the next worker?',
      answers: ['At once', 'When the lease is over', 'Only when the holder gives it back'],
    },
    {
      atMs: 100_000,
      cue: 'Delay all that the holder sends to the file. It writes in time, and its write comes too late.',
      faultType: 'latency',
      question: 'The holder looked at its clock, and wrote in time. Who can stop the late write?',
      answers: ['The holder', 'The lock', 'The file'],
    },
  ],
  questions: [
    {
      question:
        'The clocks differ by some seconds, and run at the same speed. From when must a worker count its lease?',
      facts: 'lease-kept',
      answers: ['From its ask', 'From the arrival of the grant', 'From the time that the lock names'],
    },
    {
      question: 'Would a lease of ten minutes make the token needless?',
      facts: 'fencing-monotonic',
      answers: ['Yes, nobody sleeps so long', 'No, a write can be later still', 'Yes, if the clocks are exact'],
    },
    {
      question: 'The file has answered a read with token 8. Then a write with token 7 comes. Why refuse it?',
      facts: 'no-lost-update',
      answers: ['Its count is too low', 'The holder of 8 would write over it', 'The lock has told the file to'],
    },
    {
      question: 'The lock grants too early, and the file checks every token. What goes wrong?',
      facts: 'one-holder',
      answers: ['Adds are lost', 'Work is refused and done again', 'Nothing at all'],
    },
  ],
  glossary: {
    lock: 'Who has it may change a thing, and all others must wait.',
    lease: 'A lock that ends by itself after a fixed time. So a holder that has gone cannot block the others for ever.',
    'fencing token': 'A number that rises with each grant. The store refuses one below the highest that it has seen.',
    sequencer: 'What the lock service Chubby calls its fencing token.',
    'process pause': 'A program stands still, for example to clean up its memory. It does not notice.',
    'lost update': 'Two read the same value, and both write. The second write wipes out the first.',
  },
}

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  'no-lost-update': {
    statement: 'No two clients are told the same count.',
    prevention: 'The file refuses every token below the highest that it has seen, in a read or in a write.',
    sentence: values =>
      `${values['first']} told a client the count ${values['count']} at ${formatSeconds(values['firstMs'])}. ${values['second']} told another the same at ${formatSeconds(values['atMs'])}: one add is lost.`,
  },
  'fencing-monotonic': {
    statement: 'The file accepts no token below the highest that it has seen.',
    prevention:
      'Keep the highest token on disk. Compare every write with it, and refuse what is lower. That needs no clock, and no longer lease can replace it.',
    sentence: values =>
      `${values['store']} accepted a write with token ${values['token']} at ${formatSeconds(values['atMs'])}. It had seen token ${values['highest']} at ${formatSeconds(values['seenMs'])}.`,
  },
  'one-holder': {
    statement: 'No two workers have a lease at once.',
    prevention: 'Grant the lock only when it was given back, or when its lease is over. Silence is not enough.',
    sentence: values =>
      `${values['lock']} granted the lock to ${values['second']} at ${formatSeconds(values['secondMs'])}. The lease of ${values['first']} ran until ${formatSeconds(values['untilMs'])}.`,
  },
  'lease-kept': {
    statement: 'No worker writes after the end of its lease.',
    prevention:
      'Count from your ask: the lock begins later, so you stop first. But even a write that leaves in time can arrive late. Only the token stops it.',
    sentence: values =>
      `${values['node']} wrote with token ${values['token']} at ${formatSeconds(values['atMs'])}. That lease had ended at ${formatSeconds(values['endsMs'])}.`,
  },
  'writes-apart': {
    statement: 'No write lands between two writes of another lease.',
    prevention: 'Once the file has seen a higher token, it refuses the lower one for ever.',
    sentence: values =>
      `${values['resource']} stored writes with token ${values['outerGrant']} at ${formatSeconds(values['firstMs'])} and at ${formatSeconds(values['againMs'])}. Between them it stored one of ${values['inner']}, with token ${values['innerGrant']}.`,
  },
}

const actionPhrases = {
  ask: 'asks for a new lease',
  begin: 'begins its work',
  finish: 'has finished its work',
  write: 'decides to write',
  release: 'gives the lock back',
  repeat: 'has no answer, and sends again',
  decline: 'hands back a grant that it does not need',
  note: 'notes what the file holds',
  answer: 'says “done”',
  lose: 'gives up the lock, since the file has refused it',
  grant: 'grants the lock',
  queue: 'puts a worker in line',
  next: 'grants the lock to the first in line',
  'grant-again': 'says its grant again',
  'take-back': 'takes the lock back',
  show: 'answers a read',
  accept: 'accepts a write',
  refuse: 'refuses a token',
  'answer-again': 'answers a write as it did before',
}
const leaseStartPhrases = {
  ask: 'from its ask',
  answer: 'from the arrival of the grant',
  lock: 'from the time that the lock names',
}
const timerPhrases: { readonly [name: string]: string } = {
  free: 'sees that no lease runs',
  idle: 'has a client and no lock',
  ready: 'has the lock and no work in its hands',
  done: 'looks up from its work',
  over: 'sees that its lease is over',
  again: 'has waited long enough for an answer',
}

function describeAction(action: Action): string {
  switch (action.kind) {
    case 'take':
      return `takes the lock, and counts ${leaseStartPhrases[action.start]}`
    case 'set-margin':
      return `begins only with ${formatSecondsWithUnit(action.marginMs)} left from now on`
    case 'set-lease':
      return `grants leases of ${formatSecondsWithUnit(action.leaseMs)} from now on`
    case 'set-slack':
      return `lets tokens pass that are up to ${action.slack} below the highest`
    default:
      return actionPhrases[action.kind]
  }
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'ask':
      return 'an ask for the lock'
    case 'wait':
      return `place ${message.place} in line`
    case 'granted':
      return `the lock, with token ${message.token}`
    case 'free':
      return `the release of token ${message.token}`
    case 'read':
      return `a read with token ${message.token}`
    case 'copy':
      return `the count ${message.count}`
    case 'write':
      return `a write of ${message.count} with token ${message.token}`
    case 'stored':
      return `the word that ${message.count} is stored`
    case 'too-old':
      return `the word that token ${message.token} is too old`
  }
}

const facts: FactText<Lease> = {
  acted: (node, action) => `${node} ${describeAction(action)}.`,
  sent: (from, to, message) => `${from} sends ${to} ${describeMessage(message)}.`,
  delivered: (to, from, message) => `${to} gets from ${from} ${describeMessage(message)}.`,
  timerFired: (node, timer) => (timerPhrases[timer] === undefined ? null : `${node} ${timerPhrases[timer]}.`),
}

const view = {
  yourRole: { worker: 'you are a worker', lock: 'you keep the lock', file: 'you keep the file' },
  role: { worker: 'a worker', lock: 'keeps the lock', file: 'keeps the file' },
  roleWithToken: {
    worker: (token: number): string => `believes that it has the lock, token ${token}`,
    lock: (token: number): string => `keeps the lock, last token ${token}`,
    file: (token: number): string => `keeps the file, highest token ${token}`,
  },
  command: 'add 1',
  reply: (count: number): string => `done, ${count}`,
  needsLock: 'You need the lock for this.',
  awaitsNextBatch: 'It waits for your next work.',
  inBatch: (count: number): string => `Your write of ${count} includes it. When that is stored, “done” goes out.`,
  yourLeaseExpires: 'your lease ends',
  leaseExpires: (node: string): string => `the lease of ${node} ends`,
  prompt: {
    noLock: 'A client waits, and you do not have the lock.',
    rejected: (token: number): string => `The file refused token ${token}. Your client still waits.`,
    awaitingLock: 'You wait for the lock.',
    awaitingFile: 'You wait for the answer of the file.',
    working: 'You work. Watch your lease.',
    workDone: 'Work done.',
    clientsWaiting: (clients: number): string =>
      clients === 0 ? 'No client waits.' : clients === 1 ? 'A client waits.' : `${clients} clients wait.`,
    leaseValid: 'By your clock the lease still runs.',
    leaseExpired: 'By your clock the lease is over.',
    holderExpired: (node: string): string => `The lease of ${node} is over.`,
    released: (node: string): string => `${node} gave the lock back.`,
    firstInQueue: (node: string): string => `${node} is first in line.`,
  },
  card: {
    acquire: (from: string): string => `${from} asks for the lock`,
    lockStatus: (holder: string | null, waiting: number): string =>
      `${holder === null ? 'No lease runs' : `The lease of ${holder} runs`}. ${waiting} in line.`,
    wait: (from: string, place: number): string => `${from} puts you in line, place ${place}`,
    granted: (from: string, token: number): string => `${from} grants you the lock, token ${token}`,
    leaseStartQuestion: 'From when do you count your lease?',
    release: (from: string, token: number): string => `${from} gives back token ${token}`,
    read: (from: string, token: number): string => `${from} reads with token ${token}`,
    write: (from: string, count: number, token: number): string => `${from} writes ${count} with token ${token}`,
    highestToken: (token: number): string =>
      token === 0 ? 'You have seen no token yet.' : `You have seen token ${token}.`,
    readReply: (from: string, count: number): string => `${from} says the file holds ${count}`,
    stored: (from: string, count: number): string => `${from} has stored your ${count}`,
    staleToken: (from: string, token: number, fence: number): string =>
      `${from} refuses token ${token}: it has seen ${fence}`,
  },
  grants: {
    title: 'Your last grants',
    head: ['Token', 'To', 'The lock was'],
    empty: 'None yet. Each grant gets a number: its token.',
  },
  lockFree: 'free',
  lockHeldBy: (node: string): string => `still with ${node}`,
  writes: {
    title: 'The last writes',
    head: ['Write', 'Token', 'What you did'],
    empty: 'None yet. Each write brings the number of its lease: its token.',
  },
  accepted: 'accepted',
  rejected: 'refused',
}

const drawing = {
  remaining: 'left',
  overdue: 'past its end',
  noLease: 'no lease',
  free: 'free',
  sinceAcquire: 'gone, since your last ask',
  sinceGrant: 'gone, from when you granted',
  paused: 'you were not there',
  remainingByYourClock: 'left, by your clock',
  sinceExpiry: 'past the end',
  lockStartedLater: (lock: string): string => `gone for ${lock}: a little less`,
  holderStartedEarlier: (holder: string): string => `left for ${holder}, at most: it began earlier`,
  holdsLease: 'You believe: the lock is yours',
  holdsExpiredLease: 'Your memory: the lock is yours',
  tokenAndCount: (token: number, count: number | null): string =>
    count === null ? `Token ${token}` : `Token ${token} · the file held ${count}`,
  reading: 'Your read is on its way',
  ready: 'No work in your hands',
  working: (count: number, time: string): string => `You work on ${count}: ${time} more`,
  finished: (count: number): string => `Your work: ${count}, not written`,
  writing: (count: number): string => `You wrote ${count}. No answer yet`,
  noLock: 'You do not have the lock',
  acquiring: (lock: string): string => `You asked ${lock} for the lock`,
  noReply: 'No answer yet',
  queuePosition: (place: number): string => `You got place ${place} in line`,
  retryInterval: (time: string): string => `You ask again every ${time}`,
  youReleased: (token: number): string => `You gave back token ${token}`,
  tokenRejected: (token: number, fence: number): string => `The file refused your ${token}: it had seen ${fence}`,
  neverGranted: 'Nobody has had the lock',
  heldBy: (node: string): string => `${node} has the lock`,
  releasedBy: (node: string): string => `${node} gave it back`,
  neverReleased: (node: string): string => `${node} never gave it back`,
  latestToken: (token: number): string => `Token ${token}`,
  queue: 'In line:',
  emptyQueue: 'Nobody is in line',
  highestToken: (token: number): string => `The highest token you have seen: ${token}`,
  fileCount: (count: number): string => `The file holds ${count}`,
  readBy: (node: string): string => `${node} reads`,
  rejected: 'refused',
  undecided: 'to decide',
}

const buttons = {
  to: (node: string): string => `to ${node}`,
  token: (token: number): string => `token ${token}`,
  acquire: 'Ask for the lock',
  reacquire: (lock: string): string => `Ask ${lock} again`,
  newLease: 'for a new lease',
  take: 'Take the lease',
  readsFile: 'reads the file',
  leaseStarts: {
    ask: { label: 'Your ask', consequence: 'when it left' },
    answer: { label: 'This card', consequence: 'when it came' },
    lock: { label: 'Its clock', consequence: 'as it says' },
  },
  decline: 'Hand it back',
  noteCount: 'Note it',
  fileCount: (count: number): string => `the file says ${count}`,
  countChange: (from: number, to: number): string => `from ${from} to ${to}`,
  begin: 'Begin work',
  batchSize: (clients: number, time: string): string => `adds ${clients}, takes ${time}`,
  finish: 'Finish the work',
  write: (count: number): string => `Write ${count}`,
  toFile: (file: string, token: number): string => `to ${file}, token ${token}`,
  reply: 'Say: done',
  toClients: 'to your clients',
  release: 'Give it back',
  releaseEffect: (count: number | null, lock: string): string =>
    count === null ? `frees the lock at ${lock}` : `drops the ${count}`,
  giveUp: 'Give up the lock',
  retry: 'Send it again',
  margin: 'Begin only with so much left',
  marginTradeoff: 'more: you give leases back unused',
  grant: 'Grant',
  enqueue: 'Put in line',
  position: (place: number): string => `place ${place}`,
  grantTo: (node: string): string => `Grant to ${node}`,
  resend: 'Say it again',
  acceptRelease: 'Take it back',
  freesLock: 'the lock is free',
  leaseDuration: 'Length of a lease',
  leaseTradeoff: 'longer: all wait for a sleeper',
  serveRead: 'Show it',
  accept: 'Accept',
  reject: 'Refuse',
  staleToken: (node: string): string => `tell ${node}: too old`,
  slack: 'Older tokens that still pass',
  slackTradeoff: 'more: old holders get in',
}

const debrief = {
  bets: {
    holderRunning: (node: string): string => `${node} has the lock. Is it awake now?`,
    newerToken: (token: number): string => `Has the lock given out a token above ${token}?`,
    lockHeld: 'Does a lease run now, by the clock of the lock?',
    holderCount: 'How many workers believe now that the lock is theirs?',
    holderCounts: ['None', 'One', 'More'],
    noYes: ['No', 'Yes'],
  },
  decision: {
    beforeExpiry: (time: string): string => `${time} before the end of your lease`,
    afterExpiry: (time: string): string => `${time} after the end of your lease`,
    write: (when: string): string => `You wrote ${when}.`,
    discard: (when: string): string => `You dropped your work ${when}.`,
    begin: (time: string): string => `You began to work with ${time} left.`,
    leaseStart: {
      ask: 'You counted your lease from your ask.',
      answer: 'You counted your lease from the arrival of the grant.',
      lock: 'You read the time of the lock on your own clock.',
    },
    grant: (holder: string | null): string =>
      holder === null
        ? 'No lease ran, and you granted the lock.'
        : `You granted the lock during the lease of ${holder}.`,
    enqueue: 'You put a worker in line.',
    accept: (token: number, fence: number): string => `You had seen token ${fence}, and accepted token ${token}.`,
    refuse: (token: number, fence: number): string => `You had seen token ${fence}, and refused token ${token}.`,
    margin: (time: string): string => `You chose to begin only with ${time} left.`,
    lease: (time: string): string => `You set leases to ${time}.`,
    slack: (tokens: number): string => `You let tokens pass that were up to ${tokens} too low.`,
  },
  actual: {
    holder: (node: string | null): string => (node === null ? 'No lease ran.' : `${node} had the lock.`),
    stillHolder: 'The lock was still yours.',
    fence: (token: number): string => `The file had seen token ${token}.`,
    fenced: (token: number): string => `Token ${token} had reached the file before you.`,
    latestToken: (token: number): string => `Its last token was ${token}.`,
    leaseStartedAtLock: 'The lock had begun to count before you heard of it, on another clock.',
    usingLease: (node: string): string => `${node} was using its lease.`,
    unawareOfExpiry: (node: string): string => `${node} still believed in the lock, but its lease was over.`,
    holderCount: (count: number): string =>
      count === 0 ? 'No worker believed in a lease.' : count === 1 ? 'One worker did.' : `${count} workers did.`,
    state: {
      ok: (node: string): string => `${node} was awake.`,
      paused: (node: string): string => `${node} was asleep.`,
      crashed: (node: string): string => `${node} had crashed.`,
    },
    noLease: 'It had no lease.',
    heldToken: (token: number): string => `It believed in token ${token}.`,
  },
  /** Two sentences each: what the node believed or did, and what was true. */
  headlines: {
    lateWrite: {
      'too-old': (time: string) => [`You wrote ${time} too late.`, 'The token of the file stopped you.'],
      stored: (time: string) => [`You wrote ${time} too late.`, 'Nothing stopped you.'],
    },
    delayedWrite: ['You wrote in time, and it arrived late.', 'Only the token stopped it.'],
    delayedDuplicate: ['You wrote in time, and a copy arrived late.', 'Only the token stopped it.'],
    otherHolder: (holder: string) => ['You believed that the lock was yours.', `${holder} had it.`],
    fenced: (token: number, fence: number) => [`You came with token ${token}.`, `Token ${fence} was there first.`],
    earlyGrant: (node: string, holder: string, time: string) => [
      `You gave ${node} the lock.`,
      `${holder} had it for ${time} more.`,
    ],
    twoHolders: (holder: string, other: string) => [`For you ${holder} had the lock.`, `${other} believed in it too.`],
    holderPaused: (holder: string) => [`You kept the lock for ${holder}.`, `${holder} was asleep.`],
    staleAccepted: (token: number, fence: number) => [`You accepted token ${token}.`, `You had seen token ${fence}.`],
    wronglyRejected: (node: string) => [`You refused ${node}.`, 'No token was higher.'],
    staleRejected: (node: string, token: number) => [
      `${node} wrote with token ${token}.`,
      'Your one number stopped it.',
    ],
  },
  /** Shown below a headline: the effect that a stale write had, or would have had. */
  captions: {
    wouldOverwrite: (count: number): string =>
      `Newer work had made the count ${count}. The old write would have erased it.`,
    wouldBeOverwritten: (token: number): string =>
      `The holder of token ${token} had read the file already. It would have written over the old write.`,
    notFenced: 'The file had seen no newer token. It has no clock: only a token stops a write.',
    staleAccepted: 'The file had seen a newer token, and let your write in all the same.',
    countFell: (from: number, to: number): string =>
      `The count fell from ${from} back to ${to}: newer work was erased.`,
    countHeld: 'The count did not fall this time. After a newer write, it would have.',
  },
  botLog: {
    acquired: 'The lock is mine.',
    leaseStart: {
      ask: 'I count from when I asked.',
      answer: 'I count from when the grant came.',
      lock: 'I count from the time in its letter.',
    },
    remaining: (time: string): string => `My lease has ${time} left.`,
    expired: (time: string): string => `My lease ended ${time} ago.`,
    lockFree: 'No lease runs.',
    lockHeld: (node: string, time: string): string => `The lease of ${node} has ${time} left.`,
    tokenArrives: (token: number, fence: number): string => `Token ${token} comes, and I have seen ${fence}.`,
    actions: {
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

const refusals: MissionRefusalFormatters<Lease['refusal']> = {
  'not-now': () => 'That is not your next step any more.',
  'old-letter': () => 'This letter asks nothing of you any more.',
  'not-first': () => 'That worker is no longer the first in line.',
  'other-role': () => 'That is not a part of your role.',
}

export const english = {
  title: 'Is the lock still mine?',
  lesson,
  view,
  drawing,
  buttons,
  refusals,
  misconceptions: {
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
    repeat: (time: DurationFormatter) => `After ${time('retryMs')} without an answer, send it again.`,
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

/** The text of the mission in any language. */
export type LeaseText = TranslatedText<typeof english>
