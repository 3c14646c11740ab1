import type { SheetText } from '../worksheet.ts'
import { EXAMPLE_SOLUTION } from './schema.ts'
import type { Answers, CriterionCode } from './schema.ts'

const common: SheetText<Answers, CriterionCode> = {
  task: 'Give each of the four requests its Lamport timestamp and its vector. Then mark the pairs that are concurrent.',
  prefillDescription: 'From your round it takes four requests about one order, some of them concurrent.',
  rubric: {
    minimum: 'All clocks increase from cause to effect.',
    target: 'All timestamps and pairs are right.',
    excellent: 'The note says what the shop should do when two requests that conflict are concurrent.',
  },
  criteria: {
    clocks: ({ actual, required }) => `${actual} of ${required} clocks filled in`,
    vectors: ({ actual, required }) => `${actual} of ${required} vectors filled in`,
    pairs: ({ actual }) =>
      actual === 0 ? 'no pair marked yet' : `${actual} ${actual === 1 ? 'pair' : 'pairs'} marked`,
    note: ({ isMet }) => (isMet ? 'a note' : 'no note'),
    grow: ({ isMet }) =>
      isMet ? 'clocks increase from cause to effect' : 'not all clocks increase from cause to effect',
    points: ({ actual, required }) => `${actual} of ${required} points`,
  },
  example: {
    ...EXAMPLE_SOLUTION,
    note: 'Cancel has the lower clock, but ship did not know of it. The order has shipped: keep ship, and offer the buyer a free return.',
  },
}

export const text = {
  ...common,
  verbs: { create: 'create', pay: 'pay', ship: 'ship', cancel: 'cancel' },
  /** Names a request whose verb is repeated. `nth` is 2, 3 or 4. */
  again: (verb: string, nth: number) => `${['2nd', '3rd', '4th'][nth - 2]} ${verb}`,
  about: (order: number) =>
    `A shop gets four requests, all about one purchase (order no. ${order}). Time runs to the right.`,
  timestampsIt: 'timestamps a request',
  appliesIt: 'applies it',
  rule: 'Both count as events. All counters begin at 0, and only what is drawn here counts.',
  stamped: (node: string, request: string) => `${node} timestamps ${request}.`,
  applied: (node: string, request: string) => `${node} applies ${request}.`,
  request: 'Request',
  clock: 'Lamport clock',
  vector: 'Vector',
  clockOf: (request: string) => `Lamport clock of ${request}`,
  vectorOf: (request: string, node: string) => `Vector of ${request}, number for ${node}`,
  concurrent: 'Which pairs are concurrent?',
  pair: (first: string, second: string) => `${first} and ${second}`,
  note: 'Note',
  noteHint: 'Two requests conflict, and neither knew of the other. What should the shop do?',
  wrong: 'Wrong. It should be',
  carried: 'Follows from an earlier mistake, so it still gets the point. It should be',
  relations: { concurrent: 'concurrent', ordered: 'ordered' },
}
export type TimestampsText = typeof text
