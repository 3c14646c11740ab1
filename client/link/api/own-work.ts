import type { OwnWork } from '#shared/wire/work.ts'
import { askClass } from './access.ts'
import type { Access } from './access.ts'
import type { Asked } from './http.ts'

/**
 * Fetches a student's assignments, submissions and grades. Separate from `work.ts`, because the play page needs only
 * this.
 */
export const askOwnWork = (access: Access): Promise<Asked<OwnWork>> => askClass(access, '/work/own')
