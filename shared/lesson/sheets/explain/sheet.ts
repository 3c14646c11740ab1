import { hasContent, wordCount } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import type { ExplainText } from './en.ts'
import { prefillFromRound } from './given.ts'
import { answersSchema, prefillSchema, WORD_COUNT_MAX } from './shape.ts'
import type { Answers, Prefill } from './shape.ts'

/** Stems of the two terms in both languages, because a student may not write in the page's language. */
const TERMS = [/r[eé]plic/i, /shard|partition|partici[oó]n|fragment/i]

/** Worksheet: explain replication versus sharding in 200 words. */
export const explain: Worksheet<Prefill, Answers, ExplainText> = {
  id: 'explain',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    kind: 'copies',
    nodes: 5,
    readMs: 6_000,
    writeMs: 11_000,
    partition: { atMs: 60_000, outOfReach: 3 },
  },
  prefill: prefillFromRound,
  blank: () => ({ product: '', text: '' }),
  evaluate(_prefill, { product, text }) {
    const wordTotal = wordCount(text)
    return [
      atLeast('terms', TERMS.filter(term => term.test(text)).length, TERMS.length, 'minimum'),
      {
        code: 'words',
        actual: wordTotal,
        required: WORD_COUNT_MAX,
        isMet: wordTotal > 0 && wordTotal <= WORD_COUNT_MAX,
        level: 'minimum',
      },
      atLeast('product', Number(hasContent(product)), 1, 'target'),
    ]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
