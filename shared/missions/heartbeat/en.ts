// The English text of the mission. Its shape is the type of every translation.

import type { Translation } from '../../i18n/catalogue.ts'
import { formatClock, formatList, formatSeconds, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { peerOfTimer } from './protocol.ts'
import type { Heartbeat } from './state.ts'

const lesson: Lesson = {
  brief:
    'Every node sends heartbeats. They may arrive late, or never. When a node falls silent, decide: is it dead, slow, or cut off? Suspect it too soon, and you may be wrong. Wait too long, and nobody notices a dead node. When a suspect beats again, take it back. You never know for certain.',
  ruleCard: {
    title: 'Rules of suspicion',
    rules: [
      {
        strong: time => `A heartbeat every ${time('heartbeatIntervalMs')}`,
        rest: 'says: I am here. Nothing else does.',
      },
      { strong: 'Silence has three causes:', rest: 'dead, slow, or cut off. You cannot tell which.' },
      {
        strong: 'When the timeout runs out,',
        rest: time => `suspect. A crash must be noticed within ${time('detectWithinMs')}.`,
      },
      {
        strong: time => `Not within ${time('normalGapMs')}`,
        rest: 'of a heartbeat that you heard: such gaps are usual.',
      },
      {
        strong: 'A suspect that beats',
        rest: time => `lived when it sent that. Trust it again within ${time('trustWithinMs')}.`,
      },
      { strong: 'Each link has its own pace.', rest: 'Give a slow one a longer timeout.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'All beat, with uneven gaps. With the plan of the mission, a node falls silent every half minute.',
      question: 'How long after the last heartbeat would you give up on a peer?',
      answers: ['6 s', '12 s', '20 s', 'Never'],
    },
    {
      atMs: 66_000,
      cue: 'Crash one node for half a minute.',
      faultType: 'crash',
      question: 'What does a crashed node look like from where you are?',
      answers: ['It says so', 'Like a slow node', 'Like a cut link', 'Slow or cut off: no difference'],
    },
    {
      atMs: 126_000,
      cue: 'Pause one node for 30 seconds. A real process may wake, look at its timers first, and suspect everybody.',
      faultType: 'pause',
      question: 'Our node wakes, and looks at its letters before its timers. Whom does it suspect?',
      answers: ['Nobody who beats', 'Everybody', 'Only who crashed', 'It cannot know'],
    },
    {
      atMs: 201_000,
      cue: 'Make one link one way only. Two nodes now disagree about each other, and both are right by what they heard.',
      faultType: 'one-way',
    },
    { atMs: 282_000, cue: 'Heal everything, and count how long they need to trust each other again.' },
  ],
  questions: [
    {
      question: 'Which silence was a crash and which was not? Could anybody have known at the time?',
      facts: 'mistake-time',
      answers: ['Yes', 'Only some nodes', 'Nobody'],
    },
    {
      question: 'How soon was the crash noticed, and by whom last?',
      facts: 'detection',
      answers: ['In time, by all', 'Too late by some', 'Never by some'],
    },
    {
      question: 'What would a shorter timeout have gained, and what would it have cost?',
      facts: 'accuracy',
      answers: ['Sooner alarms, more mistakes', 'Sooner alarms, at no cost', 'Fewer mistakes, later alarms', 'Nothing'],
    },
    {
      question: 'Did anybody suspect too soon? What gap had they seen before?',
      facts: 'suspicion-earned',
      answers: ['Nobody did', 'Yes, after a usual gap', 'Yes, after a gap like none before'],
    },
  ],
  glossary: {
    heartbeat: 'A short message that says: I am still here.',
    timeout: 'How long you wait for a heartbeat before you suspect its sender.',
    'failure detector': 'What tells a node which of its peers it should believe dead. It can be wrong.',
    suspect: 'To believe that a node is dead. It may be taken back.',
    completeness: 'In the end every node that lives suspects every node that crashed, for good.',
    accuracy: 'Nodes that live are not suspected, or not for long.',
    'detection time': 'From a crash to the moment when the node is suspected for good.',
    'one-way link': 'A link that carries messages in one direction only.',
  },
}

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  'strong-completeness': {
    statement: 'A crashed node is suspected within 30 s (60 s at L0) by every node that runs.',
    prevention: 'When a timeout runs out, say that you suspect. You may take it back.',
    sentence: values =>
      `${values['peer']} crashed at ${formatClock(Number(values['crashMs']), 'm:ss')}${values['heardMs'] === null ? '' : `, its last heartbeat reached ${values['node']} at ${formatClock(Number(values['heardMs']), 'm:ss')}`}, and ${formatSeconds(Number(values['withinMs']), 'whole')} s later ${values['node']} still believed that it was alive.`,
  },
  'accuracy-returns': {
    statement: 'If you suspect a node and then hear from it, trust it again within 10 s (20 s at L0).',
    prevention: 'A heartbeat proves that its sender lived when it sent it. Take the suspicion back.',
    sentence: values =>
      `${values['node']} suspected ${values['peer']} at ${formatClock(Number(values['suspectedMs']), 'm:ss')}, then heard its heartbeat, and ${formatSeconds(Number(values['withinMs']), 'whole')} s later still suspected it.`,
  },
  'suspicion-earned': {
    statement: 'After you hear a heartbeat, wait at least 12 s (24 s at L0) before you suspect its sender.',
    prevention: 'Wait longer than a usual gap between two heartbeats, and longer still where they come unevenly.',
    sentence: values =>
      `${values['node']} suspected ${values['peer']} only ${formatSecondsWithUnit(Number(values['afterMs']), 'tenths')} after it had heard its heartbeat. A gap of up to ${formatSeconds(Number(values['leastMs']), 'whole')} s is usual.`,
  },
}

const view = {
  trustsAll: 'trusts all',
  suspects: (peers: string): string => `suspects ${peers}`,
  nobody: 'nobody',
  sameForAll: 'the same for all',
  setManually: (peers: string): string => `${peers} by hand`,
  statePanel: {
    suspected: 'You suspect',
    timeouts: 'Timeouts',
    interval: 'You beat every',
    heartbeatsSent: 'Beats sent',
  },
  panel: { title: 'The last silences', earlier: 'earlier', now: 'now', limit: 'your timeout' },
  peerTimeout: (time: string): string => `you wait ${time}`,
  countdown: (peer: string): string => `suspect ${peer}`,
  timedOut: (peers: readonly string[]): string =>
    peers.length === 1
      ? `${formatList(peers)} has been silent for your whole timeout. Will you suspect it?`
      : `${formatList(peers)} have been silent for longer than you wait. Will you suspect them?`,
  heartbeat: (peer: string, seq: number): string => `${peer} beats (${seq})`,
  heartbeatFromSuspect: (peer: string): string => `${peer} beats again. Will you trust it?`,
  youSuspect: (peer: string): string => `You suspect ${peer}. It lived when it sent this.`,
}

const buttons = {
  heartbeat: 'Send heartbeat',
  toAll: (seq: number): string => `number ${seq}, to all`,
  suspect: 'Suspect',
  silentFor: (peer: string, seconds: number): string => `${peer}, silent for ${seconds} s`,
  allSuspected: 'nobody is left',
  warnTooSoon: (peer: string, seconds: number): string =>
    `You heard ${peer} ${seconds} s ago: such a gap is usual. Press again to suspect it anyway.`,
  trust: 'Trust again',
  stopSuspecting: (peer: string): string => `stop suspecting ${peer}`,
  setTimeout: 'One timeout',
  timeoutField: 'Wait',
  forAPeer: 'a timeout for one peer',
  forPeer: (peer: string): string => `set it for ${peer}`,
  setAllTimeouts: 'All timeouts',
  forAll: 'set them alike',
  adaptTimeout: 'Follow the gaps',
  setInterval: 'Beat every',
  intervalField: 'Every',
  currentInterval: (seconds: number): string => `now ${seconds} s`,
}

const facts: FactText<Heartbeat> = {
  acted(node, action) {
    switch (action.kind) {
      case 'beat':
        return `${node} sends its heartbeat.`
      case 'suspect':
        return `${node} suspects ${action.peer}.`
      case 'trust':
        return `${node} takes its suspicion back.`
      case 'set-timeout':
        return `${node} will wait ${formatSeconds(action.timeoutMs, 'whole')} s for ${action.peer}.`
      case 'set-all':
        return `${node} will wait ${formatSeconds(action.timeoutMs, 'whole')} s for everybody.`
      case 'tune':
        return `${node} waits ${formatSeconds(action.timeoutMs, 'whole')} s for ${action.peer} now, by the gaps that it has seen.`
      case 'set-interval':
        return `${node} will beat every ${formatSeconds(action.intervalMs, 'whole')} s.`
    }
  },
  sent: (from, to, message) => `${from} tells ${to} that it is there (heartbeat ${message.beat}).`,
  delivered: (to, from, message) => `${to} hears heartbeat ${message.beat} of ${from}.`,
  timerFired: (node, timer) => {
    const peer = peerOfTimer(timer)
    return peer === null ? null : `${peer} has been silent for as long as ${node} waits.`
  },
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    silence: (peer: string, seconds: number): string =>
      `${peer} has been silent for ${seconds} s. Dead, slow, or cut off?`,
    causes: ['Dead', 'Slow', 'Cut off'],
    suspected: 'Does any peer suspect you?',
    agreed: 'Do all running nodes suspect the same nodes as you?',
  },
  decision: {
    suspect: (peer: string, time: string): string => `You suspected ${peer} after ${time} of silence.`,
    trust: (peer: string, time: string): string => `You trusted ${peer} again, ${time} after its heartbeat.`,
  },
  believed: {
    suspected: (peer: string): string => `You suspected ${peer}.`,
    running: 'You were running.',
  },
  actual: {
    crashed: (peer: string): string => `${peer} had crashed.`,
    paused: (peer: string): string => `${peer} was alive, but paused.`,
    cut: (peer: string): string => `${peer} was alive, but cut off from you.`,
    held: (peer: string): string => `${peer} was alive. The network held its heartbeats back.`,
    open: (peer: string): string => `${peer} was running, and its link was open.`,
    late: (peer: string): string => `${peer} was running at that moment.`,
    alive: (peer: string): string => `${peer} was alive.`,
    suspectedBy: (peers: readonly string[]): string =>
      `${peers.length === 0 ? 'Nobody' : formatList(peers)} suspected you.`,
    disagreed: (peers: readonly string[]): string =>
      `${peers.length === 0 ? 'Nobody' : formatList(peers)} had another list of suspects.`,
    suspectedYou: 'It suspected you.',
    trustedYou: 'It trusted you.',
  },
  botLog: {
    suspect: (peer: string, time: string): string => `${peer} has been silent for ${time}. I suspect it.`,
    stillTrust: (peer: string, time: string): string => `${peer} has been silent for ${time}. I still trust it.`,
    trust: (peer: string): string => `${peer} beats again. I trust it.`,
    stillSuspect: (peer: string): string => `${peer} beats again. I still suspect it.`,
  },
}

export const english = {
  title: 'Dead, slow or cut off?',
  lesson,
  view,
  buttons,
  refusals: {},
  timers: { beat: 'next heartbeat' },
  misconceptions: {
    impatient: 'Whoever misses one heartbeat is dead. Waiting longer only costs time.',
    trusting: 'It will be back in a moment. Networks are slow.',
    'one-size': 'One good timeout is enough for all links.',
    'no-forgiveness': 'Who was gone once is gone for good.',
  },
  rules: {
    beat: (time: DurationFormatter) => `Send a heartbeat every ${time('heartbeatIntervalMs')}.`,
    trust: 'A suspect that beats lived when it sent that: trust it again.',
    tune: 'Set a timeout somewhat above the longest gap that you have seen from that peer, unless it was set by hand.',
    suspect: 'When a peer is silent for its whole timeout, suspect it.',
  },
  invariants,
  facts,
  debrief,
  metrics: {
    detection: 'Until a crash is noticed',
    mistakes: 'False alarms a minute',
    'mistake-time': 'A mistake lasts',
    accuracy: 'Right beliefs',
    agreement: 'Until all trust again',
  },
}

export type HeartbeatText = TranslatedText<typeof english>
export type DebriefText = Translation<typeof debrief>
