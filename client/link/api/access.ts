import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { askServer } from './http.ts'
import type { Asked, Question } from './http.ts'

/** A class, and a key of it: a seat's token, an instructor's key, or '' for none. */
export interface Access {
  code: string
  key: string
}

/** Whoever asks of a class waits no longer than this, unless they say so. In ms. */
const ANSWER_MS_MAX = 10_000

/** Asks once for what lies at `path` below a class, and shows the key. Never rejects. */
export const askClass = <T>(
  { code, key }: Access,
  path: string,
  question: Partial<Omit<Question, 'headers'>> = {},
): Promise<Asked<T>> =>
  askServer(`/api/classes/${encodeURIComponent(code)}${path}`, {
    answerMsMax: ANSWER_MS_MAX,
    headers: key === '' ? {} : { [KEYS_HEADER]: `Bearer ${key}` },
    ...question,
  })
