import type { SittingsTold } from '#shared/wire/survey.ts'
import { askClass } from './access.ts'
import type { Access } from './access.ts'
import type { Asked } from './http.ts'

/** The questions before and after of a class, open or closed, for one of its instructors. Never rejects. */
export const askSittings = (access: Access): Promise<Asked<SittingsTold>> => askClass(access, '/survey')
