// The HTTP API for a class's homework and grading scale.
// Submissions go through `work.ts`. No function here rejects.

import type { Exercise, ExerciseSpec } from '#shared/classroom/exercises.ts'
import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import type { ExerciseChange, PublicExercise, OwnPass, HomeworkPasses } from '#shared/wire/homework.ts'
import type { ApiResult, ClassAccess } from './http.ts'
import { fetchWorkJson } from './work.ts'

const exerciseApiPath = (id: string): string => `/homework/${encodeURIComponent(id)}`

/** Fetches an exercise. `access.key` may be empty. */
export const fetchExercise = (access: ClassAccess, id: string): Promise<ApiResult<PublicExercise>> =>
  fetchWorkJson(access, exerciseApiPath(id))

/** Fetches the student's own pass for an exercise. */
export const fetchOwnPass = (access: ClassAccess, id: string): Promise<ApiResult<OwnPass>> =>
  fetchWorkJson(access, `${exerciseApiPath(id)}/pass`)

// Requests that need an instructor key.

export const createExercise = (access: ClassAccess, body: ExerciseSpec): Promise<ApiResult<Exercise>> =>
  fetchWorkJson(access, '/homework', { method: 'POST', body })

export const updateExercise = (access: ClassAccess, id: string, body: ExerciseChange): Promise<ApiResult<Exercise>> =>
  fetchWorkJson(access, exerciseApiPath(id), { method: 'PUT', body })

/** Deletes an exercise. The server refuses once there is a submission. */
export const withdrawExercise = (access: ClassAccess, id: string): Promise<ApiResult<Exercise>> =>
  fetchWorkJson(access, exerciseApiPath(id), { method: 'DELETE' })

export const fetchPasses = (access: ClassAccess, id: string): Promise<ApiResult<HomeworkPasses>> =>
  fetchWorkJson(access, `${exerciseApiPath(id)}/passes`)

export const saveGradingScale = (access: ClassAccess, body: GradingScale): Promise<ApiResult<GradingScale>> =>
  fetchWorkJson(access, '/scale', { method: 'PUT', body })
