// The English text of the mission. Its shape is the type of every translation.

import type { Translation } from '../../i18n/catalogue.ts'
import { formatClock, formatList, formatSeconds, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import { peerOfTimer } from './protocol.ts'
import type { HeartbeatTypes, Message } from './state.ts'

const lesson: Lesson = {
  brief:
    'You send jobs to other computers. Each sends you heartbeats: regular “I am alive” messages. If one stays silent past your timeout (waiting limit), suspect it: assume it crashed. Short timeouts misjudge slow computers. Long ones keep clients waiting.',
  ruleCard: {
    title: 'Rules of failure detection',
    rules: [
      {
        strong: time => `A heartbeat every ${time('heartbeatIntervalMs')}`,
        rest: 'shows that a node is alive. A silent one may be crashed, slow or partitioned.',
      },
      {
        strong: time => `A job takes ${time('jobMs')}`,
        rest: 'at a trusted peer. Reply only with its result: every job runs at least once.',
      },
      { strong: 'Suspecting a peer', rest: 'cancels its jobs and restarts them on the others.' },
      { strong: 'Until the timeout expires,', rest: 'wait for a silent peer: it may just be slow.' },
      {
        strong: 'When the timeout expires,',
        rest: time => `suspect the peer. Detect every crash within ${time('detectWithinMs')}.`,
      },
      { strong: 'If a suspect sends a heartbeat,', rest: time => `trust it again within ${time('trustWithinMs')}.` },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'All nodes send heartbeats, which arrive at uneven intervals. In the default fault plan, a node stops every 50 seconds, and others fall silent only briefly.',
      question: 'How long after its last heartbeat would you suspect a peer?',
      answers: ['6 s', '12 s', '20 s', 'Never'],
    },
    {
      atMs: 51_000,
      cue: 'Crash one node for half a minute.',
      faultType: 'crash',
      question: 'What does a crashed node look like to its peers?',
      answers: [
        'It announces its crash',
        'Slow, but never partitioned',
        'Partitioned, but never slow',
        'Like a slow or a partitioned node',
      ],
    },
    {
      atMs: 101_000,
      cue: 'Pause one node for 30 seconds. A real process that resumes may check its timers first, and suspect all its peers.',
      faultType: 'pause',
      question:
        'Our node resumes, and handles its queued heartbeats before its timers. Which of their senders does it suspect?',
      answers: ['None of them', 'All of them', 'Some, but not all'],
    },
    {
      atMs: 181_000,
      cue: 'Partition one node from the others. Each side hears only silence, as if the other side had crashed.',
      faultType: 'partition',
    },
    { atMs: 282_000, cue: 'Heal all faults, and measure how long the nodes take to trust each other again.' },
  ],
  questions: [
    {
      question: 'Some silences were crashes and others were not. Could the peers tell them apart at the time?',
      facts: 'mistake-time',
      answers: ['Yes, all of them could', 'Only some could', 'None could'],
    },
    {
      question: 'Did the nodes detect each crash in time?',
      facts: 'detection',
      answers: ['Yes, every time', 'All detected it, but some too late', 'Some never detected it'],
    },
    {
      question: 'What would a shorter timeout have gained, and what would it have cost?',
      facts: 'accuracy',
      answers: [
        'Faster detection, more false suspicions',
        'Faster detection, at no cost',
        'Fewer false suspicions, slower detection',
        'Nothing',
      ],
    },
    {
      question: 'How many nodes suspected a peer during a normal gap between its heartbeats?',
      facts: 'suspicion-earned',
      answers: ['None', 'One', 'More than one'],
    },
  ],
  glossary: {
    heartbeat: 'A short message that a node sends periodically to show that it is alive.',
    gap: 'The time between the arrivals of two consecutive heartbeats from a peer.',
    timeout:
      'How long a node waits for a heartbeat before it suspects the peer. An adaptive timeout follows the recent gaps.',
    'failure detector': 'The component that tells a node which peers seem to have crashed. It can be wrong.',
    suspect: 'To believe that a peer has crashed. A node can retract a suspicion and trust the peer again.',
    'false suspicion': 'A suspicion of a peer that has not crashed.',
    'at-least-once execution':
      'A client is told that its job is done only if it ran. After a false suspicion, the job runs twice.',
    completeness: 'Every crashed node is eventually and permanently suspected by every live node.',
    accuracy: 'Live nodes are not suspected, or not for long.',
    'detection time': 'The time from a crash until the node is permanently suspected.',
    partition: 'A network fault in which some nodes are running but cannot reach each other.',
    'one-way link': 'A link that carries messages in one direction only.',
  },
}

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  'strong-completeness': {
    name: 'Strong completeness',
    statement: 'Every running node suspects a crashed node within 40 s (80 s at L0).',
    prevention: 'Suspect a peer when its timeout expires. You can retract the suspicion later.',
    sentence: values =>
      `${values['peer']} crashed at ${formatClock(Number(values['crashedAtMs']), 'm:ss')}${values['heartbeatAtMs'] === null ? '' : `, its last heartbeat reached ${values['node']} at ${formatClock(Number(values['heartbeatAtMs']), 'm:ss')}`}, and ${formatSeconds(Number(values['withinMs']), 'whole')} s of silence later ${values['node']} still trusted it with its clients’ jobs.`,
  },
  'accuracy-returns': {
    name: 'Eventual accuracy',
    statement: 'A node that receives a new heartbeat from a suspect trusts it again within 20 s (40 s at L0).',
    prevention: 'A heartbeat proves that its sender was alive when it sent it. Retract the suspicion.',
    sentence: values =>
      `${values['node']} suspected ${values['peer']} at ${formatClock(Number(values['suspectedAtMs']), 'm:ss')}, then received its heartbeat, and ${formatSeconds(Number(values['withinMs']), 'whole')} s later still suspected it and sent it no jobs.`,
  },
  'suspicion-earned': {
    name: 'No premature suspicion',
    statement: 'No node suspects a peer within 12 s (24 s at L0) of a new heartbeat from it.',
    prevention: 'Use a timeout longer than a normal gap between heartbeats, and longer still if the gaps vary.',
    sentence: values =>
      `${values['node']} suspected ${values['peer']} only ${formatSecondsWithUnit(Number(values['silenceMs']), 'tenths')} after receiving its heartbeat. A gap of up to ${formatSeconds(Number(values['silenceMinMs']), 'whole')} s is normal.`,
  },
  'at-least-once': {
    name: 'At-least-once execution',
    statement: 'A client is told that its job is done only after a worker has finished it.',
    prevention: 'Reply only when the result has arrived. A peer that you trust may already have crashed.',
    sentence: values =>
      `${values['node']} told a client that job ${values['job']} was done, but no worker had finished it.`,
  },
}

