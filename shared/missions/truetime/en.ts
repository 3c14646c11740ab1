import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import type {
  AnswerDetails,
  AssignDetails,
  CommitDetails,
  Operation,
  Refusal,
  Reply,
  TrueTimeFactTypes,
} from './state.ts'

const lesson: Lesson = {
  brief:
    'Your clock drifts, so you know only that true time is between earliest and latest. Time masters have exact clocks: polling (asking) them narrows that interval. Give each write latest as its timestamp, or higher. Commit it when that timestamp is certainly past.',
  ruleCard: {
    title: 'TrueTime rules',
    rules: [
      { strong: 'True time is between earliest and latest.', rest: 'The interval widens until a time master replies.' },
      { strong: 'A write takes latest', rest: 'as its timestamp, or your last used timestamp + 1 if that is higher.' },
      { strong: 'Commit wait:', rest: 'commit a write only when earliest has passed its timestamp.' },
      {
        strong: 'A read returns',
        rest: 'the newest version at or before its timestamp. If that is uncommitted, it waits.',
      },
      {
        strong: 'Answering a read can raise last used.',
        rest: 'No write may go at or before a read that you have answered.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'The clock of C runs 9% fast, and B’s 9% slow. Let everyone commit a write, and compare its wait with the interval.',
      question: 'A node’s uncertainty is ±4 s. About how long is its commit wait?',
      answers: ['There is none', '4 s', '8 s'],
    },
    {
      atMs: 35_000,
      cue: 'Cut A off from the time masters, and later B. Watch their uncertainty grow.',
      faultType: 'one-way',
      question: 'A node cannot reach any time master. What happens to its writes?',
      answers: ['They get slower', 'They get out of order', 'Nothing changes'],
    },
    {
      atMs: 215_000,
      cue: 'Cut every node off from the time masters. All commit waits grow, and one reply shrinks them again.',
      faultType: 'partition',
    },
  ],
  questions: [
    {
      question: 'A node commits without commit wait. What can its client see next, at another node?',
      facts: 'external-consistency',
      answers: ['A lower timestamp, and the old value', 'Only a slower reply', 'Nothing unusual'],
    },
    {
      question: 'You answered a read at 150. Then a write arrives during [140, 148]. Which timestamp does it get?',
      facts: 'snapshot-read',
      answers: ['144', '148', '150', '151'],
    },
    {
      question: 'Why does Spanner pay for GPS receivers and atomic clocks?',
      facts: 'write-time',
      answers: ['To make all clocks exactly equal', 'To keep commit wait short', 'To survive partitions'],
    },
  ],
  glossary: {
    'true time': 'The time on the time masters’ clocks. No other node knows it exactly.',
    'time master': 'A server with an exact clock, which the other nodes poll.',
    'clock drift': 'The rate at which a clock gains or loses time. Here it is assumed to be at most 10%.',
    'uncertainty interval':
      'The range from earliest to latest, which contains true time. The uncertainty is half its width.',
    'commit timestamp': 'The point in time at which a write takes effect.',
    'last used': 'The highest timestamp that a node has given to a write, or at which it has answered a read.',
    'commit wait': 'The delay until a write’s timestamp is certainly past. Until then, no client may see the write.',
    'snapshot read': 'A read at a timestamp. It returns the newest version at or before that timestamp.',
    'external consistency': 'Whatever starts after a write is acknowledged gets a higher timestamp, at any node.',
  },
}

const view = {
  master: 'time master',
  trueTime: 'True time',
  interval: 'Interval',
  lastUsed: 'Last used',
  ownKey: (key: string): string => `Your ${key}`,
  unknown: 'no interval',
  timeRequest: (peer: string): string => `${peer} asks for the time`,
  timeReply: (peer: string, timestamp: number): string => `${peer} says that the time was ${timestamp}`,
  read: (peer: string, key: string, timestamp: number): string => `${peer} reads ${key} at ${timestamp}`,
  readReply: (peer: string, key: string, value: number): string => `${peer} answers that ${key} is ${value}`,
  operation(operation: Operation): string {
    if (operation.kind === 'write') return `write ${operation.key} = ${operation.value}`
    return operation.kind === 'read' ? `read ${operation.key}` : `read ${operation.key} at ${operation.timestamp}`
  },
  reply: (reply: Reply): string =>
    reply.kind === 'committed'
      ? `${reply.key} = ${reply.version.value} committed at ${reply.version.timestamp}`
      : `${reply.key} is ${reply.version.value} at ${reply.timestamp}`,
}

const buttons = {
  poll: 'Poll the time masters',
  sendTime: 'Send the time',
  synchronize: 'Narrow the interval',
  readClock: 'Read the clock',
  assign: 'Choose a timestamp',
  sourceField: 'Timestamp',
  sources: play.cards.sources,
  commit: 'Commit',
  answerClient: 'Answer the client',
  answerPeer: 'Answer the read',
  valueField: 'Value',
  repeatAnswer: 'Repeat the answer',
  relayAnswer: 'Reply to the client',
  retransmit: 'Retransmit',
  setPollInterval: 'Set the poll interval',
  pollIntervalField: 'Poll interval',
  pollIntervalTradeoff: 'shorter: faster commits, more polls',
  warnTooLow: 'That timestamp is too low: the write could land in the past. Press again to use it anyway.',
  warnNotPast: (timestamp: number): string => `${timestamp} may still be in the future. Press again to commit anyway.`,
  warnUncommitted: (timestamp: number): string =>
    `The version at ${timestamp} has not committed. Press again to answer anyway.`,
  warnWrongVersion: (timestamp: number): string =>
    `That is not the version at ${timestamp}. Press again to return it anyway.`,
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'clock-unknown': () => 'Wait until a time master has replied.',
  'already-started': () => 'You have already read the clock for this request.',
  'not-this-step': () => 'That is not the next step.',
  'no-such-version': () => 'No version has that value.',
}

const badClockNote = (values: { readonly [name: string]: Json }): string =>
  'badClock' in values ? ` The clock of node ${values['badClock']} was further off than TrueTime assumes.` : ''

const invariantText: Record<InvariantId, InvariantText> = {
  'external-consistency': {
    name: 'External consistency',
    statement: 'Whatever starts after a write is acknowledged gets a higher timestamp.',
    prevention: 'Give a write at least latest as its timestamp, and commit only when earliest has passed it.',
    sentence: v =>
      `Node ${v['writer']} acknowledged a write with timestamp ${v['writeTimestamp']}. A request that began later got ${v['timestamp']} at node ${v['node']}.${badClockNote(v)}`,
  },
  'no-stale-read': {
    name: 'No stale read',
    statement: 'No read of the current value returns an older one than a client has already seen.',
    prevention:
      'Let no client see a write before its commit wait is over, and return the version at the read’s timestamp.',
    sentence: v =>
      `A client had seen ${v['key']} = ${v['newer']}. A read that began later, at ${v['node']}, returned the older ${v['value']}.${badClockNote(v)}`,
  },
  'snapshot-read': {
    name: 'Consistent snapshots',
    statement: 'A read returns the last version at or before its timestamp, whenever that version commits.',
    prevention: 'Let a read wait for an uncommitted version, and give each write a timestamp above the last one used.',
    sentence: v =>
      v['value'] === v['other']
        ? `A read of ${v['key']} at ${v['timestamp']} returned ${v['value']}, which has the later timestamp ${v['otherTimestamp']}.`
        : `A read of ${v['key']} at ${v['timestamp']} returned ${v['value']}, and missed ${v['other']} with timestamp ${v['otherTimestamp']}.`,
  },
}

const facts: MissionFactText<TrueTimeFactTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'poll':
        return `${node} polls the time masters.`
      case 'send-time':
        return `${node} reads its exact clock.`
      case 'synchronize':
        return `${node} updates its interval.`
      case 'read-clock':
        return `${node} reads its interval for a request.`
      case 'assign':
        return `${node} chooses timestamp ${action.timestamp} for a write of ${action.key}. Latest was ${action.latest}.`
      case 'commit':
        return `${node} commits the write with timestamp ${action.timestamp}. Earliest is ${action.earliest}.`
      case 'answer-client':
      case 'answer-peer':
        return `${node} answers a read of ${action.key} at ${action.timestamp} with ${action.value}.`
      case 'repeat-answer':
        return `${node} repeats its answer to a read.`
      case 'relay-answer':
        return `${node} passes the answer on to its client.`
      case 'set-poll-interval':
        return `${node} sets its poll interval to ${Math.round(action.intervalMs / 1_000)} s.`
      case 'retransmit':
        return `${node} retransmits its unanswered reads.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'time-request':
        return `${from} asks ${to} for the time.`
      case 'time-reply':
        return `${from} tells ${to} that the time is ${Math.floor(message.timeMs / 1_000)}.`
      case 'read':
        return `${from} asks ${to} for ${message.key} at ${message.timestamp}.`
      case 'read-reply':
        return `${from} tells ${to} that ${message.key} is ${message.version.value}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'time-request':
        return `${to} receives ${from}’s request for the time.`
      case 'time-reply':
        return `${to} learns from ${from} that the time was ${Math.floor(message.timeMs / 1_000)}.`
      case 'read':
        return `${to} receives ${from}’s read of ${message.key} at ${message.timestamp}.`
      case 'read-reply':
        return `${to} learns from ${from} that ${message.key} is ${message.version.value}.`
    }
  },
  timerFired: (node, timer) =>
    ({
      poll: `${node}’s next poll is due.`,
      retransmit: `${node}’s retransmission timer fires.`,
      'commit-wait-ending': `${node}’s commit wait is almost over.`,
      'commit-wait': `${node}’s commit wait is over.`,
      'write-ready': `${node} can give a write its timestamp.`,
      'read-ready': `${node} can answer a read.`,
    })[timer] ?? null,
}

