import { isWritten, wordCount } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import type { ExplainText } from './en.ts'
import { givenOf } from './given.ts'
import { answersShape, givenShape, WORD_COUNT_MAX } from './shape.ts'
import type { Answers, Given } from './shape.ts'

/** Stems of the two terms in both languages, because a student may not write in the page's language. */
const TERMS = [/r[eé]plic/i, /shard|partition|partici[oó]n|fragment/i]

/** Worksheet: explain replication versus sharding in 200 words. */
export const explain: Worksheet<Given, Answers, ExplainText> = {
  id: 'explain',
  givenShape,
  answersShape,
  exampleGiven: { kind: 'copies', nodes: 5, readMs: 6_000, writeMs: 11_000, cut: { atMs: 60_000, outOfReach: 3 } },
  given: givenOf,
  blank: () => ({ product: '', text: '' }),
  count(_given, { product, text }) {
    const wordTotal = wordCount(text)
    return [
      atLeast('terms', TERMS.filter(term => term.test(text)).length, TERMS.length, 'minimum'),
      {
        code: 'words',
        have: wordTotal,
        want: WORD_COUNT_MAX,
        isMet: wordTotal > 0 && wordTotal <= WORD_COUNT_MAX,
        level: 'minimum',
      },
      atLeast('product', Number(isWritten(product)), 1, 'target'),
    ]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
