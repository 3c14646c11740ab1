import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { SheetText } from '../worksheet.ts'
import type { Answers, CriterionCode, ReflectionQuestion } from './schema.ts'

const common: SheetText<Answers, CriterionCode> = {
  task: 'Choose one question. Answer it with one example from your round or your own work, in 50 to 150 words.',
  prefillDescription: 'From your round it takes the worst moment: an invariant violation, or a client that timed out.',
  rubric: {
    minimum: 'An answer with a reason.',
    target: 'A concrete example, and what the choice costs.',
    excellent: 'Says what would change the answer.',
  },
  criteria: {
    question: ({ isMet }) => (isMet ? 'a question is chosen' : 'no question chosen yet'),
    words: ({ actual, required, isMet }) =>
      isMet
        ? `${actual} words`
        : actual < required
          ? `${actual} of at least ${required} words`
          : `${actual} words: ${actual - required} too many`,
  },
  example: {
    question: 'order',
    text: 'Our shop sent "paid" and "shipped" from two services. The mail program took them as they came, and some buyers read "shipped" first. It never happened in tests, where both ran on one machine. I would give each message the number of the order\'s last step, and hold back a message until the step before it is there.',
  },
}

const questions: { [question in ReflectionQuestion]: string } = {
  weaken: 'A new feature launches worldwide: which do you weaken first, consistency, availability or latency?',
  notice: 'A partition begins and no alert fires: how could you notice before clients do?',
  'old-value': 'Where does a stale value do no harm, and where is it dangerous?',
  order: 'Where did your program need an order that nothing guaranteed?',
  measure: 'A new replicated service starts tomorrow: what do you measure first?',
}

export const text = {
  ...common,
  questions,
  question: 'Your question',
  text: 'Your answer',
  textHint: 'What happened, why, and what would you do?',
  moment: 'The worst moment',
  violation: 'An invariant was violated:',
  left: (node: string) => `A client timed out waiting at ${node}.`,
  was: {
    running: (node: string) => `What ${node} had last heard from the others:`,
    paused: (node: string) => `${node} was paused. What it had last heard from the others:`,
    crashed: (node: string) => `${node} was down. What it had last heard from the others:`,
  },
  ago: (ms: number | null) => (ms === null ? 'nothing yet' : `${formatSecondsWithUnit(ms, 'running')} ago`),
}
export type ReflectionText = typeof text
