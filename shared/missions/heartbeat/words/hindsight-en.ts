import type { Translation } from '../../../i18n/catalogue.ts'
import { formatList } from '../../../i18n/format.ts'

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    silence: (peer: string, seconds: number): string =>
      `${peer} has been silent for ${seconds} s. Dead, slow, or cut off?`,
    causes: ['Dead', 'Slow', 'Cut off'],
    suspected: 'Does any peer suspect you?',
    agreed: 'Do all running nodes suspect the same nodes as you?',
  },
  did: {
    suspect: (peer: string, time: string): string => `You suspected ${peer} after ${time} of silence.`,
    trust: (peer: string, time: string): string => `You trusted ${peer} again, ${time} after its heartbeat.`,
  },
  believed: {
    suspected: (peer: string): string => `You suspected ${peer}.`,
    fine: 'You were running.',
  },
  was: {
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
    wait: (peer: string, time: string): string => `${peer} has been silent for ${time}. I still trust it.`,
    trust: (peer: string): string => `${peer} beats again. I trust it.`,
    grudge: (peer: string): string => `${peer} beats again. I still suspect it.`,
  },
}

export type DebriefWords = Translation<typeof debrief>
