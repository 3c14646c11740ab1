import { KEYS_HEADER } from '../../../shared/wire/headers.ts'
import type { SittingsTold } from '../../../shared/wire/survey.ts'
import { askServer } from './http.ts'
import type { Asked } from './http.ts'
import type { Access } from './work.ts'

const answerMsMax = 8_000

/** The questions before and after of a class, open or closed, for one of its instructors. Never rejects. */
export const askSittings = ({ code, key }: Access): Promise<Asked<SittingsTold>> =>
  askServer(`/api/classes/${encodeURIComponent(code)}/survey`, {
    headers: { [KEYS_HEADER]: `Bearer ${key}` },
    answerMsMax,
  })