const wrongMoves = {
  lowTimestamp: (node: string, { timestamp, latest }: AssignDetails): string =>
    `${node} chose timestamp ${timestamp} for a write, although true time could already be ${latest}.`,
  reusedTimestamp: (node: string, { timestamp, lastUsed }: AssignDetails): string =>
    `${node} chose timestamp ${timestamp} for a write, although it had already used ${lastUsed}.`,
  earlyCommit: (node: string, { timestamp, earliest }: CommitDetails): string =>
    `${node} committed a write with timestamp ${timestamp} when its earliest was only ${earliest}.`,
  wrongVersion: (node: string, { key, timestamp, value, visible }: AnswerDetails): string =>
    `${node} answered a read of ${key} at ${timestamp} with ${value}, although the version at that time was ${visible}.`,
  uncommittedRead: (node: string, { key, value }: AnswerDetails): string =>
    `${node} answered a read with ${key} = ${value} before that write had committed.`,
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    isAnyLessCertain: (seconds: number): string => `Your uncertainty is ±${seconds} s. Is any node’s larger?`,
    hasReached: (middle: number): string => `The middle of your interval is ${middle}. Has true time reached it?`,
    canReachMaster: 'Could you reach a time master right now?',
  },
  actual: {
    highestUncertainty: (seconds: number): string => `The largest uncertainty was ±${seconds} s.`,
    trueTime: (timestamp: number): string => `True time was ${timestamp}.`,
    reachableMasters: (count: number): string => `You could reach ${count} of the 2 time masters.`,
  },
  botLog: {
    assign: (latest: number, lastUsed: number, timestamp: number): string =>
      `Latest is ${latest}, and I last used ${lastUsed}. I choose ${timestamp}.`,
    commit: (earliest: number, timestamp: number): string =>
      `Earliest is ${earliest}. I commit the write at ${timestamp}.`,
    answer: (timestamp: number, value: number): string =>
      `The version at ${timestamp} has committed. I return ${value}.`,
    answerDuringWait: (timestamp: number, value: number): string =>
      `The version at ${timestamp} is in commit wait. I return ${value}.`,
  },
}

