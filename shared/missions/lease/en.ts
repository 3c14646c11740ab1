import { formatClock, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import type { Action, ActionInFact, LeaseTypes, Message } from './state.ts'

const lesson: Lesson = {
  brief:
    'Workers take turns to update one file. A turn is a lease: a lock that expires. A frozen worker can wake up and write too late, erasing newer work. So each turn has a number, its token.',
  ruleCard: {
    title: 'Rules of the lease',
    rules: [
      {
        strong: 'The lock is a lease:',
        rest: time =>
          `it expires after ${time('leaseMs')}, and is free after a drift margin of ${time('driftMarginMs')}.`,
      },
      {
        strong: 'A worker counts from when it sent',
        rest: 'the request that was granted. So it stops first.',
      },
      {
        strong: 'Write only while the lease is valid.',
        rest: 'A pause after that check can still make the write late.',
      },
      { strong: 'Each grant has a higher fencing token.', rest: 'Every read and write carries it.' },
      { strong: 'The file server rejects', rest: 'any token below one that it has seen.' },
    ],
  },
  roles: {
    worker: {
      name: 'Worker',
      description:
        'You are a worker. Ask for the lock, add your clients’ requests to the count in the file, and write before your time runs out.',
      ruleCard: {
        title: 'Rules of the worker',
        rules: [
          {
            strong: 'The lock is a lease:',
            rest: time => `it lasts ${time('leaseMs')} from when you sent the request that was granted.`,
          },
          { strong: 'Write only while it is valid.', rest: 'If it has expired, request another.' },
          {
            strong: time => `Work takes ${time('workMs')}.`,
            rest: time => `Begin with at least ${time('marginMs')} left, or request a new lease.`,
          },
          { strong: 'No client waiting?', rest: 'Release the lock for the others.' },
          { strong: 'A pause can make any write late.', rest: 'Its fencing token lets the file server reject it.' },
        ],
      },
    },
    lock: {
      name: 'Lock service',
      description:
        'You are the lock service. Give the lock to one worker at a time. If it does not come back, pass it on once that worker’s time has surely run out.',
      ruleCard: {
        title: 'Rules of the lock service',
        rules: [
          { strong: 'A lease lasts', rest: time => `${time('leaseMs')} from your grant, or until it is released.` },
          { strong: 'While it is valid,', rest: 'queue the others. A silent holder may be alive.' },
          { strong: 'Released? Grant the lock', rest: 'to the first in the queue.' },
          {
            strong: time => `Expired? First wait ${time('driftMarginMs')}:`,
            rest: 'the drift margin. The holder’s clock may be slow.',
          },
          { strong: 'Each grant has a higher fencing token.', rest: 'The latest is persisted.' },
        ],
      },
    },
    file: {
      name: 'File server',
      description:
        'You are the file server. Every request shows its token. Reject one that is lower than the highest you have seen: that worker’s turn is over.',
      ruleCard: {
        title: 'Rules of the file server',
        rules: [
          { strong: 'Each lease has a fencing token,', rest: 'a number higher than the last.' },
          { strong: 'Reads carry a token too.', rest: 'The reader will build on what it saw.' },
          { strong: 'Reject a token below the highest.', rest: 'You need no clock.' },
          { strong: 'Accept all others promptly:', rest: 'the lease is running out.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Duplicate the messages to the file server. A duplicate that arrives in time changes nothing.',
      faultType: 'duplicate',
    },
    {
      atMs: 1_000,
      cue: 'Delay some messages to the file server. They will arrive when another worker holds the lock.',
      faultType: 'latency',
    },
    {
      atMs: 20_000,
      cue: 'Pause the lock holder while it works. Ask the student who plays the lock service what they see.',
      faultType: 'pause',
      question: 'The holder is silent. When is the earliest safe time to grant the lock again?',
      answers: [
        'At once',
        'The moment the lease expires',
        'A little after the lease expires',
        'Only when the holder releases it',
      ],
    },
    {
      atMs: 100_000,
      cue: 'Delay the holder’s messages to the file server. Its write is sent in time, but arrives too late.',
      faultType: 'latency',
      question: 'The holder checked its clock and wrote in time. Who can stop the delayed write?',
      answers: ['The holder', 'The lock service', 'The file server'],
    },
    {
      atMs: 170_000,
      cue: 'Pause the holder just after it has checked its lease. Its write leaves late, and only the fencing token stops it.',
      faultType: 'pause',
    },
  ],
  questions: [
    {
      question:
        'The clocks differ by a few seconds but run at the same rate. From when must a worker measure its lease?',
      facts: 'lease-kept',
      answers: [
        'From sending the request that was granted',
        'From sending its latest retry',
        'From the arrival of the grant',
        'From the timestamp in the grant',
      ],
    },
    {
      question: 'Would a ten-minute lease make fencing tokens unnecessary?',
      facts: 'fencing-monotonic',
      answers: ['Yes, no pause is that long', 'No, a write can be delayed even longer', 'Yes, if the clocks are exact'],
    },
    {
      question:
        'The file server has answered a read with token 8. Then a write with token 7 arrives. Why must it be rejected?',
      facts: 'no-lost-update',
      answers: ['Its count is too low', 'The holder of token 8 would overwrite it', 'The lock service has said so'],
    },
    {
      question: 'The lock service grants too early, but the file server checks every token. What goes wrong?',
      facts: 'one-holder',
      answers: ['Updates are lost', 'Work is rejected and must be redone', 'Nothing at all'],
    },
  ],
  glossary: {
    lock: 'The exclusive right to change a resource. While one worker holds it, the others must wait.',
    'lock service': 'The node that grants the lock and queues the workers that are waiting for it.',
    lease: 'A lock that expires after a fixed time, so that a holder that has crashed cannot block the others forever.',
    'drift margin':
      'The time that the lock service waits after a lease has expired. It covers clocks that run up to 5% fast or slow.',
    'mutual exclusion': 'At most one worker holds the lock at any time.',
    linearizable:
      'Each increment appears to take effect at one instant between its request and its reply, so no two return the same count.',
    'fencing token':
      'A number that increases with each grant. The storage rejects any token below the highest that it has seen.',
    sequencer: 'The name of the fencing token in Google’s Chubby lock service.',
    'stale write': 'A write whose fencing token is lower than one that the file server has already seen.',
    batch: 'The client requests that a worker serves together, with one write.',
    'process pause':
      'A period in which a program does not run, for example during garbage collection. The program does not notice it.',
    'lost update': 'Two workers read the same value and both write. The second write overwrites the first.',
  },
}

const clock = (ms: Json | undefined): string => formatClock(Number(ms), 'm:ss')
const seconds = (ms: Json | undefined): string => formatSecondsWithUnit(Number(ms))

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  'no-lost-update': {
    name: 'No lost update',
    statement: 'No two increments return the same count.',
    prevention:
      'A worker must answer only after its write is stored. The file server must reject every fencing token below the highest that it has seen in a read or a write.',
    sentence: values =>
      `Two clients received the count ${values['count']}, from ${values['first']} at ${clock(values['firstMs'])} and from ${values['second']} at ${clock(values['atMs'])}: a lost update.${values['staleToken'] === null ? '' : ` ${values['store']} had accepted the stale fencing token ${values['staleToken']}.`}`,
  },
  'fencing-monotonic': {
    name: 'Monotonic fencing tokens',
    statement: 'The file server accepts no fencing token below the highest that it has seen.',
    prevention:
      'Persist the highest token, and reject every write with a lower one. This needs no clock, and a longer lease is no substitute.',
    sentence: values =>
      `${values['store']} accepted a write with fencing token ${values['token']} at ${clock(values['atMs'])}. It had seen token ${values['highest']} at ${clock(values['seenMs'])}.`,
  },
  'one-holder': {
    name: 'Mutual exclusion',
    statement: 'No two workers hold a lease at the same time.',
    prevention:
      'Grant the lock only after it has been released, or its lease and the drift margin have passed. A silent holder may still be running.',
    sentence: values =>
      `${values['lock']} granted the lock to ${values['second']} while ${values['first']}'s lease had ${seconds(values['remainingMs'])} left, so two workers held it at once.${
        values['assumption'] === null
          ? ''
          : ` Leases assume bounded clock drift, but ${values['isLockFast'] === true ? `${values['lock']}'s clock gained` : `${values['first']}'s clock lost`} too much time.`
      }`,
  },
  'lease-kept': {
    name: 'No write after expiry',
    statement: 'No worker decides to write after its lease has expired.',
    prevention:
      'Count from when you sent the request that was granted, and check the lease before each write. A pause or a delay can still make the write late: only the fencing token stops that.',
    sentence: values =>
      `${values['node']} wrote without a valid lease${values['wasPaused'] === true ? ' after a pause' : ''}: the one with fencing token ${values['token']} had expired ${seconds(values['lateByMs'])} earlier.`,
  },
  'writes-apart': {
    name: 'No interleaved writes',
    statement: 'Writes under different leases never interleave.',
    prevention: 'Once the file server has seen a token, it must always reject lower ones.',
    sentence: values =>
      `${values['resource']} stored writes with token ${values['outerGrant']} at ${clock(values['firstMs'])} and at ${clock(values['againMs'])}. Between them it stored a write from ${values['inner']}, with token ${values['innerGrant']}.`,
  },
}

const actionPhrases = {
  acquire: 'requests a new lease',
  'reply-without-lock': 'answers a client without the lock',
  'begin-batch': 'begins its work',
  'finish-batch': 'has finished its work',
  write: 'decides to write',
  'send-write': 'sends the write that it had decided on',
  release: 'releases the lock',
  retry: 'has no reply, and retries',
  'decline-grant': 'declines a grant that it does not need',
  'record-read': 'notes the count that it has read',
  reply: 'replies to its clients',
  'abandon-lease': 'gives up the lock, because the file server rejected its token',
  grant: 'grants the lock',
  enqueue: 'queues a worker',
  'grant-next': 'grants the lock to the first in the queue',
  'resend-grant': 'resends its grant',
  'free-lock': 'frees the released lock',
  'serve-read': 'answers a read',
  'accept-write': 'accepts a write',
  reject: 'rejects a token',
  'resend-reply': 'answers a duplicate as it did before',
}
const leaseStartPhrases = {
  'acquire-sent': 'from the request that was granted',
  'grant-received': 'from the arrival of the grant',
  'grant-timestamp': 'from the lock service’s timestamp',
}
const timerPhrases: { readonly [name: string]: string } = {
  'grant-ended': 'sees that the lock is free',
  idle: 'has a client request but no lock',
  ready: 'holds the lock and is ready to work',
  'work-done': 'reaches the end of its work',
  send: 'is ready to send its write',
  'lease-expired': 'sees that its lease has expired',
  retry: 'times out waiting for a reply',
}

function describeAction(action: Action): string {
  switch (action.kind) {
    case 'accept-grant':
      return `takes the lock, and measures its lease ${leaseStartPhrases[action.start]}`
    case 'set-margin':
      return `will begin work only with at least ${formatSecondsWithUnit(action.marginMs)} of its lease left`
    case 'set-lease':
      return `grants leases of ${formatSecondsWithUnit(action.leaseMs)} from now on`
    case 'set-fence-tolerance':
      return `will accept tokens up to ${action.fenceTolerance} below the highest`
    default:
      return actionPhrases[action.kind]
  }
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'acquire':
      return 'a request for the lock'
    case 'queued':
      return `queue position ${message.position}`
    case 'granted':
      return `a grant with fencing token ${message.token}`
    case 'release':
      return `the release of token ${message.token}`
    case 'read':
      return `a read with fencing token ${message.token}`
    case 'read-reply':
      return `the count ${message.count}, read with token ${message.token}`
    case 'write':
      return `a write of ${message.count} with fencing token ${message.token}`
    case 'write-ack':
      return `an acknowledgement that ${message.count} is stored with token ${message.token}`
    case 'stale-token':
      return `a rejection of token ${message.token}`
  }
}

const facts: MissionFactText<LeaseTypes> = {
  acted: (node, action) => `${node} ${describeAction(action)}.`,
  sent: (from, to, message) => `${from} sends ${to} ${describeMessage(message)}.`,
  delivered: (to, from, message) => `${to} receives ${describeMessage(message)} from ${from}.`,
  timerFired: (node, timer) => (timerPhrases[timer] === undefined ? null : `${node} ${timerPhrases[timer]}.`),
}

function describeWrongMove(node: string, action: ActionInFact): string | null {
  switch (action.kind) {
    case 'accept-grant':
      return `${node} counted its lease ${leaseStartPhrases[action.start]}, not from the request that was granted, and so was wrong by ${seconds(Math.abs(action.excessMs))}.`
    case 'reply-without-lock':
      return `${node} answered a client without the lock, so the increment never reached the file.`
    case 'write':
      return `${node} decided to write ${seconds(-action.remainingMs)} after its lease had expired.`
    case 'retry':
      return (
        action.check && `${node} retried its write ${seconds(-action.check.remainingMs)} after its lease had expired.`
      )
    case 'grant':
    case 'grant-next':
      return action.remainingMs > 0
        ? `${node} granted the lock to ${action.to}, although by its own clock ${action.holder}'s lease had ${seconds(action.remainingMs)} left.`
        : `${node} granted the lock to ${action.to} only ${seconds(-action.remainingMs)} after ${action.holder}'s lease had expired, within the drift margin.`
    case 'serve-read':
    case 'accept-write':
      return `${node} accepted ${action.from}'s ${action.kind === 'serve-read' ? 'read' : 'write'} with fencing token ${action.token}, although it had already seen token ${action.fence}.`
    case 'set-fence-tolerance':
      return `${node} chose to accept fencing tokens up to ${action.fenceTolerance} below the highest, although none is safe.`
    default:
      return null
  }
}

const view = {
  role: { worker: 'worker', lock: 'lock service', file: 'file server' },
  roleWithToken: {
    worker: (token: number): string => `believes that it holds the lock, token ${token}`,
    lock: (token: number): string => `lock service, latest token ${token}`,
    file: (token: number): string => `file server, highest token ${token}`,
  },
  command: 'add 1',
  reply: (count: number): string => `done, ${count}`,
  card: {
    acquire: (from: string): string => `${from} asks for the lock`,
    wait: (from: string, position: number): string => `${from} queues you at position ${position}`,
    granted: (from: string, token: number): string => `${from} grants you the lock, fencing token ${token}`,
    release: (from: string, token: number): string => `${from} releases token ${token}`,
    read: (from: string, token: number): string => `${from} reads with token ${token}`,
    write: (from: string, count: number, token: number): string => `${from} writes ${count} with token ${token}`,
    readReply: (from: string, count: number): string => `${from} says the file holds ${count}`,
    stored: (from: string, count: number): string => `${from} has stored your ${count}`,
    staleToken: (from: string, token: number, fence: number): string =>
      `${from} rejects token ${token}: it has seen ${fence}`,
  },
}

const buttons = {
  acquire: 'Ask for the lock',
  reacquire: (lock: string): string => `Ask ${lock} again`,
  replyWithoutLock: (count: number): string => `Answer ${count} now`,
  take: 'Take the lease',
  decline: 'Decline it',
  noteCount: 'Note it',
  begin: 'Begin work',
  finish: 'Finish the work',
  write: (count: number): string => `Write ${count}`,
  send: 'Send the write',
  reply: 'Reply: done',
  release: 'Release it',
  giveUp: 'Give up the lock',
  retry: 'Retry',
  margin: 'Lease time needed to begin',
  marginTradeoff: 'more: you release leases unused',
  grant: 'Grant',
  enqueue: 'Add to queue',
  grantTo: (node: string): string => `Grant to ${node}`,
  resend: 'Resend',
  acceptRelease: 'Free the lock',
  leaseDuration: 'Lease duration',
  leaseTradeoff: 'longer: a paused holder blocks all',
  serveRead: 'Serve the read',
  accept: 'Accept',
  reject: 'Reject',
  fenceTolerance: 'Older tokens that still pass',
  fenceToleranceTradeoff: 'more: stale writes get in',
}

const debrief = {
  bets: {
    holderRunning: (node: string): string => `${node} has the lock. Is it running now?`,
    newerToken: (token: number): string => `Has the lock service issued a token above ${token}?`,
    lockHeld: 'Is a lease valid now, by the lock service’s clock?',
    holderCount: 'How many workers believe now that the lock is theirs?',
    holderCounts: ['None', 'One', 'More'],
    noYes: ['No', 'Yes'],
  },
  actual: {
    holder: (node: string | null): string => (node === null ? 'The lock was free.' : `${node} had the lock.`),
    latestToken: (token: number): string => `Its last token was ${token}.`,
    holderCount: (count: number): string =>
      count === 0 ? 'No worker believed it held the lock.' : count === 1 ? 'One worker did.' : `${count} workers did.`,
    state: {
      ok: (node: string): string => `${node} was running.`,
      paused: (node: string): string => `${node} was paused.`,
      crashed: (node: string): string => `${node} had crashed.`,
    },
  },
  botLog: {
    acquired: 'The lock is mine.',
    leaseStart: {
      'acquire-sent': 'I count from the request that was granted.',
      'grant-received': 'I count from when the grant came.',
      'grant-timestamp': 'I count from the timestamp in the grant.',
    },
    remaining: (time: string): string => `My lease has ${time} left.`,
    expired: (time: string): string => `My lease expired ${time} ago.`,
    lockFree: 'The lock is free.',
    inDriftMargin: 'The lease has expired, but its drift margin has not passed.',
    lockHeld: (node: string, time: string): string => `${node}'s lease has ${time} left.`,
    tokenArrives: (token: number, fence: number): string => `Token ${token} comes, and I have seen ${fence}.`,
    actions: {
      acquire: 'I ask for the lock.',
      'begin-batch': 'I begin.',
      write: 'I write.',
      release: 'I release the lock.',
      grant: 'I grant the lock.',
      'grant-next': 'I grant the lock to the first in the queue.',
      enqueue: 'I queue the worker.',
      'accept-write': 'I accept.',
      reject: 'I reject.',
    },
  },
}

const refusals: MissionRefusalFormatters<LeaseTypes['refusal']> = {
  'wrong-phase': () => 'That is not your next step any more.',
  'stale-message': () => 'This message no longer needs a response.',
  'not-first-in-queue': () => 'That worker is no longer the first in the queue.',
  'wrong-role': () => 'That is not a part of your role.',
}

export const english = {
  title: 'Is the lock still mine?',
  lesson,
  view,
  play,
  buttons,
  refusals,
  misconceptions: {
    'no-fence': 'Whoever writes must hold the lock, so the file server has nothing to check.',
    'fence-writes-only': 'Only writes change the file, so only their tokens count.',
    'check-then-act': 'I checked my lease before I began the work. That is enough.',
    'counts-from-the-answer': 'My lease starts when the grant arrives.',
    'other-clock': 'The grant says when my lease started, so I can compare that with my own clock.',
    'early-regrant': 'The holder is silent, so it has crashed and the lock is free.',
  },
  rules: {
    acquire: 'When a client is waiting, request the lock.',
    'accept-grant': 'Count your lease from when you sent the request that was granted, and read the file.',
    'decline-grant': 'Decline a grant that you do not need.',
    'record-read': 'Note the count. If your unacknowledged write was stored, reply to its clients.',
    'begin-first-batch': (time: DurationFormatter) =>
      `After your read, begin if your lease has at least ${time('marginMs')} left.`,
    'begin-batch': (time: DurationFormatter) =>
      `If more clients are waiting and at least ${time('marginMs')} are left, begin again.`,
    'finish-batch': (time: DurationFormatter) => `After ${time('workMs')} your work is done.`,
    write: 'Write only while your lease is valid.',
    'send-write': (time: DurationFormatter) => `Send the write ${time('sendMs')} after you have decided on it.`,
    reply: 'When your write has been stored, reply to your clients.',
    'abandon-lease': 'If your token is rejected, release the lock and discard your work.',
    reacquire: 'If the lease has expired or is too short, discard your work and request a new one.',
    release: 'When no client is waiting, release the lock.',
    retry: (time: DurationFormatter) =>
      `Retry after ${time('retryMs')} without a reply, unless your lease has expired.`,
    'resend-grant': 'Answer a retried request with the same token.',
    'free-lock': 'When the holder releases the lock, mark it as free.',
    'grant-after-release': 'When the lock is released, grant it to the first worker in the queue.',
    grant: 'If no lease or drift margin is running and the queue is empty, grant the lock.',
    enqueue: 'If a lease or its drift margin is running, or others are waiting, queue the worker.',
    'grant-next': (time: DurationFormatter) =>
      `When the lease has been expired for ${time('driftMarginMs')}, or is released, grant the lock to the first worker in the queue.`,
    'serve-read': 'Answer a read if you have seen no higher token, and persist its token.',
    'reject-read': 'Reject a read whose token is below the highest.',
    'resend-reply': 'Give a duplicate message the same reply, and change nothing.',
    'accept-write': 'Accept a write if you have seen no higher token.',
    reject: 'Reject a write whose token is below the highest.',
  },
  messageLabels: {
    acquire: 'lease request',
    queued: 'queued',
    granted: 'lease',
    release: 'release',
    read: 'read request',
    'read-reply': 'reply',
    write: 'write',
    'write-ack': 'ack',
    'stale-token': 'stale token',
  },
  invariants,
  assumptions: { 'bounded-drift': 'bounded clock drift' },
  facts,
  describeWrongMove,
  debrief,
  metrics: {
    'add-time': 'Median request latency',
    unused: 'Leases without a write',
    'let-in': 'Stale writes accepted',
    recovery: 'Recovery time',
  },
}

/** The text of the mission in any language. */
export type LeaseText = TranslatedText<typeof english>
