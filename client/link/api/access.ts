import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { fetchJson } from './http.ts'
import type { ApiResult, Question } from './http.ts'

/** A class code and a credential: a seat token, an instructor key, or '' for none. */
export interface Access {
  code: string
  key: string
}

const ANSWER_MS_MAX = 10_000

/** Sends one request to `path` under the class's API URL, with the key as a bearer token. Never rejects. */
export const fetchClassJson = <T>(
  { code, key }: Access,
  path: string,
  question: Partial<Omit<Question, 'headers'>> = {},
): Promise<ApiResult<T>> =>
  fetchJson(`/api/classes/${encodeURIComponent(code)}${path}`, {
    answerMsMax: ANSWER_MS_MAX,
    headers: key === '' ? {} : { [KEYS_HEADER]: `Bearer ${key}` },
    ...question,
  })
