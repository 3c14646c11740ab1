import { formatList } from '../../../i18n/format.ts'
import type { Translation } from '../../../i18n/catalogue.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import { invariants } from '../claims/index.ts'
import type { InvariantId } from '../claims/index.ts'
import { english as facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'

/**
 * Everything that somebody who plays this mission reads, in English. Another language is a file beside this one, of the
 * same shape.
 */

const lesson: Lesson = {
  brief:
    'Every node sends heartbeats. They may arrive late, or never. When a node falls silent, decide: is it dead, slow, or cut off? Suspect it too soon, and you may be wrong. Wait too long, and nobody notices a dead node. When a suspect beats again, take it back. You never know for certain.',
  ruleCard: {
    title: 'Rules of suspicion',
    rules: [
      {
        strong: time => `A heartbeat every ${time('beatIntervalMs')}`,
        rest: 'says: I am here. Nothing else does.',
      },
      { strong: 'Silence has three causes:', rest: 'dead, slow, or cut off. You cannot tell which.' },
      {
        strong: 'When the timeout runs out,',
        rest: time => `suspect. A crash must be noticed within ${time('detectMs')}.`,
      },
      {
        strong: time => `Not within ${time('earnedMs')}`,
        rest: 'of a heartbeat that you heard: such gaps are usual.',
      },
      {
        strong: 'A suspect that beats',
        rest: time => `lived when it sent that. Trust it again within ${time('forgiveMs')}.`,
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

const screen = {
  trustsAll: 'trusts all',
  suspects: (peers: string): string => `suspects ${peers}`,
  nobody: 'nobody',
  sameForAll: 'the same for all',
  byHand: (peers: string): string => `${peers} by hand`,
  statePanel: { suspected: 'You suspect', timeout: 'Timeouts', interval: 'You beat every', beats: 'Beats sent' },
  panel: { title: 'The last silences', earlier: 'earlier', now: 'now', limit: 'your timeout' },
  waits: (time: string): string => `you wait ${time}`,
  doubt: (peer: string): string => `suspect ${peer}`,
  ranOut: (peers: readonly string[]): string =>
    peers.length === 1
      ? `${formatList(peers)} has been silent for your whole timeout. Will you suspect it?`
      : `${formatList(peers)} have been silent for longer than you wait. Will you suspect them?`,
  beats: (peer: string, beat: number): string => `${peer} beats (${beat})`,
  beatsAgain: (peer: string): string => `${peer} beats again. Will you trust it?`,
  youSuspect: (peer: string): string => `You suspect ${peer}. It lived when it sent this.`,
}

const keys = {
  beat: 'Send heartbeat',
  toAll: (beat: number): string => `number ${beat}, to all`,
  suspect: 'Suspect',
  silent: (peer: string, seconds: number): string => `${peer}, silent for ${seconds} s`,
  nobodyLeft: 'nobody is left',
  tooSoon: (peer: string, seconds: number): string =>
    `You heard ${peer} ${seconds} s ago: such a gap is usual. Press again to suspect it anyway.`,
  trust: 'Trust again',
  again: (peer: string): string => `stop suspecting ${peer}`,
  waitOne: 'One timeout',
  timeout: 'Wait',
  forOne: 'a timeout for one peer',
  forPeer: (peer: string): string => `set it for ${peer}`,
  waitAll: 'All timeouts',
  forAll: 'set them alike',
  tune: 'Follow the gaps',
  beatEvery: 'Beat every',
  interval: 'Every',
  every: (seconds: number): string => `now ${seconds} s`,
}

export const english = {
  title: 'Dead, slow or cut off?',
  lesson,
  screen,
  keys,
  timers: { beat: 'next heartbeat' },
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
    impatient: 'Whoever misses one heartbeat is dead. Waiting longer only costs time.',
    trusting: 'It will be back in a moment. Networks are slow.',
    'one-size': 'One good timeout is enough for all links.',
    'no-forgiveness': 'Who was gone once is gone for good.',
  },
  rules: {
    beat: (time: DurationFormatter) => `Send a heartbeat every ${time('beatIntervalMs')}.`,
    trust: 'A suspect that beats lived when it sent that: trust it again.',
    tune: 'Set a timeout somewhat above the longest gap that you have seen from that peer, unless it was set by hand.',
    suspect: 'When a peer is silent for its whole timeout, suspect it.',
  },
  invariants: { ...invariants } as { readonly [C in InvariantId]: InvariantText },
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

/** The words of the mission in any language. */
export type HeartbeatWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: { readonly [C in InvariantId]: InvariantText }
  readonly facts: FactWords
}
