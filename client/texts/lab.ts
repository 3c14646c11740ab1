import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the timeout lab. */
export const english = {
  pageTitle: 'The lab, Netsplit',
  title: 'Lab: heartbeats and timeouts',
  lead: 'Three nodes send heartbeats, and some arrive late. A failure detector polls how long each node has been silent, and suspects it once the timeout has passed. No node has crashed: every suspicion here is false.',
  dials: 'What you set',
  interval: 'Heartbeat interval',
  slow: 'Late heartbeats',
  min: 'Late by at least',
  max: 'Late by at most',
  timeout: 'Timeout',
  seconds: (value: string): string => `${value} s`,
  percent: (value: string): string => `${value}%`,
  reset: 'Back to the start',
  again: 'Another seed',
  wrongly: 'of the polls suspect a live node',
  noticed: 'until a crash is detected, on average',
  shareTitle: 'False suspicions',
  shareNote: 'share of polls, by timeout',
  delayTitle: 'Until a crash is detected',
  delayNote: 'seconds, by timeout',
  shareSpoken: (from: string, first: string, to: string, last: string, here: string, now: string): string =>
    `The share of polls that suspect falls from ${first} at a timeout of ${from} to ${last} at ${to}. At ${here} it is ${now}.`,
  delaySpoken: (from: string, first: string, to: string, last: string, here: string, now: string): string =>
    `The time until a crash is detected rises from ${first} at a timeout of ${from} to ${last} at ${to}. At ${here} it is ${now}.`,
  stripTitle: 'One run',
  stripNote: (seconds: number): string =>
    `the first ${seconds} s of it; a tick is a heartbeat, a hatched bar a false suspicion`,
  stripSpoken: (node: string, heartbeats: number, suspicions: number): string =>
    `${node}: ${heartbeats} heartbeats, ${suspicions} ${suspicions === 1 ? 'suspicion' : 'suspicions'}`,
  runs: (runs: number, seconds: number): string =>
    `${runs} runs of ${seconds} s each, the same heartbeats for every timeout.`,
  calculus: (share: string): string => `Theory predicts ${share}.`,
  question: 'A shorter timeout detects a crash sooner. What does it cost? Where would you set it?',
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/lab.ts')).texts
