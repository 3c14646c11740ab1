import type { OwnWork } from '#shared/wire/work.ts'
import { fetchClassJson } from './http.ts'
import type { ClassAccess, ApiResult } from './http.ts'

/**
 * Fetches a student's assignments, submissions and grades. Separate from `work.ts`, because the play page needs only
 * this.
 */
export const fetchOwnWork = (access: ClassAccess): Promise<ApiResult<OwnWork>> => fetchClassJson(access, '/work/own')
