import type { SurveySummaries } from '#shared/wire/survey.ts'
import { fetchClassJson } from './access.ts'
import type { ClassAccess } from './access.ts'
import type { ApiResult } from './http.ts'

/** Fetches the pre- and post-surveys of an open or closed class. Needs an instructor key. Never rejects. */
export const fetchSurveySummaries = (access: ClassAccess): Promise<ApiResult<SurveySummaries>> =>
  fetchClassJson(access, '/survey')