const view = {
  trustsAll: 'trusts all',
  suspects: (peers: string): string => `suspects ${peers}`,
  nobody: 'nobody',
  sameForAll: 'the same for all',
  setManually: (peers: string): string => `${peers} set manually`,
  statePanel: {
    suspected: 'You suspect',
    timeouts: 'Timeouts',
    interval: 'Heartbeat every',
    heartbeatsSent: 'Heartbeats sent',
  },
  peerTimeout: (time: string): string => `timeout ${time}`,
  job: (job: number): string => `job ${job}`,
  jobDone: (job: number): string => `job ${job} is done`,
  jobFrom: (peer: string, job: number): string => `Job ${job} from ${peer}`,
  resultFrom: (peer: string, job: number): string => `Result of job ${job} from ${peer}`,
  heartbeat: (peer: string, seq: number): string => `Heartbeat ${seq} from ${peer}`,
  heartbeatFromSuspect: (peer: string): string => `${peer} sent a heartbeat. Will you trust it?`,
}

const buttons = {
  heartbeat: 'Send heartbeat',
  suspect: 'Suspect',
  warnTooSoon: (peer: string, seconds: number): string =>
    `${peer} has been silent for ${seconds} s: it may just be slow. Press again to suspect it anyway.`,
  returnResults: 'Return results',
  dispatch: 'Send job',
  reply: 'Reply',
  warnNoResult: 'You have no result for this job. Press again to reply anyway.',
  trust: 'Trust again',
  setTimeout: 'One timeout',
  timeoutField: 'Timeout',
  setAllTimeouts: 'All timeouts',
  adaptTimeout: 'Adapt timeout',
  setInterval: 'Send interval',
  intervalField: 'Every',
}

const nameOf = (message: Message): string =>
  message.kind === 'heartbeat'
    ? `heartbeat ${message.seq}`
    : `${message.kind === 'result' ? 'the result of ' : ''}job ${message.job}`

