import type { SurveySummaries } from '#shared/wire/survey.ts'
import { askClass } from './access.ts'
import type { Access } from './access.ts'
import type { Asked } from './http.ts'

/** Fetches the pre- and post-surveys of an open or closed class. Needs an instructor key. Never rejects. */
export const askSittings = (access: Access): Promise<Asked<SurveySummaries>> => askClass(access, '/survey')
