import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { SheetText } from '../worksheet.ts'
import type { Answers, CriterionCode, RequestPhase } from './schema.ts'

const common: SheetText<Answers, CriterionCode> = {
  task: 'Write a latency budget for a real request: its steps, a limit for each, and how often each is late. Then improve the worst step.',
  prefillDescription: "From your round it takes your node's slowest answer to a client.",
  rubric: {
    minimum: 'Three steps with limits, and one change.',
    target: 'The limits fit the objective, at most 1 of 100 requests is late, and the change acts on the worst step.',
    excellent: 'Says what the change costs, or what happens to the other steps when one step is late.',
  },
  criteria: {
    steps: ({ actual, required, isMet }) =>
      isMet ? `${actual} steps with limits` : `${actual} of ${required} steps with limits`,
    change: ({ isMet }) => (isMet ? 'one change' : 'no change yet'),
    limits: ({ actual, required }) =>
      required === 0 ? 'no objective yet' : actual === 0 ? 'a limit is missing' : `limits: ${actual} of ${required} ms`,
    late: ({ actual, required }) =>
      actual === 0 ? 'how often is each step late?' : `late: ${actual} in 1,000 (${required} allowed)`,
    worst: ({ isMet }) => (isMet ? 'the worst step is found' : 'the worst step is not found yet'),
  },
  example: {
    objectiveMs: 250,
    steps: [
      { name: 'To the server', limitMs: 80, lateOneIn: 1_000, calls: null },
      { name: 'Its work', limitMs: 20, lateOneIn: 1_000, calls: null },
      { name: 'The database', limitMs: 100, lateOneIn: 500, calls: null },
      { name: 'Clear the caches', limitMs: 50, lateOneIn: 1_000, calls: 3 },
    ],
    worst: 3,
    change:
      'The caches cause 3 of 7 late calls. Clear them after the answer. A reader may see the old price for a second.',
  },
}

export const text = {
  ...common,
  slowest: (node: string, ms: number) => `The slowest answer of ${node} took ${formatSecondsWithUnit(ms)}.`,
  gameTime: 'This shows what steps are. Do not copy its seconds: your budget is for a real request, in ms.',
  stepKinds: {
    way: (node: string) => `gets to ${node}`,
    wait: (node: string) => `waits at ${node}`,
    disk: (node: string) => `disk of ${node}`,
    question: (node: string) => `request to ${node}`,
    answer: (node: string) => `response from ${node}`,
  } satisfies { [kind in RequestPhase['kind']]: unknown },
  seconds: (ms: number) => formatSecondsWithUnit(ms, ms < 100 ? 'hundredths' : 'tenths'),
  objective: '99 of 100 requests within',
  guess: 'Think of opening a page of a shop. Estimate the numbers.',
  columns: {
    name: 'Step',
    limitMs: 'Limit in ms',
    lateOneIn: 'Late: 1 call in ...',
    calls: 'Parallel calls',
    worst: 'Worst',
  },
  ofStep: (column: string, step: number) => `${column}, step ${step}`,
  nameHint: 'The network, a database ...',
  numberHints: { limitMs: 'e.g. 80', lateOneIn: 'e.g. 1000' },
  tooOftenLate: (oneIn: number) =>
    `Too many requests are late. It fits if each step is late for only 1 call in ${oneIn}. A higher limit makes a step late less often.`,
  addStep: 'Add a step',
  stepsFull: (max: number) => `A budget has at most ${max} steps.`,
  change: 'One change to the worst step',
  changeHint: 'What do you change, and what does it cost?',
  budget: (sumMs: number, objectiveMs: number) =>
    sumMs > objectiveMs
      ? `${sumMs} ms: ${sumMs - objectiveMs} ms more than the objective.`
      : `${sumMs} of ${objectiveMs} ms are allocated.`,
  why: 'A call is late when it takes longer than its limit. Late calls add up: three steps, each late for 1 call in 100, can make 3 of 100 requests late. Only 1 of 100 may be.',
}
export type TimeBudgetText = typeof text