const positions = {
  outage: {
    intro: {
      title: 'No time master for a minute',
      brief:
        'A and B have not heard from a time master for a minute, and the outage goes on. Their intervals are already wide. Keep to the rules, and watch how long each commit waits. Does a node that is unsure of the time have to make mistakes?',
      runbook: [
        { atMs: 0, cue: 'Compare the uncertainty of A and B with the others’. Ask who will commit first.' },
        {
          atMs: 40_000,
          cue: 'A’s reads have timestamps far ahead. They delay the next write at the node that answers them.',
        },
        { atMs: 70_000, cue: 'The time masters are reachable again. One reply narrows the interval.' },
      ],
    },
    closing: {
      question: 'What does a node lose when it loses the time masters?',
      answer:
        'Speed, but not safety. Its interval widens and still contains true time. Commit wait is as long as the interval is wide, so writes get slower until clients time out.',
    },
    picture: { legend: 'The intervals at the start.', columns: ['earliest', 'latest'] },
    held: 'Every timestamp was in real-time order.',
    violated: 'An invariant was violated.',
    story: (cutOffSeconds: number, otherSeconds: number): string =>
      `The slowest acknowledged write took ${cutOffSeconds} s at A or B, and ${otherSeconds} s at the other nodes.`,
  },
  badClock: {
    intro: {
      title: 'A clock beyond its bound',
      brief:
        'TrueTime assumes that no clock drifts by more than 10%. In this round one clock does, and its node cannot reach a time master. Follow every rule exactly. Can you tell from your own screen whether the bad clock is yours? Do the rules still protect your clients?',
      runbook: [
        { atMs: 0, cue: 'B’s clock runs 30% slow. Do not tell the class: B’s screen looks like any outage.' },
        { atMs: 60_000, cue: 'True time has left B’s interval. Watch A’s clients, who go to B after each write.' },
      ],
    },
    closing: {
      question: 'Can an invariant be violated although every node follows the rules?',
      answer:
        'Yes. B’s clock ran 30% slow, so true time overtook its latest, and B gave out timestamps from the past. Commit wait is only as safe as the drift bound. Spanner therefore evicts machines whose clocks drift too much.',
    },
    picture: { legend: 'How much each clock gains. The assumed bound is 10%.', columns: ['drift'] },
    noticed: 'The bad clock put requests out of order.',
    unnoticed: 'No client noticed the bad clock.',
    story: (byClock: number, byMove: number): string =>
      `Violations with the bad clock involved: ${byClock}. Other violations: ${byMove}.`,
  },
}

