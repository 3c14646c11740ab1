import { wordCount } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import type { ReflectionText } from './en.ts'
import { prefillFromRound } from './given.ts'
import { answersSchema, prefillSchema, REFLECTION_QUESTIONS, WORD_COUNT_MAX, WORD_COUNT_MIN } from './shape.ts'
import type { Answers, Prefill } from './shape.ts'

/** Worksheet: answer one of five questions with an example. */
export const reflection: Worksheet<Prefill, Answers, ReflectionText> = {
  id: 'reflection',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    atMs: 98_000,
    incident: { kind: 'left', at: 'C' },
    node: 'C',
    nodeState: 'running',
    lastHeard: [
      { peer: 'A', agoMs: 39_000 },
      { peer: 'B', agoMs: 41_000 },
      { peer: 'D', agoMs: 38_000 },
      { peer: 'E', agoMs: 2_000 },
    ],
  },
  prefill: prefillFromRound,
  blank: (_prefill, question = 0) => ({ question: REFLECTION_QUESTIONS[question - 1] ?? null, text: '' }),
  evaluate(_prefill, { question, text }) {
    const actual = wordCount(text)
    const isMet = actual >= WORD_COUNT_MIN && actual <= WORD_COUNT_MAX
    return [
      atLeast('question', Number(question !== null), 1, 'minimum'),
      {
        code: 'words',
        actual,
        required: actual > WORD_COUNT_MAX ? WORD_COUNT_MAX : WORD_COUNT_MIN,
        isMet,
        level: 'minimum',
      },
    ]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