const facts: MissionFactText<HeartbeatTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'heartbeat':
        return `${node} sends its heartbeat.`
      case 'suspect':
        return `${node} suspects ${action.peer}.`
      case 'dispatch':
        return `${node} assigns a client’s job to the next peer that it trusts.`
      case 'return-results':
        return `${node} returns the results of its finished jobs.`
      case 'reply':
        return `${node} decides to tell a client that its job is done.`
      case 'trust':
        return `${node} retracts its suspicion.`
      case 'set-timeout':
        return `${node} sets its timeout for ${action.peer} to ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'set-all-timeouts':
        return `${node} sets all its timeouts to ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'adapt-timeout':
        return `${node} adapts its timeout for ${action.peer} to ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'set-interval':
        return `${node} will send a heartbeat every ${formatSeconds(action.intervalMs, 'whole')} s.`
    }
  },
  sent: (from, to, message) => `${from} sends ${nameOf(message)} to ${to}.`,
  delivered: (to, from, message) => `${to} receives ${nameOf(message)} from ${from}.`,
  timerFired: (node, timer) => {
    if (timer === 'job') return `${node} finishes a job.`
    const peer = peerOfTimer(timer)
    return peer === null ? null : `The timeout of ${node} for ${peer} expires.`
  },
}

const wrongMoves = {
  suspect: (node: string, peer: string, silenceS: number, limitS: number, jobCount: number): string =>
    `${node} suspected ${peer} after ${silenceS} s of silence, instead of waiting for ${limitS} s${jobCount === 0 ? '' : `, and cancelled ${jobCount === 1 ? '1 job' : `${jobCount} jobs`} at ${peer}`}.`,
  suspectAgain: (node: string, peer: string): string => `${node} suspected ${peer}, which it already suspected.`,
  shortTimeout: (node: string, seconds: number): string =>
    `${node} set a timeout of ${seconds} s, which is shorter than a normal gap between heartbeats.`,
  reply: (node: string, job: number): string => `${node} replied to a client without the result of job ${job}.`,
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    silence: (peer: string, seconds: number): string =>
      `${peer} has been silent for ${seconds} s. Crashed, slow or partitioned?`,
    causes: ['Crashed', 'Slow', 'Partitioned'],
    suspected: 'Does any peer suspect you?',
    agreed: 'Do all running nodes suspect the same nodes as you?',
  },
  actual: {
    crashed: (peer: string): string => `${peer} had crashed.`,
    paused: (peer: string): string => `${peer} was alive, but paused.`,
    cut: (peer: string): string => `${peer} was alive, but partitioned from you.`,
    held: (peer: string): string => `${peer} was alive. The network held its heartbeats back.`,
    open: (peer: string): string => `${peer} was running, and its link was open.`,
    late: (peer: string): string => `${peer} was running at that moment.`,
    suspectedBy: (peers: readonly string[]): string =>
      `${peers.length === 0 ? 'Nobody' : formatList(peers)} suspected you.`,
    disagreed: (peers: readonly string[]): string =>
      `${peers.length === 0 ? 'Nobody' : formatList(peers)} had another list of suspects.`,
  },
  botLog: {
    suspect: (peer: string, time: string): string => `${peer} has been silent for ${time}. I suspect it.`,
    stillTrust: (peer: string, time: string): string => `${peer} has been silent for ${time}. I still trust it.`,
    trust: (peer: string): string => `${peer} sent a heartbeat. I trust it.`,
    stillSuspect: (peer: string): string => `${peer} sent a heartbeat. I still suspect it.`,
    replyEarly: (job: number): string => `I have sent job ${job}. I tell the client that it is done.`,
  },
}

export const english = {
  title: 'Crashed, slow or partitioned?',
  lesson,
  view,
  play,
  buttons,
  wrongMoves,
  refusals: {
    'just-heard': () => 'A heartbeat from that peer has just arrived.',
    'no-trusted-peer': () => 'You suspect all peers. The job waits until you trust one.',
    'job-already-sent': () => 'That job has already been sent to a peer.',
  },
  misconceptions: {
    impatient: 'A node that misses one heartbeat has crashed. Waiting longer only wastes time.',
    trusting: 'A silent node will be back in a moment. Networks are slow.',
    'one-size': 'One good timeout is enough for all links.',
    'no-forgiveness': 'A node that has failed once never comes back.',
    'fire-and-forget': 'A peer that I trust is alive, so a job that I have sent to it is as good as done.',
  },
  rules: {
    heartbeat: (time: DurationFormatter) => `Send a heartbeat every ${time('heartbeatIntervalMs')}.`,
    trust: 'When a heartbeat arrives from a suspect, trust it again: it was alive when it sent it.',
    'adapt-timeout': 'Set a peer’s timeout somewhat above its longest recent gap, unless the timeout was set manually.',
    suspect: (time: DurationFormatter) =>
      `When a peer is silent for its whole timeout, suspect it. No timeout should be below ${time('normalGapMs')} or the peer’s longest recent gap.`,
    dispatch: 'Send each client’s job to the next peer that you trust.',
    'return-results': 'When a job is finished, return its result to the node that sent it.',
    reply: 'When the result of a job arrives, reply to the client. Ignore the result of a cancelled job.',
  },
  messageLabels: { heartbeat: 'heartbeat', job: 'job', result: 'result' },
  invariants,
  facts,
  debrief,
  metrics: {
    detection: 'Detection time',
    mistakes: 'False suspicions a minute',
    'mistake-time': 'False suspicion duration',
    accuracy: 'Correct beliefs',
    agreement: 'Recovery time',
  },
}

export type HeartbeatText = TranslatedText<typeof english>
export type DebriefText = Translation<typeof debrief>
