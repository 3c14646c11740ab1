import { secondsText } from '../../../i18n/format.ts'
import type { SheetWords } from '../worksheet.ts'
import type { Answers, Code, Step } from './shape.ts'

const common: SheetWords<Answers, Code> = {
  task: 'Divide one request into steps, and give each step a limit. Find the step that is late most often, and change one thing.',
  rubric: {
    minimum: 'Three steps with limits, and one change.',
    target: 'Both sums fit, and the change acts on the worst step.',
    excellent: 'Says what the change costs, or what happens to the other steps when one step is late.',
  },
  counts: {
    steps: ({ have, want, isMet }) => (isMet ? `${have} steps with limits` : `${have} of ${want} steps with limits`),
    change: ({ isMet }) => (isMet ? 'one change' : 'no change yet'),
    limits: ({ have, want }) =>
      want === 0 ? 'no objective yet' : have === 0 ? 'a limit is missing' : `limits: ${have} of ${want} ms`,
    late: ({ have, want }) => (have === 0 ? '"late once in" is missing' : `late: ${have} in 1,000 (${want} allowed)`),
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
      'The caches make 3 of 7 late calls. Clear them after the answer. A reader may see the old price for a second.',
  },
}

export const words = {
  ...common,
  slowest: (node: string, ms: number) => `The slowest answer of ${node} took ${secondsText(ms)}.`,
  gameTime: 'These are seconds of the game. A real request has such steps too, in ms.',
  stepKinds: {
    way: (node: string) => `gets to ${node}`,
    wait: (node: string) => `waits at ${node}`,
    disk: (node: string) => `disk of ${node}`,
    question: (node: string) => `question to ${node}`,
    answer: (node: string) => `answer from ${node}`,
  } satisfies { [kind in Step['kind']]: unknown },
  seconds: (ms: number) => secondsText(ms, ms < 100 ? 'hundredths' : 'tenths'),
  objective: '99 of 100 requests within',
  guess: 'Take any request that you know. Guessed numbers will do.',
  columns: { name: 'Step', limitMs: 'Limit in ms', lateOneIn: 'Late once in', calls: 'Calls at once', worst: 'Worst' },
  ofStep: (column: string, step: number) => `${column}, step ${step}`,
  nameHint: 'The network, a database ...',
  addStep: 'One more step',
  stepsFull: (most: number) => `A budget has at most ${most} steps.`,
  change: 'One change to the worst step',
  changeHint: 'What do you change, and what does it cost?',
  budget: (sumMs: number, objectiveMs: number) =>
    sumMs > objectiveMs
      ? `${sumMs} ms: ${sumMs - objectiveMs} ms more than the objective.`
      : `${sumMs} of ${objectiveMs} ms are given out.`,
  why: 'Add the limits, and add calls ÷ "late once in". If both sums fit, the objective holds, whether late steps come together or not. The p99 of the steps cannot simply be added.',
}
export type TimeBudgetWords = typeof words
