import { wordCount } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import type { ReflectionText } from './en.ts'
import { givenOf } from './given.ts'
import { answersShape, givenShape, QUESTIONS, WORD_COUNT_MAX, WORD_COUNT_MIN } from './shape.ts'
import type { Answers, Given } from './shape.ts'

/** Worksheet: answer one of five questions with an example. */
export const reflection: Worksheet<Given, Answers, ReflectionText> = {
  id: 'reflection',
  givenShape,
  answersShape,
  exampleGiven: {
    atMs: 98_000,
    what: { kind: 'left', at: 'C' },
    node: 'C',
    was: 'running',
    heard: [
      { peer: 'A', agoMs: 39_000 },
      { peer: 'B', agoMs: 41_000 },
      { peer: 'D', agoMs: 38_000 },
      { peer: 'E', agoMs: 2_000 },
    ],
  },
  given: givenOf,
  blank: (_given, question = 0) => ({ question: QUESTIONS[question - 1] ?? null, text: '' }),
  count(_given, { question, text }) {
    const have = wordCount(text)
    const isMet = have >= WORD_COUNT_MIN && have <= WORD_COUNT_MAX
    return [
      atLeast('question', Number(question !== null), 1, 'minimum'),
      { code: 'words', have, want: have > WORD_COUNT_MAX ? WORD_COUNT_MAX : WORD_COUNT_MIN, isMet, level: 'minimum' },
    ]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