export const english = {
  title: 'When is a timestamp certainly past?',
  lesson,
  view,
  buttons,
  refusals,
  misconceptions: {
    'no-wait': 'The write has its timestamp, so I can commit it at once.',
    middle: 'The middle of the interval is my best guess of the time, so it makes the best timestamp.',
    'ignores-reads': 'Latest is always high enough, whatever I have answered before.',
    'skips-pending': 'An uncommitted write does not exist yet, so a read gets the version before it.',
    'reads-uncommitted': 'The write will commit anyway, so a read may see it now.',
  },
  rules: {
    poll: (time: DurationFormatter) =>
      `Poll the time masters every ${time('pollIntervalMs')}, or after ${time('retryMs')} without a reply.`,
    'send-time': 'A time master answers a poll with true time.',
    synchronize: 'Narrow your interval with each reply of a time master.',
    'read-clock': 'When a request arrives, read your interval. Send a read to the owner of its key.',
    assign: 'Give a write latest or your last used timestamp + 1, whichever is higher.',
    commit: 'Commit a write once earliest has passed its timestamp.',
    answer: 'Answer a read with the newest version at or before its timestamp, once that has committed.',
    'repeat-answer': 'If a read arrives again, repeat your answer.',
    'relay-answer': 'Pass the owner’s answer on to your client.',
    retransmit: (time: DurationFormatter) => `Retransmit a read after ${time('retryMs')} without an answer.`,
  },
  messageLabels: { 'time-request': 'poll', 'time-reply': 'time', read: 'read', 'read-reply': 'value' },
  invariants: invariantText,
  assumptions: {
    'bounded-drift': 'bounded drift (a clock drifted more than 10%)',
    'true-masters': 'exact time masters (one had the wrong time)',
  },
  facts,
  wrongMoves,
  play,
  debrief,
  positions,
  metrics: {
    'write-time': 'Write latency',
    'read-time': 'Read latency',
    polls: 'Polls of the time masters',
    recovery: 'Recovery time',
  },
}

/** The text of the mission in any language. */
export type TrueTimeText = TranslatedText<typeof english>
