import type { OwnWork } from '#shared/wire/work.ts'
import { askClass } from './access.ts'
import type { Access } from './access.ts'
import type { Asked } from './http.ts'

/** What a student has to do, has written and has got back. Apart from `work.ts`, since the play page needs no more. */
export const askOwnWork = (access: Access): Promise<Asked<OwnWork>> => askClass(access, '/work/own')
