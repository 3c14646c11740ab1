import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the projector view. It must never include a student's name. */
export const english = {
  pageTitle: 'Projector view, Netsplit',
  open: (hostname: string): [string, string, string] => ['Open', hostname, 'and type'],
  here: (here: number, seats: number): [string, string] => [String(here), here <= seats ? `of ${seats} here` : 'here'],
  noAccount: 'No account, no email. You get a made-up name.',
  join: 'join:',
  round: (n: number): string => `round ${n}`,
  nextRound: (n: number): string => `before round ${n}`,
  briefing: 'Your mission',
  fog: 'The fog lifts when the round ends.',
  lifted: 'The fog has lifted. Watch your round from above.',
  stopped: 'The round is paused.',
  answered: 'answered',
  ranOut: 'timed out',
  wrong: 'wrong',
  broke: 'invariant violated',
  lastTen: 'The last 10 clients:',
  lastClients: 'The last clients, oldest first',
  more: (count: number): string => `and ${count} more`,
  answeredOf: (answered: number, total: number): string => `${answered} of ${total} have answered`,
  talk: 'Talk to your neighbour. Then vote again.',
  voteOver: 'The vote has ended.',
  over: 'The class is over.',
  overNote: 'Thank you for playing. Replays remain available.',
  connecting: 'Looking for the class.',
  noKey: 'This page needs the key of its class.',
  noKeyNote: 'Open the projector from the instructor view: Share, then Open the projector.',
  wrongKey: 'This key does not open the projector of this class.',
  noClass: 'There is no class with this code any more.',
  tooMany: 'Too many wrong keys came from this network. This page tries again by itself.',
  lost: 'The server does not answer. What you see may be old.',
}

export const texts: Translation<typeof english> =
  language === 'en' ? english : (await import('./es/projector.ts')).texts
