import type { Rule } from '../../sim/model/mission.ts'
import type { Trigger } from '../../sim/model/types.ts'
import { levelsBySort } from '../usual/levels.ts'
import { fileActionsIn } from './actions/file.ts'
import { lockActionsIn } from './actions/lock.ts'
import { newsActionsIn } from './actions/news.ts'
import { workerActionsIn } from './actions/worker.ts'
import { giveUpAtMs, leftMs, lineOf, passes, running, stageOf } from './state.ts'
import type { Action, Lease, Message, Self, Start } from './types.ts'
import { english } from './words/en.ts'
import type { LeaseWords } from './words/en.ts'

export type LeaseRule = Rule<Lease>
type Sort = LeaseRule['category']
type Sentence = keyof LeaseWords['rules']

/** All verbs of the mission, in the words of a language. */
export const actionsIn = (say: LeaseWords['keys']) => ({
  ...workerActionsIn(say),
  ...newsActionsIn(say),
  ...lockActionsIn(say),
  ...fileActionsIn(say),
})
const actions = actionsIn(english.keys)

type OnCard = Extract<Action, { letter: number }>['kind']
type InDock = 'ask' | 'begin' | 'finish' | 'write' | 'release' | 'repeat' | 'next'

/** Presses a key of the dock, while it is there and something holds. */
export const pressing = (
  kind: InDock,
  category: Sort,
  on: readonly Trigger[],
  holds: (self: Self) => boolean,
  sentence: Sentence = kind,
): LeaseRule => ({
  on,
  category,
  role: kind === 'next' ? 'lock' : 'worker',
  sentence: english.rules[sentence],
  when: self => actions[kind].isOffered(self, null) && holds(self),
  act: self => [kind === 'next' ? { kind, to: lineOf(self)[0]?.node ?? '' } : { kind }],
})

/** Presses a key on the card of a letter, while it is there and something holds of the letter's token. */
export const answering = (
  kind: OnCard,
  category: Sort,
  of: Message['kind'],
  holds: (self: Self, token: number) => boolean = () => true,
  sentence: Sentence = kind,
): LeaseRule => ({
  on: [`message ${of}`],
  category,
  role: actions[kind].role ?? 'worker',
  sentence: english.rules[sentence],
  when: (self, event) =>
    event.on === 'message' &&
    actions[kind].isOffered(self, event.message) &&
    holds(self, 'token' in event.message.body ? event.message.body.token : 0),
  act: (_self, event) => (event.on === 'message' && kind !== 'take' ? [{ kind, letter: event.message.n }] : []),
})

/** Takes a grant, and counts its lease from `start`. */
export const taking = (start: Start): LeaseRule => ({
  ...answering('take', 'handler', 'granted'),
  act: (_self, event) => (event.on === 'message' ? [{ kind: 'take', letter: event.message.n, start }] : []),
})

const hasTime = (self: Self): boolean => leftMs(self) > 0 && leftMs(self) >= self.disk.marginMs
/** Whether a holder has no more use for its lease: it is over, too short for more work, or nobody waits. */
function isSpent(self: Self): boolean {
  const { held } = self.memory
  if (held === null) return false
  return (
    self.clockMs >= giveUpAtMs(self, held) ||
    (stageOf(self) === 'ready' && !(self.requests.length > 0 && hasTime(self)))
  )
}

/** How a holder parts with a lease of which `isOver` holds: for a new one while customers wait. */
export const leaving = (isOver: (self: Self) => boolean): { renew: LeaseRule; release: LeaseRule } => {
  const on: Trigger[] = ['timer ready', 'timer over']
  const parts = (self: Self): boolean => isSpent(self) && isOver(self)
  return {
    renew: pressing('ask', 'decision', on, parts, 'renew'),
    release: pressing('release', 'decision', on, self => self.requests.length === 0 && parts(self)),
  }
}

/** The rules of a lock that takes itself for free when `isFree` holds. */
export const granting = (isFree: (self: Self) => boolean): { grant: LeaseRule; queue: LeaseRule; next: LeaseRule } => {
  const isItsTurn = (self: Self): boolean => isFree(self) && lineOf(self).length === 0
  return {
    grant: answering('grant', 'decision', 'ask', isItsTurn),
    queue: answering('queue', 'decision', 'ask', self => !isItsTurn(self)),
    next: pressing('next', 'decision', ['timer free', 'message ask'], isFree),
  }
}

/** The rules of a file that lets a write in when `mayWrite` holds of its token. */
export const fencing = (
  mayWrite: (self: Self, token: number) => boolean,
): { accept: LeaseRule; refuse: LeaseRule } => ({
  accept: answering('accept', 'decision', 'write', mayWrite),
  refuse: answering('refuse', 'decision', 'write', (self, token) => !mayWrite(self, token)),
})

const READY: Trigger[] = ['timer ready', 'request']
const isFirstJob = ({ memory }: Self): boolean => memory.held?.hasWritten === false

/**
 * A holder counts from its ask and the lock from its grant, so the holder's lease ends first though their clocks differ
 * (Gray and Cheriton, “Leases”, 1989). All others wait while one thinks: so the first work of a lease begins by itself,
 * and a lock that comes back goes on by itself.
 */
export const rules = {
  ask: pressing('ask', 'decision', ['timer idle', 'request'], self => stageOf(self) === 'idle'),
  take: taking('ask'),
  decline: answering('decline', 'routine', 'granted'),
  note: answering('note', 'routine', 'copy'),
  'begin-first': pressing('begin', 'routine', READY, self => isFirstJob(self) && hasTime(self), 'begin-first'),
  begin: pressing('begin', 'decision', READY, self => !isFirstJob(self) && hasTime(self)),
  finish: pressing('finish', 'routine', ['timer done'], () => true),
  write: pressing('write', 'decision', ['timer done'], self => leftMs(self) > 0),
  answer: answering('answer', 'routine', 'stored'),
  lose: answering('lose', 'routine', 'too-old'),
  ...leaving(() => true),
  repeat: pressing('repeat', 'routine', ['timer again', 'request'], self =>
    self.memory.held === null ? self.requests.length > 0 : leftMs(self) > 0,
  ),
  'grant-again': answering('grant-again', 'routine', 'ask'),
  'take-back': answering('take-back', 'routine', 'free'),
  'hand-on': pressing(
    'next',
    'routine',
    ['timer free'],
    ({ disk }) => (disk.grant?.backMs ?? null) !== null,
    'hand-on',
  ),
  ...granting(self => running(self) === null),
  'answer-again': { ...answering('answer-again', 'routine', 'write'), on: ['message read', 'message write'] },
  show: answering('show', 'handler', 'read', passes),
  'refuse-read': answering('refuse', 'decision', 'read', (self, token) => !passes(self, token), 'refuse-read'),
  ...fencing(passes),
} as const satisfies { [id in Sentence]: LeaseRule }

/** What runs by itself at each level; a bot runs all. */
export const levels = levelsBySort(rules)
