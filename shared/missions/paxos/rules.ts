import type { Rule } from '../../sim/model/mission.ts'
import type { NodeEvent, PendingRequest } from '../../sim/model/types.ts'
import { highestOf, roundOf } from './proposals.ts'
import { isBelowPromise, isNewsForRivals, notesOf, openAsk, openBallots, phaseOf, slotOf } from './state.ts'
import type { Ask, Gate, Operation, Paxos, Report, Self } from './types.ts'
import { english } from './words/en.ts'

export type PaxosRule = Rule<Paxos>
type Named = Pick<PaxosRule, 'category' | 'sentence'>

/** The customers whom an event concerns: its own, or all who wait for the flight of its letter. */
const concerned = ({ requests }: Self, event: NodeEvent<Paxos>): PendingRequest<Operation>[] =>
  requests.filter(({ n, operation }) =>
    event.on === 'message'
      ? operation.flight === event.message.body.flight
      : event.on === 'request' && n === event.request.n,
  )

/** An acceptor's answer to a letter that has none yet, and of which something holds. */
const answering = (
  kind: 'promise' | 'accept' | 'no',
  named: Named,
  holds: (self: Self, ask: Ask) => boolean,
): PaxosRule => ({
  ...named,
  on:
    kind === 'no' ? ['message prepare', 'message accept'] : [kind === 'promise' ? 'message prepare' : 'message accept'],
  when(self, event) {
    const ask = event.on === 'message' ? openAsk(event.message) : undefined
    return ask !== undefined && holds(self, ask)
  },
  act: (_self, event) =>
    event.on !== 'message'
      ? []
      : [kind === 'no' ? { kind, letter: event.message.n } : { kind, letter: event.message.n, durable: true }],
})

/** Proposes once a majority has promised. `pick`: the gate, from the highest report and the customer's wish. */
export const proposing = (pick: (highest: Report, wish: Gate) => Gate): PaxosRule => ({
  on: ['message promise', 'request'],
  category: 'decision',
  sentence: english.rules.propose,
  when: (self, event) => concerned(self, event).some(({ operation }) => phaseOf(self, operation.flight) === 'promised'),
  act: (self, event) =>
    concerned(self, event)
      .slice(0, 1)
      .map(({ n, operation: { flight, wish } }) => ({
        kind: 'propose',
        request: n,
        gate: pick(highestOf(Object.values(notesOf(self, flight).ballot?.reports ?? {})), wish),
      })),
})

/** Tells customers the gate of a flight of which the node `isSure`. */
export const saying = (isSure: (self: Self, flight: number) => boolean): PaxosRule => ({
  on: ['message accepted', 'message chosen', 'request'],
  category: 'handler',
  sentence: english.rules.answer,
  when: (self, event) => concerned(self, event).some(({ operation }) => isSure(self, operation.flight)),
  act: (self, event) => concerned(self, event).map(({ n }) => ({ kind: 'answer', request: n })),
})

const rested = (self: Self): ReturnType<typeof openBallots> =>
  openBallots(self).filter(({ ballot }) => ballot.dueMs <= self.clockMs)

/**
 * Paxos as in section 2.2 of the paper. Each try of each peer brings two letters: too many to decide by hand. So the
 * first number of a round, the first gate of a flight, and copies are rules of their own, for help levels to run.
 */
export const rules = {
  'promise-plain': answering(
    'promise',
    { category: 'routine', sentence: english.rules['promise-plain'] },
    (self, ask) => {
      const { promised } = slotOf(self.disk, ask.flight)
      return ask.number === promised || roundOf(ask.number) > roundOf(promised)
    },
  ),
  'accept-plain': answering('accept', { category: 'routine', sentence: english.rules['accept-plain'] }, (self, ask) => {
    const { promised, accepted } = slotOf(self.disk, ask.flight)
    return [0, ask.number].includes(promised) && (accepted === null || accepted.number === ask.number)
  }),
  promise: answering(
    'promise',
    { category: 'decision', sentence: english.rules.promise },
    (self, ask) => !isBelowPromise(self, ask),
  ),
  accept: answering(
    'accept',
    { category: 'decision', sentence: english.rules.accept },
    (self, ask) => !isBelowPromise(self, ask),
  ),
  no: answering('no', { category: 'decision', sentence: english.rules.no }, isBelowPromise),
  prepare: {
    on: ['request'],
    category: 'handler',
    sentence: english.rules.prepare,
    when: (self, event) => concerned(self, event).some(({ operation }) => phaseOf(self, operation.flight) === 'new'),
    act: (self, event) => concerned(self, event).map(({ n }) => ({ kind: 'prepare', request: n })),
  },
  propose: proposing((highest, wish) => highest?.gate ?? wish),
  tell: {
    on: ['message accepted'],
    category: 'routine',
    sentence: english.rules.tell,
    when: (self, event) => event.on === 'message' && !event.message.handled && isNewsForRivals(self, event.message),
    act: (_self, event) => (event.on === 'message' ? [{ kind: 'tell', letter: event.message.n }] : []),
  },
  answer: saying((self, flight) => phaseOf(self, flight) === 'chosen'),
  again: {
    on: ['timer rest', 'request'],
    category: 'decision',
    sentence: english.rules.again,
    when: self => rested(self).length > 0,
    act: self => rested(self).map(() => ({ kind: 'again' })),
  },
} as const satisfies { [id: string]: PaxosRule }

const routines = ['promise-plain', 'accept-plain', 'tell'] as const

/** What runs by itself at each level; a bot runs all. */
export const levels = { L0: [], L1: routines, L2: [...routines, 'prepare', 'answer'], L3: Object.keys(rules) } as const
